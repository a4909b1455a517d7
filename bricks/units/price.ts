import { type ConfigIssue, formatType, type WireType } from '../kit'
import type { UnitsConfig } from './config'
import { measureOf, UNIT_IDS, UNIT_NAMES } from './measures'

const UNIT_SPELLINGS = new Set([...UNIT_IDS.map((id) => id.toUpperCase()), 'LBS', 'KPH', 'KTS', 'SEC', 'DAY', 'DAYS', 'MILES', 'GRAMS'])

/** Whether a wire's unit looks like a currency or token symbol, such as `USD`, `usd`, `USDC` or `EUR_per_MWh`. */
const isCurrency = (unit: string): boolean =>
  !UNIT_SPELLINGS.has(unit.toUpperCase()) &&
  (/^[A-Z]{3,5}(?:[._-]|$)/.test(unit) ||
    /^(?:usd[ct]?|eur|gb[px]|chf|jpy|cny|inr|cents?|ct|dollars?|euros?|wei|gwei)(?:[._-]|$)/i.test(unit))

/** Returns the type of a converted price. A `price` becomes a decimal in its quote currency, because its pair names the old unit. */
export function priceType(input: WireType | undefined, { to }: UnitsConfig): string {
  const unit = input?.kind === 'price' ? input.quote : input?.kind === 'decimal' ? input.unit : undefined
  return unit === undefined ? 'decimal' : `decimal(${unit.replace(/(?<=[._-]per[._-]).+$/i, to)})`
}

/** Checks that the settings and the input's type agree on whether the value is a quantity or a price per unit. */
export function checkPrice({ from, to, valueIs }: UnitsConfig, input: WireType | undefined): ConfigIssue[] {
  const unit = input?.kind === 'decimal' ? input.unit : undefined
  const isMoney = input?.kind === 'price' || (unit !== undefined && isCurrency(unit))
  const issue = (message: string, fix?: { title: string; value: string }): ConfigIssue[] => [
    { code: 'price_or_quantity', path: 'valueIs', message, ...(fix ? { fix: { ...fix, path: 'valueIs' } } : {}) },
  ]
  const asQuantity = { title: 'Convert it as a quantity', value: 'quantity' }
  if (measureOf(from) === 'temperature') {
    if (valueIs === 'price') return issue('Temperature scales have different zero points, so a price cannot be converted.', asQuantity)
    return isMoney && valueIs === undefined ? issue('The value is an amount of money, not a temperature. Choose other units.') : []
  }
  if (valueIs === 'price')
    return unit !== undefined && measureOf(unit) !== undefined
      ? issue(`The value is in ${UNIT_NAMES[unit]}, so it is not a price.`, asQuantity)
      : []
  if (!input || !isMoney || (valueIs === 'quantity' && input.kind !== 'price')) return []
  return issue(
    `The value is ${formatType(input)}, not a quantity of ${UNIT_NAMES[from]}. A price per ${from} converts in the opposite direction.`,
    { title: `Convert the price per ${from} to a price per ${to}`, value: 'price' },
  )
}
