import { type Exact, writeDecimal } from '../kit'

/** Sentinels that weather, hydrology and raster data use for “no measurement”, and that are rarely real values. */
const NEGATIVE_FILL = /^-(?:9{3,9}(?:\.9+)?|99\.9+|8{4,6}|7{4,6}|6{4,6}|3276[78]|214748364[78])$/
/** Sentinels that are also plausible amounts, so they count only beside several other items. */
const AMBIGUOUS_FILL = /^(?:-99|999\.9+|9{4,6}(?:\.9+)?|32767|65535)$/
/** The fill value of netCDF, the largest float32, and the powers of ten that climate models use. */
const HUGE_FILL = /^(?:-?(?:99692\d{32}|34028\d{34})|-10{20,38})$/

const MIN_OTHERS_FOR_AMBIGUOUS = 4
const POSITIVE_FILL_RATIO = 20

/** Returns the well-known fill values in a list that lie far from its other numbers, as canonical decimals. */
export function findFillValues(numbers: readonly Exact[]): Set<string> {
  const texts = numbers.map(writeDecimal)
  const isCandidate = (text: string) => NEGATIVE_FILL.test(text) || AMBIGUOUS_FILL.test(text) || HUGE_FILL.test(text)
  // Doubles suffice here, because they only measure distances and never reach a result.
  const others = texts.filter((text) => !isCandidate(text)).map(Number)
  const [min, max] = [Math.min(...others), Math.max(...others)]
  const isFar = (text: string): boolean => {
    const fill = Number(text)
    if (AMBIGUOUS_FILL.test(text) && others.length < MIN_OTHERS_FOR_AMBIGUOUS) return false
    if (others.length === 0) return true
    if (fill > 0) return fill > POSITIVE_FILL_RATIO * Math.max(max, -min)
    return min >= 0 || (min > fill / 2 && min - fill > max - min)
  }
  return new Set(texts.filter((text) => isCandidate(text) && isFar(text)))
}
