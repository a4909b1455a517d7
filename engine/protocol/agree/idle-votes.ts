import type { QuorumPolicy } from '../../../bricks/kit'
import type { Availability } from '../../../bricks/kit/definition/source'
import { isOpenAt, lastOpening } from '../../../bricks/kit/hours/schedule'
import { own } from '../evaluate/inputs'
import type { Observation } from '../observe/observation'
import { lowerMedian, timesOf } from './observation-times'

/** Returns the members that state that a value is idle. Such a vote has no ports, whereas a member that has failed does not vote. */
export const idleVotersOf = (set: readonly Observation[], node: string): Observation[] =>
  set.filter(({ body }) => {
    const vote = own(body.values, node)
    return vote !== undefined && Object.keys(vote).length === 0
  })

/**
 * Whether a value without a quorum is idle. That needs a quorum too, except at an opening or a closing, where honest members differ by their
 * clocks, or by whether they have seen the first value. The `agreeing` members that have a value then count towards it.
 */
export function isAgreedIdle(
  voters: readonly Observation[],
  agreeing: number,
  { schedule, warmUpMs }: Availability,
  { f, q }: QuorumPolicy,
): boolean {
  if (voters.length >= q) return true
  if (voters.length + agreeing < q) return false
  const times = timesOf(voters)
  if (times.some((atMs) => !isOpenAt(schedule, atMs))) return true
  const atMs = lowerMedian(times)
  return voters.length > f && lastOpening(schedule, atMs, atMs - warmUpMs) !== undefined
}
