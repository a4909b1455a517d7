// The rule is judged from the sources’ values and the chain’s logs alone. It shares no code with the engine or its bricks.

import { MIN_SPIKE } from './sequences.fixture'
import { AVERAGE_WINDOW_MS, BLOCK_MS, type FeedPlan, INTERVAL_MS, THRESHOLD_PERCENT } from './workflows.fixture'

/** Health counts a minute as the interval of a pushed feed. Its deadline falls on a block, so the next block is the first to be late. */
const PUSHED_INTERVAL_MS = 60_000 + BLOCK_MS
/** A deployment’s first write may also have to create its feed, so health gives it two minutes and ten blocks instead of three. */
const SETUP_MS = 120_000 + 7 * BLOCK_MS

/** A source’s value or a feed’s round, with the time at which it was read. */
export interface Sample {
  value: number
  atMs: number
}

/** Whether a feed with this round needs no write for a source’s value. */
function satisfies({ guard }: FeedPlan, round: Sample | undefined, { value, atMs }: Sample): boolean {
  if (guard === 'once') return value === 0 || round !== undefined
  if (!round) return false
  if (guard === 'average') return round.atMs >= atMs
  return value >= MIN_SPIKE || Math.abs(value / round.value - 1) * 100 < THRESHOLD_PERCENT
}

/** Creates the judge of one feed. A pushed value waits for no poll, so it is overdue after three blocks. */
export function createJudge(feed: FeedPlan, isPushed: boolean, isOnlyFeed: boolean) {
  /** The value that was current before each block, and whether the chain has satisfied it at any time since. */
  const history: { sample: Sample; currentMs: number; isSatisfied: boolean }[] = []

  function isPlausible({ value, atMs }: Sample): boolean {
    const before = history.map(({ sample }) => sample).filter((sample) => sample.atMs <= atMs)
    if (feed.guard !== 'average') return value < MIN_SPIKE && before.some((sample) => sample.value === value)
    // An average also includes the last value that a run read before its window, which an outage can make much older.
    const values = before.filter((sample) => sample.atMs >= atMs - 8 * AVERAGE_WINDOW_MS).map((sample) => sample.value)
    return value >= Math.min(...values) && value <= Math.max(...values)
  }

  return {
    offer: (sample: Sample, currentMs: number) => void history.push({ sample, currentMs, isSatisfied: false }),
    /** Judges the feed’s rounds. Call it after every block. */
    judge(rounds: readonly Sample[], nowMs: number) {
      /** Whether a write has been due, without a break, for this long and three blocks. */
      function isDueFor(intervalMs: number): boolean {
        const recent = history.filter(({ currentMs }) => currentMs >= nowMs - intervalMs - 3 * BLOCK_MS)
        for (const one of recent) one.isSatisfied ||= satisfies(feed, rounds.at(-1), one.sample)
        return recent.length < history.length && !recent.some(({ isSatisfied }) => isSatisfied)
      }
      return {
        isOverdue: isDueFor(isPushed ? 0 : INTERVAL_MS),
        mustBeReported: isDueFor((isPushed ? PUSHED_INTERVAL_MS : INTERVAL_MS) + (isOnlyFeed && rounds.length === 0 ? SETUP_MS : 0)),
        /** The rounds that should not exist, whatever the deployment’s health. */
        wrong: rounds.filter((round, at) => !isPlausible(round) || (feed.guard === 'once' && at > 0)),
      }
    },
  }
}
