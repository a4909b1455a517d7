import { isDeepStrictEqual } from 'node:util'
import { type Hex, zeroHash } from 'viem'
import * as z from 'zod'
import { FIRST_OWN_SLOT, isDone, type Payment, type PaymentJob, paymentSchema, rowIdOf } from '../../../protocol/payments/payment'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import { type Database, Prisma, type Transaction } from '../client'
import { hex } from '../column-schemas'

/** Returns the new rows, given the stored ones. `activeRuns` are the runs of unpaid rows that have not ended. A row that is left out is deleted. */
export type PaymentChange = (stored: readonly Payment[], activeRuns: ReadonlySet<Hex>) => Payment[]

/** The rows of an id, by its key, or the row of a payment without an id. */
type Wanted = Hex | Pick<Payment, 'key' | 'variant'>

/** Keeps the record of payments. The rules that change it are pure functions in `protocol/payments`. */
export interface PaymentStore {
  /**
   * Changes a job’s outstanding rows and the `wanted` ones in one transaction. The open items that then stand for no payment
   * are superseded. Returns the new rows.
   */
  changePayments(job: PaymentJob, wanted: readonly Wanted[], atMs: number, change: PaymentChange): Promise<Payment[]>
  /** Returns a job’s unpaid rows. A dismissed id is left out unless it is `wanted`, because those accumulate. */
  unpaidPayments(job: PaymentJob, wanted?: readonly Hex[]): Promise<Payment[]>
  /** Returns all of a job’s rows. */
  allPayments(job: PaymentJob): Promise<Payment[]>
  /**
   * Returns the jobs of open deployments that have due or held rows, with each deployment’s newest version. `endedRuns` have ended by
   * `endedByMs` without a delivery, and have left due rows without an open item.
   */
  jobsWithUnpaidPayments(endedByMs: number): Promise<z.output<typeof jobsSchema>>
}

const jobsSchema = z.array(
  z.object({
    deployment: hex,
    chain: z.string(),
    safe: hex,
    job: hex,
    version: z.int(),
    endedRuns: z.array(z.object({ id: hex, isPolled: z.boolean() })),
  }),
)
const rowsSchema = z.array(z.object({ row: z.record(z.string(), z.unknown()) }))
const idsSchema = z.array(z.object({ id: hex }))
const slotsSchema = z.array(z.object({ run: hex, slot: z.int() }))

const FIELDS = paymentSchema.keyof().options
const COLUMNS = new Map(FIELDS.map((field) => [field, field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)]))

/** A text that was cut may end in half a surrogate pair, and Postgres stores neither that nor a NUL. */
const storable = (value: unknown): unknown => (typeof value === 'string' ? value.toWellFormed().replaceAll('\0', '') : value)

const isOfJob = ({ deployment, chain, safe, job }: PaymentJob) =>
  Prisma.sql`deployment_id = ${deployment} and chain = ${chain} and safe = ${safe} and job = ${job}`

const isAmong = (rows: readonly Pick<Payment, 'key' | 'variant'>[]) =>
  Prisma.sql`(key, variant) in (select * from unnest(${rows.map(({ key }) => key)}::text[], ${rows.map(({ variant }) => variant)}::text[]))`

async function loadRows(db: Transaction, job: PaymentJob, wanted: readonly Wanted[]): Promise<Payment[]> {
  const keys = wanted.filter((row) => typeof row === 'string')
  const calls = wanted.filter((row) => typeof row !== 'string')
  const rows = await db.$queryRaw`select to_jsonb(p) as row from (
      select * from payment where ${isOfJob(job)} and done_ms is null and (dismissed_ms is null or key = ${zeroHash})
      union select * from payment where ${isOfJob(job)} and key = any(${keys}::text[]) and key <> ${zeroHash}
      union select * from payment where ${isOfJob(job)} and ${isAmong(calls)}) p
    order by item_run_number, item_slot, key, variant`
  return parseRows(rows)
}

function parseRows(rows: unknown): Payment[] {
  return rowsSchema
    .parse(rows)
    .map(({ row }) => paymentSchema.parse(Object.fromEntries([...COLUMNS].map(([field, column]) => [field, row[column]]))))
}

async function findActiveRuns(tx: Transaction, rows: readonly Payment[]): Promise<Set<Hex>> {
  const runs = [...new Set(rows.flatMap(({ doneMs, runId, itemRunId }) => (doneMs === null ? [runId ?? [], itemRunId ?? []].flat() : [])))]
  if (runs.length === 0) return new Set()
  const active = await tx.$queryRaw`select id from run where id = any(${runs}::text[]) and ended_ms is null`
  return new Set(idsSchema.parse(active).map(({ id }) => id))
}

/** Gives each new item of its own the next free slot of its run. */
async function withSlots(tx: Transaction, rows: readonly Payment[]): Promise<Payment[]> {
  const runs = [...new Set(rows.flatMap(({ itemRunId, itemSlot }) => (itemSlot === null && itemRunId) || []))]
  if (runs.length === 0) return [...rows]
  const used = await tx.$queryRaw`select item_run_id as run, max(item_slot) as slot from payment
    where item_run_id = any(${runs}::text[]) and item_slot >= ${FIRST_OWN_SLOT} group by item_run_id`
  const lastSlots = new Map(slotsSchema.parse(used).map(({ run, slot }) => [run, slot]))
  return rows.map((row) => {
    if (row.itemRunId === null || row.itemSlot !== null) return row
    const itemSlot = (lastSlots.get(row.itemRunId) ?? FIRST_OWN_SLOT - 1) + 1
    lastSlots.set(row.itemRunId, itemSlot)
    return { ...row, itemSlot }
  })
}

async function saveRows(tx: Transaction, job: PaymentJob, stored: readonly Payment[], rows: readonly Payment[]): Promise<void> {
  const before = new Map(stored.map((row) => [rowIdOf(row), row]))
  const after = new Map(rows.map((row) => [rowIdOf(row), row]))
  const outdated = stored.filter((row) => !isDeepStrictEqual(row, after.get(rowIdOf(row))))
  const added = rows.filter((row) => !isDeepStrictEqual(row, before.get(rowIdOf(row))))
  if (outdated.length > 0) await tx.$executeRaw`delete from payment where ${isOfJob(job)} and ${isAmong(outdated)}`
  if (added.length === 0) return
  const { deployment: deployment_id, chain, safe } = job
  const records = added.map((row) => ({
    ...Object.fromEntries([...COLUMNS].map(([field, column]) => [column, storable(row[field])])),
    deployment_id,
    chain,
    safe,
    job: job.job,
  }))
  await tx.$executeRaw`insert into payment select * from jsonb_populate_recordset(null::payment, ${JSON.stringify(records)}::jsonb)`
}

/** An item that another transaction has locked is left to the next change, because that transaction may be waiting for this one. */
const supersedeEmptyItems = (tx: Transaction, job: PaymentJob, atMs: number) => tx.$executeRaw`
  update open_item set closed_ms = ${atMs}, closed_as = 'superseded' where (run_id, slot) in (
    select run_id, slot from open_item o
    where deployment_id = ${job.deployment} and closed_ms is null and key = ${PAYMENTS_ITEM_KEY}
      and not exists (select from payment where item_run_id = o.run_id and item_slot = o.slot)
    for no key update skip locked)`

/** Implements `PaymentStore` in Postgres. */
export const createPaymentStore = (db: Database): PaymentStore => ({
  changePayments: (job, wanted, atMs, change) =>
    db.$transaction(async (tx) => {
      await tx.$executeRaw`select lock_payments(${job.deployment})`
      const stored = await loadRows(tx, job, wanted)
      const rows = await withSlots(tx, change(stored, await findActiveRuns(tx, stored)))
      await saveRows(tx, job, stored, rows)
      await supersedeEmptyItems(tx, job, atMs)
      return rows
    }),
  unpaidPayments: async (job, wanted = []) => (await loadRows(db, job, wanted)).filter((row) => !isDone(row)),
  allPayments: async (job) => parseRows(await db.$queryRaw`select to_jsonb(p) as row from payment p where ${isOfJob(job)}`),
  jobsWithUnpaidPayments: async (endedByMs) =>
    jobsSchema.parse(
      await db.$queryRaw`select d.id as deployment, chain, safe, job, d.version, (
          select coalesce(jsonb_agg(jsonb_build_object('id', id, 'isPolled', id = any(polled_runs))), '[]') from run
          where id = any(runs) and ended_ms <= ${endedByMs} and status not in ('settled', 'partly_settled')) as "endedRuns"
        from (select deployment_id, chain, safe, job, array_agg(distinct run_id) filter (where state = 'due' and item_run_id is null) as runs,
            coalesce(array_agg(distinct run_id) filter (where is_polled and run_id is not null), '{}') as polled_runs
          from payment where state in ('due', 'held') and dismissed_ms is null group by 1, 2, 3, 4) unpaid
        join deployment d on d.id = deployment_id and d.status <> 'closed'`,
    ),
})
