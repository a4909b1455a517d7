import { compareDecimals, type Exact, readDecimal, rescale, type StateWatch } from '../kit'
import type { ThresholdConfig } from './config'
import type { Gauge } from './gauge'

/** Where a value stands. */
export function sideOf({ when, line, rearm }: ThresholdConfig, value: Exact): ReturnType<StateWatch['side']> {
  const isPast = (level: string) => compareDecimals(value, readDecimal(level)) === (when === 'below' ? -1 : 1)
  if (isPast(line)) return 'beyond'
  return isPast(rearm || line) ? 'between' : 'back'
}

/** An integer that is a hundredth beyond the line, or as near to that as its type allows. */
export function justBeyond({ when, line }: ThresholdConfig, { scale, range }: Gauge): bigint {
  const { coefficient } = rescale(readDecimal(line), scale, when === 'below' ? 'ceil' : 'floor')
  const step = (coefficient < 0n ? -coefficient : coefficient) / 100n || 1n
  const wanted = when === 'below' ? coefficient - step : coefficient + step
  if (wanted < range.from) return range.from
  return wanted < range.below ? wanted : range.below - 1n
}
