import type { Coverage, Span } from './coverage'
import type { History } from './history/history'
import type { Accuracy } from './result'
import type { PastRun } from './runs'

/** A history as floats, for statistics and charts. */
export interface Market {
  timesMs: readonly number[]
  numbers: Float64Array
  /** How long each row is current, or 0 if the feed’s value at its time is unknown, because a run was missed in a gap. */
  weightsMs: Float64Array
}

/** Converts a history once, for all settings. */
export function marketOf({ timesMs, values }: History, { untilMs }: Coverage, unknown: readonly Span[]): Market {
  let at = 0
  const weightsMs = Float64Array.from(timesMs, (timeMs, row) => {
    while ((unknown[at]?.toMs ?? Number.POSITIVE_INFINITY) < timeMs) at++
    return timeMs > (unknown[at]?.fromMs ?? Number.POSITIVE_INFINITY) ? 0 : (untilMs[row] ?? timeMs) - timeMs
  })
  return { timesMs, numbers: Float64Array.from(values, Number), weightsMs }
}

/**
 * Returns what a feed held at each row’s time, before any write at that time, or NaN before its first write. The market has reached the
 * row’s value by then, so measuring after the write would hide every overshoot.
 */
export function heldValues({ timesMs }: Market, writes: readonly PastRun[], written: ArrayLike<number>): Float64Array {
  const held = new Float64Array(timesMs.length).fill(Number.NaN)
  // A write changes the feed for the rows after the one that it read.
  for (let at = 0; at < writes.length; at++)
    held.fill(written[at] ?? Number.NaN, (writes[at]?.row ?? 0) + 1, (writes[at + 1]?.row ?? timesMs.length) + 1)
  return held
}

/** Compares a feed with the market. Returns undefined if no row follows a write. */
export function accuracyOf(
  { timesMs, numbers, weightsMs }: Market,
  held: Float64Array,
): { accuracy: Accuracy; worstRow: number } | undefined {
  let [worst, worstRow, sum, totalMs] = [-1, 0, 0, 0]
  for (let row = 0; row < held.length; row++) {
    const feed = held[row] ?? Number.NaN
    const market = numbers[row] ?? 0
    const weightMs = weightsMs[row] ?? 0
    if (weightMs === 0 || Number.isNaN(feed)) continue
    // Any value is 100 % away from a market of 0.
    const gap = feed === market ? 0 : Math.abs((feed - market) / (market || feed))
    sum += gap * weightMs
    totalMs += weightMs
    if (gap <= worst) continue
    worst = gap
    worstRow = row
  }
  if (totalMs === 0) return undefined
  const accuracy = { worstGapPercent: 100 * worst, worstGapAtMs: timesMs[worstRow] ?? 0, averageGapPercent: (100 * sum) / totalMs }
  return { accuracy, worstRow }
}

/** Returns the longest time before, between or after the writes, less the `unknown` time within it. No write falls into such time. */
export function longestSilence(writes: readonly PastRun[], period: Span, unknown: readonly Span[]): number {
  let [longestMs, sinceMs, at] = [0, period.fromMs, 0]
  for (let write = 0; write <= writes.length; write++) {
    const untilMs = writes[write]?.timeMs ?? period.toMs
    let silenceMs = untilMs - sinceMs
    for (let span = unknown[at]; span && span.toMs <= untilMs; span = unknown[++at]) silenceMs -= span.toMs - span.fromMs
    longestMs = Math.max(longestMs, silenceMs)
    sinceMs = untilMs
  }
  return longestMs
}
