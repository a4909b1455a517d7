import { zeroAddress } from 'viem'
import { Fault } from '../fault'
import type { Json } from '../json/json'
import { lowerCase } from '../standards/unicode/mappings'
import { truncate } from '../truncate'
import { type AssetColumns, assetAt, findAssetColumns, hasAddress } from './asset-columns'
import { cellOf, fieldsIn, isBlankCell, writtenCell } from './cells'
import { assumedCurrency, codeOf, currencyFieldsIn, isAccepted, signOf } from './currency'
import { describeOtherAsset, identifiesAsset } from './other-assets'
import { fieldsRead, findOutdated } from './reads'
import type { CurrencyFields, PayList } from './schema'

/** Returns a row’s own name for a confirmed field, which may have changed its letter case. */
function nameIn(row: Json, field: string): string {
  if (cellOf(row, field) !== undefined) return field
  const [only, other] = fieldsIn(row).filter((name) => lowerCase(name) === lowerCase(field))
  return only !== undefined && other === undefined ? only : field
}

/** Returns the fields of a row that count as its currency. */
export function currencyFieldsOf(row: Json, reads: PayList['reads'], { currencyField, ignoredFields = [] }: CurrencyFields): string[] {
  const stated = currencyField === undefined ? [] : [nameIn(row, currencyField)]
  const others = [...ignoredFields.map((field) => nameIn(row, field)), ...fieldsRead(reads), ...stated]
  return [...stated, ...currencyFieldsIn(row).filter((field) => !others.includes(field))]
}

/** Returns the signs and codes that a row has for its first token. That token’s own address is always right, and is left out. */
function currenciesOf(row: Json, reads: PayList['reads'], fields: CurrencyFields): string[] {
  const token = reads.amounts[0]?.token
  if (token === undefined) return []
  return [
    ...currencyFieldsOf(row, reads, fields).map((field) => writtenCell(row, field) ?? ''),
    ...reads.amounts.flatMap((amount) => (amount.token === token ? signOf(row, amount.field) : [])),
  ].filter((text) => text !== '' && !isAccepted(text, [token]))
}

/** Returns the signs, codes and names that a row has for its first token, without the addresses and kinds of assets. */
export function currencyNamesOf(row: Json, reads: PayList['reads'], fields: CurrencyFields, columns: AssetColumns): string[] {
  const isChecked = (text: string) => identifiesAsset(text) && columns.names.some((field) => writtenCell(row, field) === text)
  const texts = [...currenciesOf(row, reads, fields), ...columns.names.flatMap((field) => writtenCell(row, field) || [])]
  return texts.filter((text) => !isChecked(text))
}

const hasTokenAddress = (row: Json, columns: AssetColumns, token: string): boolean =>
  columns.addresses.some((field) => assetAt(writtenCell(row, field) ?? '') === token)

/** Throws for a row that leaves its asset empty, whatever the other rows have. Only a confirmation can say that it is for the token. */
function checkAssetIsStated(row: Json, columns: AssetColumns, token: string): void {
  const field = columns.incomplete.find((one) => isBlankCell(row, one))
  if (field === undefined || token === zeroAddress || hasTokenAddress(row, columns, token)) return
  throw new Fault('currency_differs', `Its “${truncate(field, 60)}” is empty, which may stand for the chain’s coin.`, {
    remedy: 'If the row is for this job’s token, confirm the list in Safe calls. Otherwise, leave it out of this job with a filter.',
  })
}

/**
 * Returns the currencies that an unconfirmed list may name. USDC and USDT are different assets, so if the asset columns are checked, such
 * a code needs a row that shows it beside the paid token’s address.
 */
function assumedFor(rows: readonly Json[], token: string, named: (row: Json) => string[], columns: AssetColumns): string[] {
  if (token === zeroAddress) return []
  const dollars = assumedCurrency(rows.map(named))
  const ownRows = rows.filter((row) => hasTokenAddress(row, columns, token))
  const ownCodes = ownRows.flatMap(named).map(codeOf)
  return dollars.filter((code) => code === 'USD' || ownCodes.includes(code))
}

const refuseAsset = (message: string): Fault =>
  new Fault('currency_differs', message, {
    remedy:
      'Pay the row with a job for its own asset, and leave it out of this one with a filter. If it is for this asset, correct the row.',
  })

/** Returns the check of one row, which throws `currency_differs` for a row in another currency or asset. */
export function currencyChecker(rows: readonly Json[], list: PayList): (row: Json) => void {
  const { reads, confirmed } = list
  const [first] = reads.amounts
  if (!first) return () => {}
  const outdated = findOutdated(list)
  const columns = findAssetColumns(rows, reads, confirmed ?? {})
  const named = (row: Json) => currencyNamesOf(row, reads, confirmed ?? {}, columns)
  const accepted = outdated ? [] : (confirmed?.currency ?? assumedFor(rows, first.token, named, columns))
  const aliases = list.isStandIn ? accepted.filter(hasAddress).map(lowerCase) : []
  const expected = outdated
    ? `${outdated} since the list was confirmed`
    : confirmed
      ? `the list was confirmed ${accepted.length > 0 ? `in ${accepted.join(' or ')}` : 'without a currency'}`
      : 'nobody has confirmed that as the token’s currency'
  const refuse = (message: string) =>
    new Fault('currency_differs', message, {
      remedy:
        'Amounts are never converted. Correct the row, or pay it with another job. If the token is in this currency, confirm the list in Safe calls.',
    })
  return (row) => {
    const otherAsset = describeOtherAsset(row, columns, first.token, aliases)
    if (otherAsset) throw refuseAsset(otherAsset)
    if (!confirmed || outdated) checkAssetIsStated(row, columns, first.token)
    const field = confirmed?.currencyField
    if (field !== undefined && !writtenCell(row, nameIn(row, field))) throw refuse(`It has no currency in the confirmed field “${field}”.`)
    const other = named(row).find((text) => !isAccepted(text, accepted))
    if (other !== undefined) throw refuse(`It is in “${truncate(other, 42)}”, but ${expected}.`)
    // A list has one currency, which cannot be that of two assets.
    const second = reads.amounts.find(
      (amount) => signOf(row, amount.field) !== '' && !reads.amounts.some((one) => one.token === first.token && one.field === amount.field),
    )
    if (second)
      throw refuse(`Its “${second.field}” is in “${signOf(row, second.field)}”, but an amount of a second asset must be a plain number.`)
  }
}
