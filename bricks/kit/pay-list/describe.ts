import { zeroAddress } from 'viem'
import { quoteList } from '../documents/quote-list'
import type { ConfirmedList } from './schema'

/** Says in sentences what a run pays from a confirmed list, and which rows it refuses. */
export function describeConfirmedList(confirmed: ConfirmedList, isInRounds = false): string[] {
  const { id, fields, amounts, currency, currencyField, ignoredFields, decimalMark, idCase } = confirmed
  const hasAmounts = amounts.length > 0
  return [
    `Pays each ${id ? `“${id}”` : 'item'} once${isInRounds ? ' in each round' : ''}${fields.some(Boolean) ? `, and reads ${quoteList(fields.filter(Boolean))}` : ''}.`,
    ...amounts.map(
      ({ field, token, decimals }) =>
        `“${field}” is in whole ${token === zeroAddress ? 'coins' : `units of ${token}`}, with ${decimals} decimals.`,
    ),
    hasAmounts &&
      (currency.length > 0
        ? `1 ${currency.join(' or ')} is paid as 1 unit. A row in another currency is refused.`
        : 'Amounts are plain numbers. A row that names a currency is refused.'),
    currencyField && `Every row must state its currency in “${currencyField}”.`,
    ignoredFields && `The currency in ${quoteList(ignoredFields)} is ignored.`,
    decimalMark && `Amounts have a decimal ${decimalMark}${confirmed.thousandsSeparator ? ' and thousands separators' : ''}.`,
    idCase !== 'mixed' && `An id that is not in ${idCase} case is refused.`,
    confirmed.endsWithoutLineBreak && 'The file ends without a line break, so a run cannot tell if its last cell is cut off.',
    confirmed.payments !== undefined &&
      `Costs are estimated for ${confirmed.payments} ${confirmed.payments === 1 ? 'payment' : 'payments'} in a run.`,
  ].filter((sentence) => typeof sentence === 'string')
}
