import { Fault } from '../../../bricks/kit'
import { canonicalRound } from '../../../bricks/kit/safe/round-id'
import type { TypedValue } from '../../../bricks/kit/types/form-field'
import type { JobRounds, RoundReading } from '../../protocol/payments/round-review'
import type { Client } from '../../sdk/client'
import { UsageError } from '../command'
import { tableLines } from '../terminal/print-table'
import { oneLine } from '../terminal/safe-console'

/** What the owner has decided about the round that a run names. */
type RoundChoice = 'start' | 'continue'

const STATES = {
  unpaid: 'to pay',
  held: 'cannot be paid',
  paid: 'already paid',
  marked_done: 'marked as done',
  changed: 'was paid otherwise',
}

/** Reads `--round`. @throws {UsageError} */
export function readRoundChoice(flag: string | undefined): RoundChoice | undefined {
  if (flag === undefined || flag === 'start' || flag === 'continue') return flag
  throw new UsageError('--round takes start or continue. The round’s name goes in --value, as in --value round="January 2027".')
}

const describeSum = ({ count, total }: RoundReading['unpaid']): string => `${count} ${count === 1 ? 'row' : 'rows'}${total && `, ${total}`}`
const dateOf = (atMs: number): string => new Date(atMs).toISOString().slice(0, 10)

function describeReading({ round, isStarted, rows, unpaid, equals }: RoundReading): string[] {
  return [
    `${isStarted ? 'Continuing' : 'Starting'} the round “${round}”. The list now shows:`,
    ...tableLines(
      rows.map(({ recipient, amount, state, reason }) => ['', recipient, amount, [STATES[state], reason].filter(Boolean).join(': ')]),
    ),
    `To pay: ${describeSum(unpaid)}. The run reads the list again, and pays what it shows then.`,
    ...equals.slice(0, 1).map(({ name, atMs }) => {
      const other = name === null ? `a payment made up to ${dateOf(atMs)}` : `one of the round “${name}”`
      return `Warning: every row to pay repeats ${other}. If the list has not been updated yet, the same amounts are paid again.`
    }),
  ]
}

/** Returns the lines that show a job’s earlier rounds, and the rows of the one that is about to be signed. */
export function describeJobRounds({ job, rounds, unnamedCount, reading, failure }: JobRounds): string[] {
  const earlier = rounds.map(({ name, atMs, paid, unpaid }) => [
    '',
    dateOf(atMs),
    `paid: ${describeSum(paid)}`,
    `unpaid: ${describeSum(unpaid)}`,
    name,
  ])
  return [
    rounds.length > 0 ? `Earlier rounds of the job “${job}”:` : `No earlier round of the job “${job}” is known here.`,
    ...tableLines(earlier),
    ...(unnamedCount > 0 ? [`Payments whose round is not known, as after a restore: ${unnamedCount}`] : []),
    ...(reading ? describeReading(reading) : [`Warning: the rows cannot be shown. ${failure}`]),
  ]
}

/**
 * Refuses to sign unless the owner’s choice is what the name would do. A mistyped name would otherwise start a round, and pay everybody again.
 * @throws {Fault} `round_invalid`.
 */
export function checkRoundChoice(jobs: readonly JobRounds[], values: readonly TypedValue[], choice: RoundChoice | undefined): void {
  const isStarted = jobs.every(({ field, rounds, reading }) => {
    const round = canonicalRound(values.find(({ name }) => name === field)?.value ?? '')
    return reading?.isStarted ?? rounds.some(({ name }) => name === round)
  })
  const needed = isStarted ? 'continue' : 'start'
  if (choice === undefined)
    throw new Fault('round_invalid', 'Nothing was signed.', {
      remedy: `To ${needed} this round, repeat the command with --round ${needed}.`,
    })
  if (choice === needed) return
  throw new Fault('round_invalid', isStarted ? 'This round has already been started.' : 'No earlier round has this name.', {
    remedy: isStarted
      ? 'Choose another name, or pass --round continue to pay only the rows that it has not paid.'
      : 'Use the name of an earlier round, or pass --round start to pay every row of the list.',
  })
}

/**
 * Refuses to sign rows that repeat an earlier round’s or cannot be shown, unless the owner has accepted that warning.
 * @throws {Fault} `round_invalid`.
 */
export function checkRoundWarnings(jobs: readonly JobRounds[], isAccepted: boolean): void {
  if (isAccepted) return
  if (jobs.some(({ reading }) => !reading))
    throw new Fault('round_invalid', 'Nothing was signed, because the rows cannot be shown.', {
      remedy: 'Try again once the list can be read. To pay this round without seeing its rows, add --accept-warning.',
    })
  if (jobs.some(({ reading }) => reading?.equals.length))
    throw new Fault('round_invalid', 'Nothing was signed, because the rows repeat earlier ones.', {
      remedy: 'Update the list. If it is up to date and these amounts are owed again, add --accept-warning.',
    })
}

/** Prints what a round would pay on standard error, and checks the owner’s choice. Without `values`, the run names no round. */
export async function reviewRound(
  signIn: () => Client,
  id: string,
  values: TypedValue[] | undefined,
  choice: RoundChoice | undefined,
  acceptsWarning: boolean,
): Promise<void> {
  if (!values) {
    if (choice) throw new UsageError('--round applies only to a pay list whose rounds a Form names.')
    return
  }
  const { jobs } = await signIn().reviewRounds({ params: { id }, body: { values } })
  for (const line of jobs.flatMap(describeJobRounds)) console.error(oneLine(line))
  checkRoundChoice(jobs, values, choice)
  checkRoundWarnings(jobs, acceptsWarning)
}
