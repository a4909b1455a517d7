import { Fault } from '../../../bricks/kit'

const BROKEN_COORDINATOR = 'The coordinator that sent this is faulty or dishonest. Compare its database with the chain.'

/** The remedy for a refusal that a wrong clock causes. */
export const CHECK_CLOCKS = 'Check that the clocks of the engines and workers are correct, for example with NTP.'

/**
 * Builds the `task_refused` fault, which a worker throws when a task from the coordinator fails verification. Pass a `remedy` if an honest
 * coordinator can cause the refusal too.
 */
export const refuse = (message: string, remedy = BROKEN_COORDINATOR): Fault => new Fault('task_refused', message, { remedy })

/** The remedy for a deployment that has left this installation. */
export const MOVED_REMEDY =
  'Operators should point their nodes at the new installation with “phat node start --at URL”. Only if the deployment should run on this installation instead, its owner runs “phat recover” here.'

/** Builds the refusal of a task from an installation that is not the deployment’s home, or that lacks its newest transfer. */
export const movedRefusal = (message: string): Fault => new Fault('deployment_moved', message, { remedy: MOVED_REMEDY })

/** Builds the refusal of a task on a chain that this worker cannot read. */
export const missingChainRefusal = (chain: string): Fault =>
  refuse(`This worker has no RPC URL for ${chain}.`, `Its operator must start the node with --rpc ${chain}=URL.`)
