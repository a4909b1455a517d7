import * as z from 'zod'

const field = z.string().max(2000)
const flag = z.literal(true).exactOptional()

/** The case of the letters in a list’s ids. With `mixed`, an id may have any. */
export const ID_CASES = ['lower', 'upper', 'mixed'] as const

const amountSchema = z.strictObject({
  field,
  /** The token, the zero address for the chain’s coin, or the contract whose function takes the amount. */
  token: z.string().max(200),
  decimals: z.int(),
})

/** What an owner has confirmed on a real pay list. The first four members repeat the brick’s settings, so that a change of them shows. */
export const confirmedListSchema = z.strictObject({
  chain: z.string().max(100),
  id: field,
  /** The other fields that the calls read, such as the recipient, in the order of their arguments. */
  fields: z.array(field).max(500),
  amounts: z.array(amountSchema).max(500),
  /** The codes and signs of which one unit is paid as one token. Without any, no row may name a currency. */
  currency: z.array(z.string().min(1).max(42)).max(8),
  /** The field in which every row must state its currency. */
  currencyField: field.exactOptional(),
  /** Fields that are named like a currency, but do not describe the amount. */
  ignoredFields: z.array(field).max(50).exactOptional(),
  /** It is absent if the confirmed amounts did not show one. */
  decimalMark: z.enum(['point', 'comma']).exactOptional(),
  /** Whether the other mark separates thousands, so that 1,234 is not ambiguous. */
  thousandsSeparator: flag,
  /** Set if every amount had two decimals, so that 1.234 may well be a thousand in another format. */
  twoDecimals: flag,
  idCase: z.enum(ID_CASES),
  /** Set for a CSV file that never ends with a line break, so that a missing one is no sign of truncation. */
  endsWithoutLineBreak: flag,
  /** How many rows the confirmed list paid. Only estimates of the cost read it. */
  payments: z.int().min(1).exactOptional(),
})

export type ConfirmedList = z.output<typeof confirmedListSchema>

/** What a confirmation says about the columns that are named like a currency. */
export type CurrencyFields = Pick<ConfirmedList, 'currencyField' | 'ignoredFields'>

/** The fields of a row that a person picks. A recipient or amount that does not come from the row has none. */
export type ListColumns = Partial<Record<'id' | 'recipient' | 'amount', string | undefined>>

/** Who names the rounds in which a list is paid. With `none`, each id is paid only once. */
export const ROUND_NAMERS = ['none', 'form', 'column'] as const

/** How a list is paid in rounds. `field` is the column that names them, and `port` the input that a Form must feed. */
export interface ListRounds {
  namedBy: (typeof ROUND_NAMERS)[number]
  field?: string | undefined
  port?: string | undefined
}

/** How a brick’s settings read the rows of a pay list. An empty field is the row itself. */
export interface PayList {
  /** The input at which the list arrives. */
  port: string
  reads: Pick<ConfirmedList, 'chain' | 'id' | 'fields' | 'amounts'>
  columns: ListColumns
  rounds: ListRounds
  confirmed: ConfirmedList | undefined
  /** The fields of filters that good rows may lack. */
  optionalFields: readonly string[]
  rowsPerReport: number
  /** Whether the rows may name the paid asset by another address: it is the local test token, or the contract of a function. */
  isStandIn: boolean
}
