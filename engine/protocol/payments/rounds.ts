import type { Payment, Transfer } from './payment'

/** The recorded payments of one round. */
export interface RecordedRound {
  /** Null for all payments whose round is not known: they were made without rounds, or a restore has lost the name. */
  name: string | null
  payments: Payment[]
  /** When its last payment was made, or else when its last row was first listed. */
  atMs: number
}

/** Groups a job’s payments by round, newest first. Rows that have left their list are not part of it. */
export function groupByRound(payments: readonly Payment[]): RecordedRound[] {
  const groups = new Map<string | null, RecordedRound>()
  for (const payment of payments) {
    const { round, paidBy, state } = payment
    if (state === 'dropped' || (round === null && paidBy === null)) continue
    const group = groups.get(round) ?? { name: round, payments: [], atMs: 0 }
    group.payments.push(payment)
    group.atMs = Math.max(group.atMs, payment.doneMs ?? payment.createdMs)
    groups.set(round, group)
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

const contentOf = ({ transfers, callsHash }: Content): string | null => (transfers?.length ? sortedTextOf(transfers) : callsHash)

/**
 * Returns the other rounds that contain each of these rows, with its recipient and amount. A source that still shows an earlier round’s
 * list looks like this. That round may have more rows, such as the payment to an address that was corrected afterwards.
 */
export function findRepeatedRounds(round: string, rows: readonly Content[], recorded: readonly RecordedRound[]): RecordedRound[] {
  const contents = rows.flatMap((row) => contentOf(row) ?? [])
  if (contents.length === 0) return []
  return recorded.filter(({ name, payments }) => {
    const earlier = new Set(payments.map(contentOf))
    return name !== round && contents.every((content) => earlier.has(content))
  })
}
