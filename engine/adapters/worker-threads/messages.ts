import type { FaultData } from '../../../bricks/kit'
import type { OwnSignature } from '../../interfaces'
import type { Packed } from './argument-cache'

/** A method call. The main thread sends the calls of one tick to a worker thread as one array. */
export interface Call {
  id: number
  method: string
  args: Packed[]
}

/** A liveness check that the main thread sends to a worker thread. */
export interface Ping {
  ping: true
}

/** The result or the fault of a call. */
export type Reply = { id: number; result: unknown } | { id: number; fault: FaultData }

/** A message from a worker thread: its ready signal, the response to a ping, the replies of one tick, or the signatures that it has made. */
export type ThreadMessage = { ready: true } | { pong: true } | Reply[] | { signatures: OwnSignature[] }
