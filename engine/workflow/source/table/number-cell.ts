import { splitNumber } from '../../../../bricks/kit/confirmed/read-value'
import { Fault } from '../../../../bricks/kit/fault'
import { type DecimalMark, readWithMark } from '../../../../bricks/kit/numbers/written-number'

/** A cell’s canonical decimal with each decimal mark that fits it, and its currency or `%`. */
export type NumberCell = Record<DecimalMark, string | undefined> & { unit: string }

/** Empty cells, spreadsheets’ error values in any language (#N/A, #WERT!, Err:502), and what exports write for a missing value. */
const MISSING = /^(?:|#[¡¿]?\p{L}[\p{L}\d/ ._]*[!?]?|err:\d+|null|nan|n\/?a|none|nil|nd|[-–—.]|--|loading(?:\.\.\.|…))$/iu

export const isMissingCell = (text: string): boolean => MISSING.test(text)

const CODES = [...Intl.supportedValuesOf('currency'), 'USDT', 'USDC', 'BTC', 'ETH'].join('|')
/** Only known units count, because other letters may be a multiplier, as in 1.2K. */
const UNIT = new RegExp(
  String.raw`^(?:%|[A-Z]{0,3}\p{Sc}(?:US|CA)?|\p{Sc}?(?:${CODES})|S?Fr\.?|Rs\.?|kr\.?|zł|Kč|Ft|lei|Rp|руб\.?|円|元)?$`,
  'u',
)

/** Reads a cell that is a number without anyone confirming its symbol. It also takes the accounting formats of spreadsheets. */
export function readNumberCell(text: string): NumberCell | undefined {
  if (/^-?\d{1,31}(?:[.,]\d{1,40})?$/.test(text)) return readDigits(text, '')
  if (text.length > 400) return undefined
  const compact = text
    .replace(/[\u200e\u200f\u061c]/g, '')
    .replace(/\s+/g, ' ')
    .replace(/(?<!\d) | (?!\d)/g, '')
    .replace(/[−–]/g, '-')
  // The accounting formats display zero as a dash beside the currency, and may put the sign after the number.
  const zero = /^([^\d-]*)-\?*([^\d-]*)$/.exec(compact)
  const signed = zero && /[^+()]/.test(`${zero[1]}${zero[2]}`) ? `${zero[1]}0${zero[2]}` : compact.replace(/^(.*\d\D*)-(\D*)$/, '-$1$2')
  const number = splitNumber(signed.replace(/\)(.+)$/, '$1)'))
  return number && UNIT.test(number.symbol) ? readDigits(number.digits, number.symbol) : undefined
}

function readDigits(digits: string, unit: string): NumberCell | undefined {
  try {
    const [point, comma] = [readWithMark(digits, 'point'), readWithMark(digits, 'comma')]
    return (point ?? comma) === undefined ? undefined : { point, comma, unit }
  } catch (error) {
    if (error instanceof Fault && error.code === 'overflow') return undefined
    throw error
  }
}
