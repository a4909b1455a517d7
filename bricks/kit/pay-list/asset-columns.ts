import { zeroAddress } from 'viem'
import type { Json } from '../json/json'
import { lowerCase } from '../standards/unicode/mappings'
import { fieldsIn, isBlankCell, writtenCell } from './cells'
import { isCurrencyName } from './currency'
import { fieldsRead } from './reads'
import type { CurrencyFields, PayList } from './schema'

/** The columns in which a list says which asset a row is for. One column may have several roles. */
export interface AssetColumns {
  /** Each has a token’s address. As in the Safe’s CSV Airdrop app, an empty cell stands for the chain’s coin. */
  addresses: string[]
  /** Each may have a kind of asset, such as `native` or `erc20`. */
  kinds: string[]
  /** Any other text in these is the name of a currency. */
  names: string[]
  /** Each is named like a column of assets, and some row leaves it empty. Such a row may be for the chain’s coin. */
  incomplete: string[]
}

const ADDRESS_COLUMN = /(?:token|asset|coin|currency|erc20)(?:contract)?(?:address|addr|contract)$/
/** These columns name an asset only if they hold an address. */
const POSSIBLE_ADDRESS_COLUMN = /(?:token|asset|coin|currency|erc20|contract)(?:id|address)?$/
const NAME_COLUMN = /^(?:pay|payment|payout|reward)?(?:token|asset|coin|crypto|symbol|ticker)(?:symbol|ticker|name|code|type)?$/
const CURRENCY_COLUMN = /^currency$/
const KIND_COLUMN = /^(?:token|asset|coin|transfer|payment)?(?:type|kind|standard)$/

const COIN_ADDRESSES = [zeroAddress, `0x${'e'.repeat(40)}`]

/** Whether a column has such a name, in any style: `token_address`, `Token address (optional)` and `payout.token.address` are alike. */
function isNamed(field: string, name: RegExp): boolean {
  const parts = lowerCase(field)
    .replace(/\([^()]*\)/g, '')
    .replace(/[^a-z\d.]/g, '')
    .split('.')
  return parts.some((_, at) => name.test(parts.slice(at).join('')))
}

/** Whether a column’s name alone says that it has the address of a row’s token. */
export const isAddressColumn = (field: string): boolean => isNamed(field, ADDRESS_COLUMN)

/** Whether a text has an address, even one that is cut off or has a prefix. */
export const hasAddress = (text: string): boolean => /0x[\da-f]{6}/i.test(text)

/** Returns the asset that a cell of an address column stands for, with the zero address for the chain’s coin. */
export const assetAt = (cell: string): string => (cell === '' || COIN_ADDRESSES.includes(lowerCase(cell)) ? zeroAddress : lowerCase(cell))

/** A column “token” may also hold numbers or access tokens. */
const isName = (text: string): boolean => /[^\d\s.,-]/.test(text) && !/\d{5}|\S{25}/.test(text)

/**
 * Finds the asset columns of a list by their names and their cells. A column that holds the paid token’s address is one under any name,
 * and a confirmation cannot ignore it.
 */
export function findAssetColumns(rows: readonly Json[], reads: PayList['reads'], confirmed: CurrencyFields): AssetColumns {
  const columns: AssetColumns = { addresses: [], kinds: [], names: [], incomplete: [] }
  const asset = reads.amounts[0]?.token
  const read = fieldsRead(reads)
  const ignored = (confirmed.ignoredFields ?? []).map(lowerCase)
  // The fields are sorted, because transports reorder a row’s keys.
  for (const field of [...new Set(rows.flatMap((row) => fieldsIn(row)))].sort()) {
    if (read.includes(field)) continue
    const cells = rows.map((row) => writtenCell(row, field) ?? '')
    const isConfirmed = lowerCase(field) === lowerCase(confirmed.currencyField ?? '')
    const isIgnored = !isConfirmed && ignored.includes(lowerCase(field))
    const holdsPaidAsset = cells.some((cell) => assetAt(cell) === asset)
    const mayHaveAddresses =
      isConfirmed || isCurrencyName(field) || [POSSIBLE_ADDRESS_COLUMN, NAME_COLUMN].some((name) => isNamed(field, name))
    const hasAddresses = isAddressColumn(field) || (mayHaveAddresses && cells.some(hasAddress)) || (holdsPaidAsset && asset !== zeroAddress)
    const countsAddresses = hasAddresses && (holdsPaidAsset || !isIgnored)
    if (countsAddresses) columns.addresses.push(field)
    if (isNamed(field, KIND_COLUMN)) columns.kinds.push(field)
    if (countsAddresses || (!isIgnored && isNamed(field, NAME_COLUMN) && cells.some(isName))) columns.names.push(field)
    const namesAsset = [NAME_COLUMN, CURRENCY_COLUMN].some((name) => isNamed(field, name))
    if (namesAsset && !isIgnored && rows.some((row) => isBlankCell(row, field))) columns.incomplete.push(field)
  }
  return columns
}
