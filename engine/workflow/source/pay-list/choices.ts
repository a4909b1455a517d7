import * as z from 'zod'
import { confirmedListSchema, ID_CASES, ROUND_NAMERS } from '../../../../bricks/kit/pay-list/schema'
import { sourceChoicesSchema } from '../choices'

const field = z.string().max(200).optional()
const { delimiter, headerRow, decimalMark } = sourceChoicesSchema.shape

/** What a person has decided about a pay list. Whatever is left out is taken from the workflow, or proposed. */
export const listChoicesSchema = z.strictObject({
  delimiter,
  headerRow,
  decimalMark,
  /** The path of the list in a JSON response. */
  list: z.string().max(2000).optional(),
  id: field,
  recipient: field,
  amount: field,
  /** Who names the rounds of a list that pays the same ids again. The id is then the recipient, unless another is chosen. */
  rounds: z.enum(ROUND_NAMERS).optional(),
  roundField: field,
  currency: confirmedListSchema.shape.currency.optional(),
  /** Empty text says that no field describes the amount’s currency. */
  currencyField: field,
  /** Whether a complete CSV file ends with a line break. */
  lineBreak: z.boolean().optional(),
  idCase: z.enum(ID_CASES).optional(),
})

export type ListChoices = z.output<typeof listChoicesSchema>

/** A question that must be answered before a list is confirmed. */
export interface ListQuestion {
  choice: keyof ListChoices
  text: string
  options: { label: string; choices: ListChoices }[]
}
