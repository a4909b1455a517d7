import type { Point } from './crash'

export const THRESHOLD_PERCENT = 0.5

export const isOutside = (price: number, held: number): boolean => Math.abs(price / held - 1) * 100 >= THRESHOLD_PERCENT

export const priceAt = (points: readonly Point[], timeMs: number): number | undefined =>
  points.findLast(({ atMs }) => atMs <= timeMs)?.price

/**
 * Compares a feed’s rounds with the market until `toMs`. A move is a price that takes the market outside the threshold around the feed’s
 * value, and its delay ends with the block that brings the feed back within it. A move that the market itself undoes has no delay, but
 * counts as time outside. One that is still unwritten at the end counts until then.
 */
export function measureTracking(market: readonly Point[], rounds: readonly Point[], toMs: number) {
  const fromMs = market[0]?.atMs ?? toMs
  const blockTimes = rounds.map(({ atMs }) => atMs).filter((atMs) => atMs > fromMs && atMs < toMs)
  const delaysMs: number[] = []
  let outsideMs = 0
  let movedMs: number | undefined
  for (const atMs of [...market.map((point) => point.atMs), ...blockTimes, toMs].sort((a, b) => a - b)) {
    if (atMs < toMs && isOutside(priceAt(market, atMs) ?? 0, priceAt(rounds, atMs) ?? 0)) movedMs ??= atMs
    else if (movedMs !== undefined) {
      outsideMs += atMs - movedMs
      if (atMs === toMs || blockTimes.includes(atMs)) delaysMs.push(atMs - movedMs)
      movedMs = undefined
    }
  }
  return { delaysMs, outsideMs, writes: blockTimes.length }
}
