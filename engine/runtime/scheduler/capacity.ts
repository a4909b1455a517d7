import { admitDueRuns } from '../../schedule/admit'
import type { Turn } from '../../schedule/turn'
import type { Scheduled, ScheduleWorld } from './schedule-of'

/** Runs under way in all engines from which on schedules wait, unless told otherwise. */
const usualRunsAtOnce = 500

/** A due time with what its deployment wants. */
export interface Look extends Scheduled {
  turn: Turn
}

/** How long a deployment’s schedule takes from this due time to the next, ms. */
export const periodOf = ({ turn }: Pick<Look, 'turn'>): number => (turn.nextMs ?? Number.POSITIVE_INFINITY) - turn.dueMs

/** Chooses among runs that may begin those for which there is room; the others wait, and the log says so. */
export function chooseStarting(world: ScheduleWorld, looks: readonly Look[], underWay: number): Set<Look> {
  const most = world.runsAtOnce ?? usualRunsAtOnce
  const claims = looks.map((look) => ({ look, ...look.cursor }))
  const starting = new Set(admitDueRuns(claims, most - underWay, world.clock.nowMs()).map(({ look }) => look))
  if (starting.size < looks.length)
    world.log(`Deployments that are due wait for room: PHAT_RUNS_AT_ONCE allows ${most} runs under way. Each gets its turns by its stake.`)
  return starting
}
