import { Fault } from '../../../bricks/kit/fault'

/** Whether a request to an EVM chain took too long, for this client, for the node itself or for a gateway between them. */
export const isChainTimeout = (error: unknown): error is Fault =>
  error instanceof Fault && error.code === 'chain_unreachable' && error.facts.isTimeout === true
