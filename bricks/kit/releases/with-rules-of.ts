import type { Brick } from '../brick'
import { PAST_RELEASES, type PastRelease } from './past-releases'
import { REWORDINGS, withEarlierMessages } from './reworded-faults'

/** Returns a brick version as a past release ran it, which is the brick itself if its results never differed. Only replays use this. */
export function withRulesOf(release: PastRelease, brick: Brick): Brick {
  const differences = brick.asReleased?.(release)
  const laterRewordings = PAST_RELEASES.slice(0, PAST_RELEASES.indexOf(release)).flatMap((later) => REWORDINGS[later] ?? [])
  return withEarlierMessages(differences ? { ...brick, ...differences } : brick, laterRewordings)
}
