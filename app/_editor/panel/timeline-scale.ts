/** The range and the ticks of a time axis, in ms. */
export interface TimeScale {
  endMs: number
  ticks: number[]
}

const STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000]
/** The end of the axis has no room for a label. */
const LABELLED_SHARE = 0.9

/** Returns an axis for the workers’ response times. If all were fast, it zooms in on them and the deadline is beyond its right end. */
export function timeScale(tookMs: readonly (number | null)[], deadlineMs: number): TimeScale {
  const longest = Math.max(1, ...tookMs.map((took) => took ?? 0))
  const endMs = longest > deadlineMs * 0.4 ? Math.max(deadlineMs * 1.15, longest * 1.02) : longest * 1.6
  const step = STEPS.find((size) => endMs / size <= 5) ?? 200_000
  return { endMs, ticks: Array.from({ length: Math.floor((endMs * LABELLED_SHARE) / step) + 1 }, (_, index) => index * step) }
}

/** Returns when the quorum was reached, which is the response time of the q-th inlier; undefined if it was not reached. */
export function agreedAtMs(inSetMs: readonly number[], q: number): number | undefined {
  return inSetMs.toSorted((a, b) => a - b)[q - 1]
}
