import { parentPort } from 'node:worker_threads'
import { Fault } from '../../../bricks/kit'
import type { OwnSignature } from '../../interfaces'
import { createArgumentUnpacker } from './argument-cache'
import { batchByTick } from './batch-by-tick'
import type { Call, Ping, Reply, ThreadMessage } from './messages'

/**
 * Runs inside a worker thread and dispatches calls from the main thread to the methods of `service`. Calls run concurrently. The signatures
 * that `watchSignatures` reports reach the main thread before the replies that contain them.
 */
export function serveCalls<Service>(
  service: Omit<Service, 'stop'>,
  watchSignatures?: (listener: (made: OwnSignature) => void) => void,
): void {
  const port = parentPort
  if (port === null) throw new Error('This module runs in a worker thread.')
  const post = (message: ThreadMessage) => port.postMessage(message)
  const postReply = (reply: Reply) => {
    try {
      post([reply])
    } catch (error) {
      post([{ id: reply.id, fault: Fault.from(error).toJSON() }])
    }
  }
  const signatures: OwnSignature[] = []
  watchSignatures?.((made) => signatures.push(made))
  const reply = batchByTick<Reply>((replies) => {
    if (signatures.length > 0) post({ signatures: signatures.splice(0) })
    try {
      post(replies)
    } catch {
      // A result that cannot be cloned must fail only its own call.
      for (const one of replies) postReply(one)
    }
  })
  const unpack = createArgumentUnpacker()
  port.on('message', (received: Call[] | Ping) => {
    if ('ping' in received) return post({ pong: true })
    for (const { id, method, args } of received)
      invoke(service, method, unpack(args)).then(
        (result) => reply({ id, result }),
        (error: unknown) => reply({ id, fault: Fault.from(error).toJSON() }),
      )
  })
  post({ ready: true })
}

async function invoke(service: object, method: string, args: unknown[]): Promise<unknown> {
  // The arguments are not validated, because the main thread is part of the same program and sends the types of the interface.
  const call: unknown = Reflect.get(service, method)
  if (typeof call !== 'function') throw new Error(`This thread has no method ${method}.`)
  return Reflect.apply(call, service, args)
}
