import type { DeploymentHealth } from './health-of'

type Work = Pick<DeploymentHealth, 'heartbeatMs' | 'delays' | 'lastWriteMs'>

const RECENT_WRITE_MS = 300_000

/**
 * Returns why an installation counts as doing no work, judged by its running deployments, or null if it works. One late deployment among
 * others is left to its owner’s alerts. So is a feed that reads its sources but holds its value.
 */
export function findStoppedWork(deployments: readonly Work[], nowMs: number): string | null {
  if (deployments.some(({ delays }) => delays.some(({ cause }) => cause === 'run_overdue'))) return 'Scheduled runs are not starting.'
  const isLate = ({ delays }: Work) => delays.some(({ cause }) => cause !== 'write_overdue')
  // An idle deployment without a schedule proves nothing, so it must not hide that the others have stopped.
  const isWorking = (one: Work) => !isLate(one) && (one.heartbeatMs !== null || nowMs - (one.lastWriteMs ?? 0) < RECENT_WRITE_MS)
  return deployments.some(isLate) && !deployments.some(isWorking) ? 'Every deployment that has work is late.' : null
}
