import { formatUnits, type Hex } from 'viem'
import * as z from 'zod'
import type { AccountList, AccountRow, SettleAccount } from '../../../bricks/kit/definition/account'
import { hashCalls, isMarkedDone, type KeyRecord } from '../settle/safe-batch/batch'
import { isDone, type Payment, type Transfer } from './payment'
import { findRepeatedRounds, groupByRound, type RecordedRound } from './rounds'
import { transfersOf } from './transfers'

const total = z.string().meta({ description: 'What they transfer, with units, such as “5500 USDC”. Empty if that is nothing.' })
const sumSchema = z.object({ count: z.int(), total })

const rowSchema = z.object({
  position: z.int().meta({ description: 'Its place in the list, from 1.' }),
  recipient: z.string(),
  amount: z.string().meta({ description: 'What it transfers, with units, or else its calls in words.' }),
  state: z.enum(['unpaid', 'held', 'paid', 'marked_done', 'changed']).meta({
    description: 'A `held` row cannot be paid as it is. A `changed` one was paid in this round with other calls, and is not paid again.',
  }),
  reason: z.string().optional(),
})

const readingSchema = z.object({
  round: z.string().meta({ description: 'The name as ids hold it.' }),
  isStarted: z.boolean().meta({ description: 'Whether the installation or the chain knows this round.' }),
  rows: z.array(rowSchema),
  unpaid: sumSchema,
  equals: z.array(z.object({ name: z.string().nullable(), atMs: z.int() })).meta({
    description:
      'The other rounds that contain every unpaid row, with its recipient and amount. All payments whose round is not known count as one, without a name.',
  }),
})

/** What an owner sees of one job before signing a round. */
export const jobRoundsSchema = z.object({
  job: z.string(),
  field: z.string().meta({ description: 'The field of the Form that names its rounds.' }),
  rounds: z
    .array(z.object({ name: z.string(), atMs: z.int(), paid: sumSchema, unpaid: sumSchema }))
    .meta({ description: 'The earlier rounds, newest first.' }),
  unnamedCount: z.int().meta({ description: 'The number of payments whose round is not known, as after a restore.' }),
  reading: readingSchema.optional().meta({ description: 'The list as its source shows it now. It needs `values`.' }),
  failure: z.string().optional().meta({ description: 'Why the list or the chain could not be read.' }),
})
export type JobRounds = z.output<typeof jobRoundsSchema>
export type RoundReading = z.output<typeof readingSchema>

/** A job with its recorded payments. `unitOf` returns the words that follow an amount of an asset. */
export interface RecordedJob {
  account: SettleAccount
  payments: readonly Payment[]
  unitOf(asset: Hex): string
}

function describeSum(transfers: readonly Transfer[], { unitOf }: RecordedJob): string {
  const sums = new Map<Hex, { sum: bigint; decimals: number | null }>()
  for (const { asset, amount, decimals } of transfers) sums.set(asset, { sum: (sums.get(asset)?.sum ?? 0n) + BigInt(amount), decimals })
  return [...sums]
    .map(([asset, { sum, decimals }]) => `${decimals === null ? `${sum} base units` : formatUnits(sum, decimals)} ${unitOf(asset)}`)
    .join(' and ')
}

const sumOf = (rows: readonly Pick<Payment, 'transfers'>[], job: RecordedJob) => ({
  count: rows.length,
  total: describeSum(
    rows.flatMap(({ transfers }) => transfers ?? []),
    job,
  ),
})

/** Sums up each of a job’s earlier rounds. */
export function describeRounds(job: RecordedJob): Pick<JobRounds, 'rounds' | 'unnamedCount'> {
  const recorded = groupByRound(job.payments)
  const doneKeys = new Set(job.payments.filter(isDone).map(({ key }) => key))
  const isChangeOfPaidRow = ({ id, key }: Payment) => id !== null && doneKeys.has(key)
  const describe = (name: string, { atMs, payments }: RecordedRound) => {
    const paid = payments.filter(({ state }) => state === 'paid')
    const unpaid = payments.filter((payment) => !isDone(payment) && !isChangeOfPaidRow(payment))
    return { name, atMs, paid: sumOf(paid, job), unpaid: sumOf(unpaid, job) }
  }
  return {
    rounds: recorded.flatMap((round) => (round.name === null ? [] : describe(round.name, round))),
    unnamedCount: recorded.flatMap(({ name, payments }) => (name === null ? payments : [])).length,
  }
}

function stateOfRow({ calls, refusal }: AccountRow, record: KeyRecord | undefined): RoundReading['rows'][number]['state'] {
  if (!record) return refusal ? 'held' : 'unpaid'
  if (isMarkedDone(record)) return 'marked_done'
  return record.callsHash === hashCalls(calls) ? 'paid' : 'changed'
}

/** Compares a round’s list with the module’s `records` of its ids, which a restore cannot lose, and with the earlier rounds. */
export function describeReading(
  job: RecordedJob,
  round: string,
  list: Pick<AccountList, 'rows' | 'describe'>,
  records: ReadonlyMap<Hex, KeyRecord>,
): RoundReading {
  const listed = list.rows.map((row) => ({
    row,
    state: stateOfRow(row, records.get(row.key)),
    transfers: transfersOf(row.calls, job.account.allowances),
    callsHash: row.calls.length > 0 ? hashCalls(row.calls) : null,
  }))
  const recorded = groupByRound(job.payments)
  const unpaid = listed.filter(({ state }) => state === 'unpaid')
  return {
    round,
    isStarted: records.size > 0 || recorded.some(({ name }) => name === round),
    rows: listed.map(({ row, state, transfers }) => ({
      position: row.index + 1,
      recipient: [...new Set(transfers.map(({ to }) => to))].join(', '),
      amount: describeSum(transfers, job) || list.describe(row),
      state,
      ...(row.refusal && { reason: `${row.refusal.message} ${row.refusal.remedy}` }),
    })),
    unpaid: sumOf(unpaid, job),
    equals: findRepeatedRounds(round, unpaid, recorded).map(({ name, atMs }) => ({ name, atMs })),
  }
}
