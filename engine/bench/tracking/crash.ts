import { createHash } from 'node:crypto'

/** A price, or a feed’s round, with the time from which it holds. */
export interface Point {
  atMs: number
  price: number
}

/** Where a price starts, the fraction of it that is lost, and the decimals with which it is quoted. */
export interface Fall {
  firstPrice: number
  totalFall: number
  decimals: number
}

export const CRASH: Fall = { firstPrice: 2_400, totalFall: 0.25, decimals: 2 }
const JUMPS = 14
/** The largest random change of one step, as a fraction. */
const NOISE = 0.0008

/** Returns a number from 0 to 1 that depends only on its arguments. */
const uniform = (...key: (string | number)[]) => createHash('sha256').update(key.join()).digest().readUInt32BE() / 2 ** 32

/**
 * Generates one pair’s prices in a crash. They are synthetic, and the same in every run: a fall in 14 jumps at random times,
 * of which every fifth is a rebound, over a random walk. A steady fall would keep any feed outside its threshold all the time, and so
 * could not tell a fast feed from a slow one.
 */
export function crashPrices({ firstPrice, totalFall, decimals }: Fall, pair: number, steps: number): number[] {
  const jumps = Array.from({ length: JUMPS }, (_, at) => ({
    step: 1 + Math.floor(((at + uniform('time', pair, at)) * (steps - 1)) / JUMPS),
    weight: (at % 5 === 4 ? -1 : 1) * (0.5 + uniform('size', pair, at)),
  }))
  const total = jumps.reduce((sum, { weight }) => sum + weight, 0)
  let price = firstPrice
  return Array.from({ length: steps }, (_, step) => {
    for (const jump of jumps) if (jump.step === step) price *= (1 - totalFall) ** (jump.weight / total)
    if (step > 0) price *= 1 + NOISE * (2 * uniform('noise', pair, step) - 1)
    return Number(price.toFixed(decimals))
  })
}
