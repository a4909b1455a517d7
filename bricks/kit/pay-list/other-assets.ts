import { zeroAddress } from 'viem'
import type { Json } from '../json/json'
import { lowerCase } from '../standards/unicode/mappings'
import { truncate } from '../truncate'
import { type AssetColumns, assetAt, hasAddress, isAddressColumn } from './asset-columns'
import { writtenCell } from './cells'
import type { PayList } from './schema'

const KINDS = { coin: /^native(?:[ _-]?(?:coin|token))?$/i, token: /^erc[ _-]?20$/i, nft: /^(?:nft|erc[ _-]?(?:721|1155))$/i }

const kindOf = (text: string) => Object.entries(KINDS).find(([, words]) => words.test(text))?.[0]

/** Whether a text is an address or a kind of asset. The settings say whether those are right, whereas a name needs a confirmation. */
export const identifiesAsset = (text: string): boolean => hasAddress(text) || kindOf(text) !== undefined

/** Returns the addresses among a confirmation’s currencies that cannot be that of the paid asset. */
export function otherAssetsIn(currency: readonly string[], { reads, isStandIn }: Pick<PayList, 'reads' | 'isStandIn'>): string[] {
  return isStandIn ? [] : currency.filter((text) => hasAddress(text) && assetAt(text) !== reads.amounts[0]?.token)
}

/** Returns a sentence if a row is for another asset than `paid`. Rows may also name that one by the addresses `aliases`. */
export function describeOtherAsset(row: Json, columns: AssetColumns, paid: string, aliases: readonly string[] = []): string | undefined {
  const isCoin = paid === zeroAddress
  const but = `but this job pays ${isCoin ? 'the chain’s coin' : `the token ${paid}`}`
  for (const field of new Set([...columns.kinds, ...columns.names])) {
    const cell = writtenCell(row, field) ?? ''
    const kind = kindOf(cell)
    // A column that is meant for addresses may also have an ENS name.
    const isOtherName = kind === undefined && isAddressColumn(field)
    const isAddress = columns.addresses.includes(field) && (cell === '' || hasAddress(cell) || isOtherName)
    const isOtherAddress = isAddress && assetAt(cell) !== paid && !aliases.includes(lowerCase(cell))
    const isOtherKind = kind !== undefined && kind !== (isCoin ? 'coin' : 'token')
    if (!isOtherAddress && !isOtherKind) continue
    const content = cell === '' ? 'empty, which stands for the chain’s coin' : `“${truncate(cell, 60)}”`
    return `Its “${truncate(field, 60)}” is ${content}, ${but}.`
  }
  return undefined
}
