import * as z from 'zod'
import { transferSchema } from '../../../protocol/payments/payment'
import { type Period, type StatementFilter, statementStateSchema } from '../../../protocol/payments/statement'
import { Prisma, type Transaction } from '../client'
import { hex } from '../column-schemas'
import { EXPIRY_MS, PAYING_VERSIONS } from '../stores/payment-scan-store'

type Reader = Pick<Transaction, '$queryRaw'>

/** The payments of one deployment whose date is in a period. */
interface StatementScope extends Period {
  deployment: string
}

/** Where a page starts: at this date, after `skip` rows that have the same date. It holds no id, because some readers may not see ids. */
export interface StatementPosition {
  dateMs: number
  skip: number
}

const rowSchema = z.object({
  /** The time of its block, or while it is unpaid, the time at which it was first recorded. */
  dateMs: z.number(),
  chain: z.string(),
  safe: hex,
  job: hex,
  key: hex,
  id: z.string().nullable(),
  round: z.string().nullable(),
  state: statementStateSchema,
  cause: z.string().nullable(),
  reason: z.string(),
  description: z.string(),
  transfers: z.array(transferSchema).nullable(),
  txHash: hex.nullable(),
})
export type StatementRow = z.output<typeof rowSchema>

const totalSchema = z.object({ chain: z.string(), asset: hex, amount: z.string(), decimals: z.int().nullable() })
const countsSchema = z.object({ paid: z.int(), markedDone: z.int(), unpaid: z.int(), withoutAmount: z.int() })

const DATE = Prisma.sql`coalesce(done_ms, created_ms)`
const FILTERS: Record<StatementFilter, Prisma.Sql> = { paid: Prisma.sql`state = 'paid'`, unpaid: Prisma.sql`done_ms is null` }

const isInScope = ({ deployment, fromMs = 0, untilMs = Number.MAX_SAFE_INTEGER }: StatementScope) =>
  Prisma.sql`deployment_id = ${deployment} and ${DATE} >= ${fromMs}::bigint and ${DATE} < ${untilMs}::bigint`

/** Reads a page of a statement, newest first. `next` is null on the last page. */
export async function loadStatementRows(
  db: Reader,
  scope: StatementScope,
  { filter, limit, start }: { filter?: StatementFilter | undefined; limit: number; start?: StatementPosition | undefined },
): Promise<{ rows: StatementRow[]; next: StatementPosition | null }> {
  const found = await db.$queryRaw`select ${DATE}::float8 as "dateMs", chain, safe, job, key, id, round, description, transfers,
      tx_hash as "txHash", case when done_ms is null then cause end as cause, case when done_ms is null then reason else '' end as reason,
      case when done_ms is not null then state when state = 'due' then 'being_paid' when dismissed_ms is not null then 'dismissed'
        when state = 'dropped' then 'left_list' else 'not_paid' end as state
    from payment
    where ${isInScope(scope)} and ${filter ? FILTERS[filter] : Prisma.sql`true`} and ${DATE} <= ${start?.dateMs ?? Number.MAX_SAFE_INTEGER}::bigint
    order by ${DATE} desc, id collate "C", key collate "C", variant collate "C", chain, safe, job
    offset ${start?.skip ?? 0}::bigint limit ${limit + 1}::bigint`
  const all = z.array(rowSchema).parse(found)
  const rows = all.slice(0, limit)
  const last = rows.at(-1)
  if (!last || all.length === rows.length) return { rows, next: null }
  const skippedBefore = last.dateMs === start?.dateMs ? start.skip : 0
  return { rows, next: { dateMs: last.dateMs, skip: skippedBefore + rows.filter(({ dateMs }) => dateMs === last.dateMs).length } }
}

/**
 * Adds up what was paid of each asset, in base units, and counts the payments. `withoutAmount` counts the paid ones whose transfers cannot be
 * found, which the totals lack.
 */
export async function loadStatementTotals(db: Reader, scope: StatementScope) {
  const found = await db.$queryRaw`select
    (select coalesce(jsonb_agg(t order by chain, asset), '[]') from (
      select chain, one->>'asset' as asset, sum((one->>'amount')::numeric)::text as amount, max((one->>'decimals')::int) as decimals
      from payment, jsonb_array_elements(transfers) one where ${isInScope(scope)} and state = 'paid' group by 1, 2) t) as totals,
    (select jsonb_build_object('paid', count(*) filter (where state = 'paid'), 'markedDone', count(*) filter (where state = 'marked_done'),
        'unpaid', count(*) filter (where done_ms is null), 'withoutAmount', count(*) filter (where state = 'paid' and transfers is null))
      from payment where ${isInScope(scope)}) as counts`
  const [sums] = z.tuple([z.object({ totals: z.array(totalSchema), counts: countsSchema })]).parse(found)
  return sums
}

const coverageSchema = z.object({
  chain: z.string(),
  safe: hex,
  job: hex,
  untilMs: z.number(),
  unsearchedUntilMs: z.number().nullable(),
  expiryMs: z.number().nullable(),
})

/** Reads how far the chain has been searched for each of a deployment’s jobs. A job that has not been searched is left out. */
export async function loadCoverage(db: Reader, deployment: string) {
  const found =
    await db.$queryRaw`select chain, safe, job, until_ms::float8 as "untilMs", unsearched_until_ms::float8 as "unsearchedUntilMs",
      (select ${EXPIRY_MS} from ${PAYING_VERSIONS} where d.id = ${deployment} group by d.id)::float8 as "expiryMs"
    from payment_scan where deployment_id = ${deployment}`
  return z.array(coverageSchema).parse(found)
}
