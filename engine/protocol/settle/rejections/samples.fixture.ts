import type { Rejection } from './classes'
import { BUG_REPORTS } from './samples/bug-reports.fixture'
import { DEVELOPMENT_NODES } from './samples/development-nodes.fixture'
import { ETHEREUM_CLIENTS } from './samples/ethereum-clients.fixture'
import { PRESET_CHAINS } from './samples/preset-chains.fixture'

/** An error as a client words it, and how the table must read it. */
export interface RejectionSample extends Rejection {
  client: string
  code: number
  message: string
}

export const REJECTION_SAMPLES: readonly RejectionSample[] = [ETHEREUM_CLIENTS, PRESET_CHAINS, DEVELOPMENT_NODES, BUG_REPORTS]
  .flat()
  .flatMap(({ client, errors }) => errors.map(([found, code, message, limits]) => ({ client, code, message, class: found, ...limits })))
