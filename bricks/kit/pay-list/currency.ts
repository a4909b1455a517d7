import { splitNumber } from '../confirmed/read-value'
import type { Json } from '../json/json'
import { lowerCase, upperCase } from '../standards/unicode/mappings'
import { countTexts, fieldsIn, writtenCell } from './cells'

/** The code for which a sign stands, unless a confirmation lists the sign beside another code. */
const CODES = new Map(Object.entries({ $: 'USD', US$: 'USD', $US: 'USD', $USD: 'USD', '€': 'EUR', '£': 'GBP', '₹': 'INR' }))
const DOLLARS = ['USD', 'USDC', 'USDT']

const CURRENCY_NAME = /currenc|w(?:ä|ae)hrung|devise|divisa|moneda|moeda|[vw]aluta|валюта|通貨|货币|币种|(?:^|[^a-z])(?:ccy|curr?)$/
/** These fields may also hold something else, such as an access token. */
const ASSET_NAME = /(?:^|\.)(?:token|asset|coin|symbol|unit|denom|denomination)(?:[ _.-]?(?:address|symbol|code))?$/
const ASSET = /^(?:0x[\da-f]{40}|[^\d\s]{1,6})$/i

/** Returns the form in which currencies are compared. Case is ignored, except that GBp is a hundredth of GBP. */
export const foldCurrency = (text: string): string =>
  /^0x/i.test(text) ? lowerCase(text) : /^[A-Z]{2}[a-z]$/.test(text) ? text : upperCase(text.replace(/\s/g, ''))

/** Returns the code of a sign, or else the folded text itself. */
export const codeOf = (text: string): string => CODES.get(foldCurrency(text)) ?? foldCurrency(text)

/** Whether a sign or code is one of the accepted ones. */
export const isAccepted = (text: string, accepted: readonly string[]): boolean =>
  accepted.map(foldCurrency).some((one) => one === foldCurrency(text) || one === codeOf(text))

/** Whether a field of this name may state a currency. */
export const isCurrencyName = (field: string): boolean => [CURRENCY_NAME, ASSET_NAME].some((name) => name.test(lowerCase(field)))

/** Returns the fields in which a row seems to state its currency. They are sorted, because transports reorder a row’s keys. */
export const currencyFieldsIn = (row: Json): string[] =>
  fieldsIn(row)
    .filter((field) => {
      const name = lowerCase(field)
      if (ASSET_NAME.test(name)) return ASSET.test(writtenCell(row, field) ?? '')
      // “Currency rate” and “Amount in local currency” hold numbers.
      return CURRENCY_NAME.test(name) && !/rate|amount|decimals/.test(name.replace(/^amount[._ ]?(?=currency)/, ''))
    })
    .sort()

/** Returns the sign or code beside an amount, or empty text. */
export const signOf = (row: Json, field: string): string => splitNumber(writtenCell(row, field) ?? '')?.symbol.trim() ?? ''

/**
 * Returns the currency that an unconfirmed list may name, given what each row names: dollars, if most rows are in dollars. The most frequent
 * currency would not do, because a list of open invoices ends up with only the refused ones.
 */
export function assumedCurrency(named: readonly (readonly string[])[]): string[] {
  const counts = countTexts(named.flatMap((texts) => [...new Set(texts.map(codeOf))]))
  return counts.flatMap(([code, count]) => (DOLLARS.includes(code) && count * 2 > named.length ? code : []))
}
