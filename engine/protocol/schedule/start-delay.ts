import { deploymentJitterMs } from '../../../bricks/kit'

/**
 * The average delay between the starts of runs that are due together, ms. With seven workers per run, a market gets ten requests a second,
 * which most allow.
 */
const AVERAGE_SPACING_MS = 700
/**
 * The min delay between starts. With seven workers per run, a shared source then gets 100 requests a second, the installation’s limit per
 * host.
 */
const MIN_SPACING_MS = 70
const USUAL_WINDOW_MS = 20_000
/** The cap on the delay however many runs are due, so that a price for noon is not read at five past. */
const maxMs = 60_000

/**
 * Returns a run’s start delay in ms (deterministic jitter) when `dueCount` runs compete for a source (see `contentionOf`), so that it does
 * not get all requests at once. Each deployment has a fixed position in a window that grows with their number. A single run has no delay.
 * The window is at most 20 s and a quarter of the schedule’s period, or, if hundreds are due, a minute and half of the period.
 */
export function startDelay(deployment: string, dueCount: number, periodMs: number): number {
  const usualMs = Math.min(USUAL_WINDOW_MS, periodMs / 4)
  const neededMs = Math.min(dueCount * MIN_SPACING_MS, periodMs / 2, maxMs)
  const spanMs = Math.min((dueCount - 1) * AVERAGE_SPACING_MS, Math.max(usualMs, neededMs))
  return Math.floor((deploymentJitterMs(deployment, USUAL_WINDOW_MS) * spanMs) / USUAL_WINDOW_MS)
}
