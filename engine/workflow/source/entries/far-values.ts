import { isDecimal, readDecimal } from '../../../../bricks/kit'
import { DEFAULT_MAX_SPREAD } from '../../../../bricks/kit/sources/limits'
import { describeSpread, isWithinSpread, type Spread } from '../../../../bricks/kit/sources/majority'

/** What a source gives now. Anything but a number is not compared. */
export interface NamedValue {
  name: string
  value: unknown
}

const amountOf = ({ value }: NamedValue) => (typeof value === 'string' && isDecimal(value) ? readDecimal(value) : undefined)

/** Says that a value is too far from the others to be part of a majority, if it is. */
export function describeFarValue(
  own: NamedValue,
  others: readonly NamedValue[],
  spread: Spread = { maxSpread: DEFAULT_MAX_SPREAD },
): string | undefined {
  const amount = amountOf(own)
  const far = others.filter((other) => {
    const theirs = amountOf(other)
    return amount && theirs && !isWithinSpread(amount, theirs, spread)
  })
  if (2 * far.length <= others.filter(amountOf).length) return undefined
  const list = far.map(({ name, value }) => `${name} (${value})`).join(' and ')
  return `The value of ${own.name} (${own.value}) is more than ${describeSpread(spread)} from ${list}. A run leaves it out, and writes nothing unless a majority agrees.`
}
