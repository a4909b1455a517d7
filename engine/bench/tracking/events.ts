import type { Fall } from './crash'

/** A true event that several markets show. */
export interface MarketEvent extends Fall {
  name: string
  /** How far the highest and the lowest market are from the true price. */
  maxOffset(price: number): number
}

export const EVENTS: readonly MarketEvent[] = [
  { name: 'collapse', firstPrice: 80, totalFall: 0.99, decimals: 6, maxOffset: (price) => price * 0.001 },
  // The highest market keeps the peg until the true price is 0.95. At the end, the markets range from about 0.80 to 0.90.
  { name: 'depeg', firstPrice: 1, totalFall: 0.15, decimals: 6, maxOffset: (price) => Math.min(Math.abs(1 - price), 0.05) },
]

/** Returns the price on one of `count` markets. They are evenly spaced around the true price, which is their median. */
export const marketPrice = (event: MarketEvent, price: number, market: number, count: number): number =>
  price + event.maxOffset(price) * ((2 * market) / (count - 1) - 1)
