import type { FaultData } from '../../../bricks/kit'
import type { Packed } from './argument-cache'

/** A method call that the main thread sends to a worker thread. */
export interface Call {
  id: number
  method: string
  args: Packed[]
}

/** A liveness check that the main thread sends to a worker thread. */
export interface Ping {
  ping: true
}

/** A message from a worker thread: its ready signal, the response to a ping, or the result or fault of a call. */
export type ThreadMessage = { ready: true } | { pong: true } | { id: number; result: unknown } | { id: number; fault: FaultData }
