import { isDone, type Payment, type Transfer } from './payment'

/** The recorded payments of one round. */
export interface RecordedRound {
  /** Null for the payments of one run whose round is not known: they were made without rounds, or a restore has lost the name. */
  name: string | null
  payments: Payment[]
  /** When its last payment was made, or else when its last row was first listed. */
  atMs: number
}

/** Groups a job’s payments by round, newest first. Rows that have left their list, and changes of a paid row, are not part of it. */
export function groupByRound(payments: readonly Payment[]): RecordedRound[] {
  const doneKeys = new Set(payments.filter(isDone).map(({ key }) => key))
  const groups = new Map<string, RecordedRound>()
  for (const payment of payments) {
    const { round, paidBy, key, state } = payment
    const isLeftOut = state === 'dropped' || (!isDone(payment) && payment.id !== null && doneKeys.has(key))
    if (isLeftOut || (round === null && paidBy === null)) continue
    const id = round === null ? `run/${paidBy}` : `round/${round}`
    const group = groups.get(id) ?? { name: round, payments: [], atMs: 0 }
    group.payments.push(payment)
    group.atMs = Math.max(group.atMs, payment.doneMs ?? payment.createdMs)
    groups.set(id, group)
  }
  return [...groups.values()].sort((a, b) => b.atMs - a.atMs)
}

const sortedTextOf = (transfers: readonly Transfer[]): string =>
  transfers
    .map(({ asset, to, amount }) => `${asset}/${to}/${amount}`)
    .sort()
    .join()

/** A row as it is compared. One that transfers nothing, such as a call of a function, is compared by its calls. */
type Content = Pick<Payment, 'transfers' | 'callsHash'>

const contentOf = (rows: readonly Content[]): string =>
  rows
    .flatMap(({ transfers, callsHash }) => (transfers?.length ? sortedTextOf(transfers) : (callsHash ?? [])))
    .sort()
    .join(';')

/**
 * Returns the other rounds that have the same recipients and amounts as these rows, in any order. A source that still shows an earlier
 * round’s list looks like this.
 */
export function findEqualRounds(round: string, rows: readonly Content[], recorded: readonly RecordedRound[]): RecordedRound[] {
  const content = contentOf(rows)
  return content === '' ? [] : recorded.filter(({ name, payments }) => name !== round && contentOf(payments) === content)
}
