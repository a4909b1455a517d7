import type { Migrate } from '../kit'

const AT_TRIGGER =
  'It now reads at the trigger’s time, where it could read an older block. It also checks an aggregator’s limits, and more forms of its name.'
const OTHER_CHECKS = 'It now checks more forms of the feed’s name, and accepts a feed without rounds, so other runs may use the fallback.'

/** Versions 1 to 3 read a finalized block by default, and versions 1 and 2 ran with their examples. Version 1 read by the worker’s clock. */
export const migrate: Migrate = ({ version, settings: given }) => {
  const { block = 'final-at-time', kind = 'aggregator', gives = 'price', onFailure } = given
  const examples = { contract: '0x5f4eC3Df9cbd43714FE2740f5E3616155c5b8419', ...(gives === 'price' && { pair: 'ETH/USD' }) }
  const settings = { ...(version <= 2 && examples), finality: 'finalized', ...given }
  if (version > 1) return { verdict: 'same', settings }
  if (block === 'final-at-time') return { verdict: 'corrected', change: AT_TRIGGER, settings }
  if (kind !== 'aggregator') return { verdict: 'same', settings }
  // Without the requests of a block search, the signed limits have no room for reading the aggregator’s limits.
  const unchecked = { ...settings, checkLimits: false }
  return onFailure === 'value'
    ? { verdict: 'corrected', change: OTHER_CHECKS, settings: unchecked }
    : { verdict: 'same', settings: unchecked }
}
