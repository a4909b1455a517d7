import { parentPort } from 'node:worker_threads'
import { Fault } from '../../../bricks/kit'
import { createArgumentUnpacker } from './argument-cache'
import type { Call, Ping, ThreadMessage } from './messages'

/** Runs inside a worker thread and dispatches calls from the main thread to the methods of `served`. Calls run concurrently. */
export function serveCalls<Served>(served: Omit<Served, 'stop'>): void {
  const port = parentPort
  if (port === null) throw new Error('This module runs in a worker thread.')
  const respond = (message: ThreadMessage) => port.postMessage(message)
  const unpack = createArgumentUnpacker()
  port.on('message', async (received: Call | Ping) => {
    if ('ping' in received) return respond({ pong: true })
    const { id, method } = received
    // Unpack before any `await`: the argument cache depends on the order in which messages arrive.
    const args = unpack(received.args)
    try {
      respond({ id, result: await invoke(served, method, args) })
    } catch (error) {
      respond({ id, fault: Fault.from(error).toJSON() })
    }
  })
  respond({ ready: true })
}

async function invoke(served: object, method: string, args: unknown[]): Promise<unknown> {
  // The arguments are not validated, because the main thread is part of the same program and sends the types of the interface.
  const call: unknown = Reflect.get(served, method)
  if (typeof call !== 'function') throw new Error(`This thread has no method ${method}.`)
  return Reflect.apply(call, served, args)
}
