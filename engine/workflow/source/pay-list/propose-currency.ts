import { zeroAddress } from 'viem'
import { assetAt, findAssetColumns, hasAddress } from '../../../../bricks/kit/pay-list/asset-columns'
import { countTexts, writtenCell } from '../../../../bricks/kit/pay-list/cells'
import { currencyFieldsOf, currencyNamesOf } from '../../../../bricks/kit/pay-list/check-currency'
import { codeOf, foldCurrency, isAccepted } from '../../../../bricks/kit/pay-list/currency'
import { describeOtherAsset, identifiesAsset, otherAssetsIn } from '../../../../bricks/kit/pay-list/other-assets'
import type { ConfirmedList, CurrencyFields } from '../../../../bricks/kit/pay-list/schema'
import type { Sample } from './propose-notation'

/** Proposes the currency. A list cannot show which one the token is in, so that is asked if it names any, and again for another token. */
export function proposeCurrency(sample: Sample): Pick<ConfirmedList, 'currency' | 'currencyField' | 'ignoredFields'> {
  const { rows, list, choices, questions } = sample
  const { reads, confirmed } = list
  const token = reads.amounts[0]?.token
  if (token === undefined) return { currency: [] }
  const fields = proposeCurrencyField(sample, token)
  const withoutOtherAssets = (currency: string[]) => currency.filter((text) => otherAssetsIn([text], list).length === 0)
  const chosen = choices.currency?.map(foldCurrency)
  if (chosen) return { ...fields, currency: withoutOtherAssets(chosen) }
  const columns = findAssetColumns(rows, reads, fields)
  const named = rows.map((row) => {
    const names = currencyNamesOf(row, reads, fields, columns)
    if (!list.isStandIn) return describeOtherAsset(row, columns, token) ? [] : names
    const addresses = columns.addresses.map((field) => writtenCell(row, field) ?? '').filter(hasAddress)
    return [...addresses.filter((address) => ![token, zeroAddress].includes(assetAt(address))), ...names]
  })
  const earlier = confirmed?.amounts[0]?.token === token && confirmed.chain === reads.chain ? withoutOtherAssets(confirmed.currency) : []
  const found = countTexts(named.flatMap((texts) => spellingsOf(texts).join('\n') || [])).slice(0, 8)
  if (earlier.length === 0 && found.length > 0)
    questions.push({
      choice: 'currency',
      text: 'Which currency is the token in? Nothing is converted, and rows in another currency are refused.',
      options: [
        ...found.map(([key, count]) => ({
          label: `${key.replaceAll('\n', ' or ')} (${count} of ${rows.length} rows)`,
          choices: { currency: key.split('\n') },
        })),
        { label: 'None of these', choices: { currency: [] } },
      ],
    })
  return { ...fields, currency: earlier }
}

/** A sign beside another code stays a sign: with CAD, “$” must not admit USD. */
const spellingsOf = (texts: readonly string[]): string[] =>
  [...new Set(texts.map(texts.every((text) => isAccepted(text, [codeOf(texts[0] ?? '')])) ? codeOf : foldCurrency))].map((text) =>
    text.slice(0, 42),
  )

function proposeCurrencyField({ rows, list, choices, questions }: Sample, token: string): CurrencyFields {
  const { reads, confirmed } = list
  const cellsOf = (field: string) => rows.map((row) => writtenCell(row, field) ?? '')
  const { addresses, names } = findAssetColumns(rows, reads, {})
  const withNames = names.filter((field) => cellsOf(field).some((cell) => cell !== '' && !identifiesAsset(cell)))
  const found = [...new Set([...rows.flatMap((row) => currencyFieldsOf(row, reads, {})), ...withNames, ...addresses])]
  const own = addresses.filter((field) => cellsOf(field).some((cell) => assetAt(cell) === token))
  const chosen = choices.currencyField
  function isIgnored(field: string): boolean {
    if (own.includes(field) || field === chosen) return false
    if (chosen === undefined) return confirmed?.ignoredFields?.includes(field) ?? false
    // A column of addresses still counts beside a column of names.
    return !addresses.includes(field) || chosen === '' || addresses.includes(chosen)
  }
  const ignoredFields = found.filter(isIgnored)
  const candidates = found.filter((field) => !isIgnored(field) && !addresses.includes(field))
  if (chosen === undefined && candidates.length > 1)
    questions.push({
      choice: 'currencyField',
      text: 'Which column has the currency of the amount?',
      options: [...candidates, ''].map((currencyField) => ({ label: currencyField || 'None of these', choices: { currencyField } })),
    })
  function isStated(field: string | undefined): boolean {
    const filled = field === undefined ? 0 : cellsOf(field).filter(Boolean).length
    // A blank cell may stand for the chain’s coin, so a job that sends coins pays its row, and a job for a token refuses it.
    return filled > 0 && (token !== zeroAddress || filled === rows.length)
  }
  // A row without an address is for the chain’s coin, so a token’s rows must fill such a column, however few of them there are.
  const [required] = token === zeroAddress ? [] : [...own, ...addresses.filter((field) => !isIgnored(field))]
  const currencyField = (chosen ?? [confirmed?.currencyField, ...candidates].find(isStated)) || required
  return { ...(currencyField ? { currencyField } : {}), ...(ignoredFields.length > 0 && { ignoredFields }) }
}
