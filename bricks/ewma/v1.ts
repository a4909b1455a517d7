import { hadRule, type PastRelease } from '../kit'
import { ewmaAt } from './definition'

const timing = ({ nowMs }: { nowMs: number }) => ({ timeMs: nowMs, previousHeld: false })

/** Version 1 uses the run’s time, and gives each new value the weight of the time before it. */
export default {
  ...ewmaAt(1, timing),
  // The check for a result that rounds to 0 overflows on an average of more than 400 digits, and the first release had no such check.
  asReleased: (release: PastRelease) => (hadRule(release, 'zeroAverageWarning') ? undefined : ewmaAt(1, timing, { warnsOfZero: false })),
  replaced: {
    differs: ({ by }: { by: string }) =>
      by === 'half-life'
        ? 'After a chain trigger, Exponential average weights by the time between runs, so a spike within one block moves it; version 2 weights by block time.'
        : undefined,
  },
}
