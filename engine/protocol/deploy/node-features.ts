/** What a node’s version can do, according to the features that it reports. Version numbers cannot tell, because two releases are 0.2.0. */

import type { NodeAbout } from '../../interfaces'

/** The feature that a node reports if it can write to Substrate chains without an NFT pallet. */
export const CALL_ONLY_CHAINS_FEATURE = 'call-only-chains'
/** The feature that a node reports if it takes a deployment’s state and accounts outside a run. */
export const STATE_COPIES_FEATURE = 'state-copies'
/** The feature that a node reports if it takes `prepared.queue`, does not wait for a queued run’s call, and signs a call again. */
export const QUEUES_FEATURE = 'queues'
/**
 * The feature that a node reports if it takes `prepared.pendingWrites`, and so lets a feed go on before its last write is final. Such a node
 * also takes a target’s `gasPerFeed`.
 */
export const PENDING_WRITES_FEATURE = 'pending-writes'
/** The feature that a node reports if it keeps measuring the block time of Substrate chains. */
export const BLOCK_TIME_FEATURE = 'block-time'
/** The feature that a node reports if it knows a resume with `catchUp`. */
export const CATCH_UP_FEATURE = 'catch-up'
/** The feature that a node reports if a failure that it has signed leaves a chain event unanswered: see `answersEvent`. */
export const FAILED_EVENTS_FEATURE = 'failed-events'
/** The feature that a node reports while it runs in an enclave. It only catches mistakes: the proof is the node’s quote. */
export const IN_ENCLAVE_FEATURE = 'in-enclave'

/** What a quorum of a committee supports: the feature `pending-writes`, only `queues`, or neither. Simulated workers are `current`. */
export type NodeSupport = 'current' | 'queues' | 'earlier'

/** Returns the newest delivery rules that at least `quorum` of these nodes support. */
export function nodeSupportOf(nodes: readonly (Pick<NodeAbout, 'features'> | null | undefined)[], quorum: number): NodeSupport {
  const hasQuorum = (feature: string) => nodes.filter((node) => node?.features?.includes(feature)).length >= quorum
  return hasQuorum(PENDING_WRITES_FEATURE) ? 'current' : hasQuorum(QUEUES_FEATURE) ? 'queues' : 'earlier'
}

/** Whether a node keeps deployments for their recovery. The release that added this has no feature for it, and was the first to report any. */
export const canRecover = ({ features = [] }: Pick<NodeAbout, 'features'>): boolean => features.length > 0

/** Why a node for which `canRecover` is false takes no part in a recovery. */
export const CANNOT_RECOVER = {
  message: 'The node runs a version of Phat Bricks that cannot recover deployments.',
  remedy: 'Its operator must upgrade Phat Bricks to the installation’s version.',
} as const

const partsOf = (version: string) => /^(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number)

/**
 * Whether a node’s version is older than the installation’s. A version that is not a number counts as older.
 * @example isOlderVersion('0.9.0', '0.10.0') // => true
 */
export function isOlderVersion(node: string, installation: string): boolean {
  const [own, other] = [partsOf(node), partsOf(installation)]
  return !own || (own.map((part, at) => part - (other?.[at] ?? 0)).find((difference) => difference !== 0) ?? 0) < 0
}
