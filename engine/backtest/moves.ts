import type { Timeline } from './timeline'

/** The max number of missed ticks in a gap whose end still shows how often the market moves. */
const MAX_SHORT_GAP_TICKS = 3
const BISECTION_STEPS = 40

/** Whether a gap is short and has a run on both sides. */
export const isShortGap = ({ from, to }: Timeline['gaps'][number], ticks: number): boolean =>
  from > 0 && to < ticks && Math.round(to - from) <= MAX_SHORT_GAP_TICKS

/** Returns the number of ticks whose writes the history does not show. A write at the tick after a gap may have become due within it. */
export const unseenTicks = ({ gaps, ticks }: Pick<Timeline, 'gaps' | 'ticks'>): number =>
  gaps.reduce((sum, { from, to }) => sum + Math.min(to + 1, ticks) - from, 0)

/**
 * Estimates how many writes moves would have caused without gaps. `measured` counts those outside gaps and at the end of short gaps, and
 * `delayed` those at the end of other gaps.
 */
export function estimateMoves({ measured, delayed }: { measured: number; delayed: number }, { gaps, ticks }: Timeline): number {
  const longGaps = gaps.filter((gap) => !isShortGap(gap, ticks))
  // The first tick has no earlier one to compare with.
  const firstTick = gaps[0]?.from === 0 ? 0 : 1
  const longTicks = unseenTicks({ gaps: longGaps, ticks }) + firstTick
  if (longTicks >= ticks) return (delayed * ticks) / (gaps.length + 1)

  const seenTicks = ticks - unseenTicks({ gaps, ticks }) - firstTick
  const gapsOfLength = new Map([[0, seenTicks]])
  for (const gap of gaps.filter((gap) => isShortGap(gap, ticks))) {
    const length = Math.round(gap.to - gap.from)
    gapsOfLength.set(length, (gapsOfLength.get(length) ?? 0) + 1)
  }
  // A gap ends in at most one write, however many moves it hides. This is the dead-time formula of a counter.
  const expectedAt = (rate: number) =>
    [...gapsOfLength].reduce((sum, [length, count]) => sum + (count * rate * (length + 1)) / (1 + rate * length), 0)
  // Bisection finds the moves per tick that explain the measured writes.
  let [low, rate] = [0, 1]
  for (let step = 0; step < BISECTION_STEPS; step++) {
    const middle = (low + rate) / 2
    if (expectedAt(middle) < measured) low = middle
    else rate = middle
  }
  return rate * (ticks - longTicks) + Math.max(delayed, rate * longTicks)
}
