import { Fault, type Json } from '../../../../bricks/kit'
import { looksNumeric } from '../../../../bricks/kit/confirmed/read-value'
import { quoteList } from '../../../../bricks/kit/documents/quote-list'
import { writtenCell } from '../../../../bricks/kit/pay-list/cells'
import type { ListColumns, ListRounds } from '../../../../bricks/kit/pay-list/schema'
import type { ListChoices, ListQuestion } from './choices'
import { optionsWithoutId } from './propose-rounds'

const isAddress = (text: string): boolean => /^0x[\da-f]{40}$/i.test(text)

const ROLES = [
  { role: 'id', text: 'Which column identifies a payment? Each id is paid once, so it must not be a row number.', fits: () => true },
  { role: 'recipient', text: 'Which column has the recipient?', fits: isAddress },
  { role: 'amount', text: 'Which column has the amount?', fits: (text: string) => !text.startsWith('0x') && looksNumeric(text) },
] as const

/**
 * Returns the chosen columns, or else those of the settings if the list has them in any case. Any other column is asked for, because its
 * type does not show what it means. The id of a list that is paid in `rounds` is its recipient, unless it has another.
 * @throws {Fault} `item_field_missing`.
 */
export function proposeColumns(
  rows: readonly Json[],
  fields: readonly string[],
  current: ListColumns,
  choices: ListChoices,
  rounds: ListRounds['namedBy'] | undefined,
) {
  const columns: ListColumns = {}
  const questions: ListQuestion[] = []
  const cellsOf = (field: string) => rows.flatMap((row) => writtenCell(row, field) || [])
  const mayLackId = rounds !== undefined && current.recipient !== undefined
  for (const { role, text, fits } of ROLES) {
    if (current[role] === undefined) continue
    const wanted = choices[role] ?? current[role]
    columns[role] = cellsOf(wanted).length > 0 ? wanted : fields.find((field) => field.toLowerCase() === wanted.toLowerCase())
    if (columns[role] !== undefined) continue
    if (role === 'id' && mayLackId && rounds !== 'none' && choices.id === undefined) continue
    const options = fields.flatMap((field) => {
      const example = cellsOf(field).find(fits)
      return example === undefined ? [] : { label: `${field || 'The item'}: ${example.slice(0, 42)}`, choices: { [role]: field } }
    })
    const lack = wanted === '' ? `No column of the list can be the ${role}` : `The list has no column “${wanted}” for the ${role}`
    if (choices[role] !== undefined || options.length === 0)
      throw new Fault('item_field_missing', `${lack}. It has ${quoteList(fields)}.`, {
        remedy: 'Choose one of its columns. If these are not the names of the columns, set the header row.',
      })
    questions.push({ choice: role, text, options: role === 'id' && mayLackId ? [...options, ...optionsWithoutId(fields)] : options })
  }
  if (questions.length === 0) columns.id ??= columns.recipient
  return { columns, questions }
}
