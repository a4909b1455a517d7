import { defaultMinSources, MAX_DEFAULT_MIN_PRICES } from '../../../bricks/kit/sources/limits'

/**
 * Returns “Min sources” for a Price oracle whose owner has chosen none. A typed minimum also needs its markets to agree, so it is typed only
 * where the unset one, three, would leave no market to spare.
 */
export const unchosenMinimum = (markets: number): { minSources?: number } =>
  markets > MAX_DEFAULT_MIN_PRICES ? {} : { minSources: defaultMinSources(markets) }

/** Returns “Min sources” for a Sources brick whose owner wants `min` of `count` to answer. It stays unset if that asks for the same. */
export function chosenMinimum(min: number, count: number): { minSources?: number } {
  const isDefault = min === defaultMinSources(count) && min <= MAX_DEFAULT_MIN_PRICES
  return isDefault ? {} : { minSources: min }
}

/** Returns how many of the exchanges that an importer picks are likely to list a pair. Few list one that is not a coin for dollars. */
export const likelyMarkets = (pair: string, picked: number, isFiat = false): number =>
  !isFiat && pair.includes('/USD') ? picked : Math.min(picked, MAX_DEFAULT_MIN_PRICES)
