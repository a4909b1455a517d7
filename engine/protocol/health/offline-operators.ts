import { quorumOf } from '../deploy/quorum'
import type { HealthFacts } from './facts'

/** Longer than a node takes to count as offline, so that the restart of a node does not fail its deployments. */
const GRACE_MS = 60_000

/** Finds that too few nodes are connected for a quorum. Without it, a deployment that runs rarely would look healthy until it is needed. */
export function findOfflineOperators({ operators, lastRead }: HealthFacts, nowMs: number) {
  if (!operators) return null
  const { n, q } = quorumOf(operators.length)
  const allowed = operators.filter(({ isBanned }) => !isBanned)
  const online = allowed.filter(({ seenMs }) => seenMs !== null && nowMs - seenMs <= GRACE_MS).length
  // A run that was just signed proves a quorum as well as a poll does.
  if (online >= q || (allowed.length >= q && lastRead && nowMs - lastRead.atMs <= GRACE_MS)) return null
  return { cause: 'operators_offline', message: `Operators online: ${online} of ${n}. A run needs ${q}.`, sinceMs: null } as const
}
