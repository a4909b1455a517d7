import { Fault } from '@/bricks/kit'
import type { SentFault } from './protocol'

/** Converts a fault to plain data for the other process. */
export const packFault = (fault: Fault): SentFault => ({
  ...fault.toJSON(),
  facts: fault.facts,
  ...(fault.retryAfterMs === undefined ? {} : { retryAfterMs: fault.retryAfterMs }),
})

/** Restores a fault that the other process sent. */
export const unpackFault = ({ code, message, ...options }: SentFault): Fault => new Fault(code, message, options)

/** The fault for a request that the server has no capacity for at the moment. */
export const serverBusy = (message: string, remedy = 'Send the request again in a few seconds.'): Fault =>
  new Fault('server_busy', message, { remedy, retry: true })

/** The fault for a job whose client disconnected. Nobody receives it, but the request’s log line shows its code. */
export const clientLeft = (): Fault =>
  new Fault('client_left', 'The client disconnected before the reply was ready.', { remedy: 'Send the request again.', retry: true })

/** The fault for a job that exceeded its time limit. */
export const jobTimedOut = (timeoutMs: number): Fault =>
  new Fault('time_exceeded', `The reply was not ready after ${timeoutMs / 1000} s.`, {
    remedy: 'Send the request again when the server is less busy.',
    retry: true,
  })

/** The fault for a job whose data does not fit into a job process. */
export const jobTooLarge = (reason: string): Fault =>
  new Fault('job_too_large', `The data of this request is too large to process: ${reason}.`, {
    remedy: 'Request less data from the source, for example with a query or a page size, or use a smaller committee.',
  })

/** The fault for a job process that ended in the middle of a job. */
export const jobCrashed = (reason: string): Fault =>
  new Fault('job_crashed', `The process that handled this request ended unexpectedly (${reason}). Nothing was changed.`, {
    remedy: 'Try again. If it happens again, check the free memory of the machine and the web app’s log.',
    retry: true,
  })
