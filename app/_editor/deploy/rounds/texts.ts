import { formatCount, formatUtc } from '@/app/_ui/format'
import type { RoundReading } from '@/engine/core'

type Sum = RoundReading['unpaid']

const rowsOf = (count: number): string => (count === 1 ? '1 row' : `${formatCount(count)} rows`)

/** Naming a round of a pay list, and reviewing its rows before it is signed. */
export const roundTexts = {
  title: 'Pay a round',
  text: 'Each row of the list is paid once in each round. You see the rows before you sign.',
  loadFailed: 'The earlier rounds could not be loaded',
  mode: 'Round',
  modes: { start: 'Start a new round', continue: 'Continue a round' },
  newName: 'Name of the new round',
  newNameHelp: 'A new round pays every row of the list. Case and extra spaces in its name do not count.',
  placeholder: 'Such as January 2027',
  exists: (name: string) => `The round “${name}” exists, so this continues it.`,
  continued: 'Round to continue',
  continuedHelp: 'Only the rows that this round has not paid yet are paid.',
  earlier: 'Earlier rounds',
  columns: { round: 'Round', date: 'Last change', paid: 'Paid', unpaid: 'Unpaid' },
  sum: ({ count, total }: Sum) => {
    if (count === 0) return 'None'
    return total === '' ? rowsOf(count) : `${total} in ${rowsOf(count)}`
  },
  unnamed: (count: number) =>
    `This job has also made ${count === 1 ? '1 payment' : `${formatCount(count)} payments`} whose round is not known here, as after a restore. To continue such a round, enter its name as a new one: the chain shows which rows it has paid.`,
  review: 'Review the rows',
  reviewTitle: 'Review the round',
  reading: 'Reading the list…',
  readFailed: 'The rows cannot be shown',
  heading: ({ isStarted, round }: RoundReading) => `${isStarted ? 'Continue' : 'Start'} the round “${round}”`,
  toPay: (sum: Sum) => (sum.count === 0 ? 'Nothing is left to pay' : `To pay: ${roundTexts.sum(sum)}`),
  leftOut: (paid: number, held: number) =>
    [paid > 0 && `Already paid or marked as done: ${rowsOf(paid)}.`, held > 0 && `Cannot be paid: ${rowsOf(held)}.`]
      .filter(Boolean)
      .join(' '),
  rows: 'Rows of the list',
  rowColumns: { position: 'Row', recipient: 'Recipient', amount: 'Amount', state: 'State' },
  states: { unpaid: 'To pay', held: 'Cannot be paid', paid: 'Already paid', marked_done: 'Marked as done', changed: 'Cannot be paid' },
  changed: 'This round has already paid this recipient, but not this amount. Pay any difference in another round.',
  showAll: (count: number) => `Show all ${rowsOf(count)}`,
  equals: ({ name, atMs }: RoundReading['equals'][number]) =>
    `Every row to pay repeats ${name === null ? `a payment made up to ${formatUtc(atMs)}` : `one of the round “${name}”`}. If the list has not been updated yet, the same amounts are paid again.`,
  confirmEqual: 'The list is up to date, and these amounts are owed again',
  confirmUnseen: 'Pay this round without seeing its rows',
  needsConfirmation: 'Confirm the warning first.',
  readAgain:
    'You sign the round’s name. The run reads the list again, and pays what it shows then, within the Safe’s allowance and balance.',
  back: 'Back',
  sign: { start: 'Sign and start the round', continue: 'Sign and continue the round' },
}
