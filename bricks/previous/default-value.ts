import { type ConfigIssue, isPrice, readDecimal, type Value, type WireType } from '../kit'
import { withAmount } from '../kit/numbers/amounts'
import { checkTypedText, readTypedText } from '../kit/typed-text'

const AMOUNT: WireType = { kind: 'decimal' }
const KINDS_WITH_DEFAULT: ReadonlySet<WireType['kind']> = new Set(['decimal', 'price', 'time', 'bool', 'text'])

/** Reports a default that does not fit the value’s type. */
export function checkDefault(text: string, type: WireType): ConfigIssue[] {
  if (!KINDS_WITH_DEFAULT.has(type.kind))
    return [
      {
        code: 'bad_value',
        message: `A value of type ${type.kind} cannot have a default. Output the current value or nothing instead.`,
        path: 'atFirst',
        fix: { title: 'Use the current value', path: 'atFirst', value: 'same' },
      },
    ]
  const issues = checkTypedText('otherwise', type.kind === 'price' ? AMOUNT : type, text)
  if (issues.length > 0 || type.kind !== 'decimal' || type.scale === undefined) return issues
  const number = String(readTypedText(type, text))
  if (readDecimal(number).scale <= type.scale) return []
  return [{ code: 'bad_value', message: `The value has ${type.scale} decimals, but the default ${number} has more.`, path: 'otherwise' }]
}

/** Returns the default that replaces `value`. `type` is unknown if the brick runs alone. */
export const readDefault = (text: string, value: Value, type: WireType | undefined): Value =>
  isPrice(value) ? withAmount(value, String(readTypedText(AMOUNT, text))) : readTypedText(type ?? typeOf(value), text)

/** The type of a value whose wire is unknown. A number is a time, because a decimal travels as a string. */
function typeOf(value: Value): WireType {
  if (typeof value === 'boolean') return { kind: 'bool' }
  return { kind: typeof value === 'number' ? 'time' : 'text' }
}
