import { Fault } from '../../../bricks/kit'

/** The fault for a source that did not send its whole reply before the timeout. */
export const timedOut = (host: string, timeoutMs: number, cause?: unknown): Fault =>
  new Fault('http_timeout', `${host} did not answer completely within ${timeoutMs} ms.`, {
    remedy: 'Use a faster source, or raise “Timeout” if the brick has that setting.',
    retry: true,
    cause,
  })
