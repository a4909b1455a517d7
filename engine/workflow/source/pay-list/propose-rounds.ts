import { Fault, type Json } from '../../../../bricks/kit'
import { quoteList } from '../../../../bricks/kit/documents/quote-list'
import { writtenCell } from '../../../../bricks/kit/pay-list/cells'
import { isInRounds } from '../../../../bricks/kit/pay-list/reads'
import type { ListColumns, ListRounds, PayList } from '../../../../bricks/kit/pay-list/schema'
import type { ListChoices, ListQuestion } from './choices'

const cannotConfirm = (message: string, remedy: string): Fault => new Fault('bad_confirmation', message, { remedy })

/** Returns who names the rounds: as chosen, or else as in the settings. */
export function chooseRounds({ rounds: current }: PayList, { rounds, roundField }: ListChoices): ListRounds['namedBy'] {
  const chosen = rounds ?? (roundField === undefined ? undefined : 'column')
  return chosen ?? current.namedBy
}

/** Returns the answers to the question for the id that say that the list has none. */
export function optionsWithoutId(fields: readonly string[]): ListQuestion['options'] {
  const byForm = { label: 'None: I name each round, such as “May”', choices: { rounds: 'form' } } as const
  const byColumn = { label: 'None: a column names the round', choices: { rounds: 'column' } } as const
  // A recipient and an amount take two columns.
  return fields.length > 2 ? [byForm, byColumn] : [byForm]
}

/** Returns the column that names the rounds, or the question for it. @throws {Fault} if the list has no such column. */
export function proposeRoundField(
  rows: readonly Json[],
  fields: readonly string[],
  columns: ListColumns,
  { chosen, current }: { chosen: string | undefined; current: string | undefined },
): string | ListQuestion {
  const options = fields.flatMap((field) => {
    const example = rows.map((row) => writtenCell(row, field)).find(Boolean)
    const isTaken = field === '' || Object.values(columns).includes(field)
    return example === undefined || isTaken ? [] : { label: `${field}: ${example.slice(0, 42)}`, choices: { roundField: field } }
  })
  const found = options.find(({ choices }) => choices.roundField === (chosen ?? current))
  if (found) return found.choices.roundField
  if (chosen !== undefined || options.length === 0)
    throw cannotConfirm(
      `The list has no free column${chosen === undefined ? '' : ` “${chosen}”`} for the round. It has ${quoteList(fields)}.`,
      'Choose a column that is not the id, the recipient or the amount, or name each round in a Form.',
    )
  return { choice: 'roundField', text: 'Which column names the round? A row is paid again whenever that cell changes.', options }
}

/** Says what a person should know about the ids that a list gets. `before` is how the settings read it until now. */
export function doubtsAboutRounds(before: PayList, { columns, rounds }: PayList): string[] {
  const doubts: string[] = []
  if (columns.id === columns.recipient && !isInRounds(rounds))
    doubts.push(
      `The recipient is the id, so this job pays each address only once, ever. To pay the same addresses again, choose who names the rounds.`,
    )
  const hasOtherRounds = rounds.namedBy !== before.rounds.namedBy || rounds.field !== before.rounds.field
  if (before.reads.id !== '' && hasOtherRounds)
    doubts.push('The rounds have changed, and a round is part of each id. If this job has paid a row before, it pays that row again.')
  return doubts
}
