import type { Migrate } from '../kit/definition/migration'

const CHANGE = 'It follows the price of a URL below zero, so such a fall starts a run.'

/** Versions 1 and 2 ran with the example pair and path. Version 1 accepted a frozen ticker, and no negative price. */
export const migrate: Migrate = ({ version, settings: stored }) => {
  if (stored.source !== 'url') return { verdict: 'same', settings: { ...stored, pair: stored.pair ?? 'ETH/USD' } }
  const settings = { ...stored, path: stored.path ?? '$.price' }
  return version === 1 ? { verdict: 'corrected', change: CHANGE, settings } : { verdict: 'same', settings }
}
