import { DEMO_HOST } from '../../../bricks/kit/http/demo-host'
import { contentionOf } from '../../protocol/schedule/contention'
import { startDelay } from '../../protocol/schedule/start-delay'
import { type DueDeployment, periodOf } from './capacity'
import type { ScheduleDeps } from './read-schedules'

/** Returns the start delay of each run that starts in this tick, in ms. Runs with an exact start time have no entry. */
export function startDelays({ chains, hostRate }: ScheduleDeps, starting: Iterable<DueDeployment>): Map<DueDeployment, number> {
  const staggered = [...starting].filter(({ trigger }) => !trigger.punctual)
  const dueCounts = contentionOf(
    staggered.map(({ requests, cursor: { members, targetChains } }) => ({ requests, members, targetChains })),
    { hostRate, isLocal: (key) => key === DEMO_HOST || chains.get(key)?.settings.local === true },
  )
  return new Map(staggered.map((entry, i) => [entry, startDelay(entry.cursor.deployment, dueCounts[i] ?? 1, periodOf(entry))]))
}
