import * as z from 'zod'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { deploymentTermsSchema } from '../../../protocol/deploy/act'
import { dayOf } from '../../../protocol/settle/budget'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

/** A day is complete if the deployment was up for this long. On other days, a pause or an outage may have kept it from spending. */
const COMPLETE_DAY_MS = 0.9 * DAY_MS
/** A week and today are returned. Older days take the place of those on which a deployment did not work. */
const DAYS = { returned: 8, searched: 60 }
const MAX_WRITES = 2_000

const { targets, committee, chains } = deploymentTermsSchema.shape
const writerSchema = z.object({
  id: hex,
  version: z.int(),
  createdMs: z.coerce.number(),
  bundleId: z.string(),
  terms: z.object({ targets, committee, chains }),
  /** Its spending, without its first day on the chain, which pays for new contracts. An earlier day began before the current version. */
  days: z.array(z.object({ amount: z.coerce.bigint(), isComplete: z.boolean(), isEarlier: z.boolean() })),
  /** What it has spent today and yesterday. */
  today: z.coerce.bigint(),
  yesterday: z.coerce.bigint(),
})
const writeSchema = z.object({ id: hex, version: z.int(), run: hex, atMs: z.coerce.number(), gas: z.number().nullable() })

/** What the deployments that write to a chain have spent there, in its smallest unit. */
export interface SpendingHistory {
  writers: z.output<typeof writerSchema>[]
  /** The chain’s newest writes, oldest first. Those on a Substrate chain have no gas. */
  writes: z.output<typeof writeSchema>[]
  /** Writes before this time are left out. */
  fromMs: number
}

const newestWrites = (chain: string) =>
  familyOf(chain) === 'substrate'
    ? Prisma.sql`select run_id, created_ms, null::float8 as gas from multisig_proposal
        where chain = ${chain} and status = 'ended' and run_id is not null order by created_ms desc limit ${MAX_WRITES}`
    : Prisma.sql`select run_id, created_ms, gas_used::float8 as gas from settlement
        where chain = ${chain} and account = (select address from account where chain = ${chain} and not is_former limit 1)
          and gas_used is not null order by nonce desc limit ${MAX_WRITES}`

/** Reads the history of the running deployments, and of the deployment `including`. */
export async function findSpendingHistory(db: Database, chain: string, nowMs: number, including = ''): Promise<SpendingHistory> {
  const today = dayOf(nowMs)
  const spentOn = (day: Prisma.Sql) =>
    Prisma.sql`coalesce((select wei from spent_day where chain = ${chain} and day = ${day} and deployment_id = d.id), 0)`
  const targetsChain = (act: Prisma.Sql) =>
    Prisma.sql`jsonb_path_exists(${act}, '$.act.terms.targets.*[*].chain ? (@ == $chain)', jsonb_build_object('chain', ${chain}::text))`
  // An upgrade may have added the chain.
  const firstDay = Prisma.sql`(select (min(created_ms) / ${DAY_MS}::bigint)::int from deployment_version where deployment_id = d.id and n > (
    select coalesce(max(n), 0) from deployment_version where deployment_id = d.id and n < v.n and not ${targetsChain(Prisma.sql`signed_act`)}))`
  // Postgres overestimates the series, and would spend longer compiling the query than running it.
  const [, writers, rows] = await db.$transaction([
    db.$queryRaw`select set_config('jit', 'off', true)`,
    db.$queryRaw`select d.id, d.version, v.created_ms as "createdMs", v.bundle_cid as "bundleId", v.signed_act #> '{act,terms}' as terms,
        ${spentOn(Prisma.sql`${today}::int`)}::text as today, ${spentOn(Prisma.sql`${today - 1}::int`)}::text as yesterday,
        (select coalesce(jsonb_agg(counted), '[]') from (select amount::text, "isComplete", "isEarlier" from (
            select ${spentOn(Prisma.sql`past.n`)} as amount, past.n < ${today}::int and coalesce(
              (select up_ms from uptime_day where deployment_id = d.id and day = past.n), 0) >= ${COMPLETE_DAY_MS}::bigint as "isComplete",
              past.n <= v.created_ms / ${DAY_MS}::bigint as "isEarlier"
            from generate_series(${today}::int, greatest(${firstDay} + 1, ${today - DAYS.searched}::int), -1)
              with ordinality as past(n, position) order by position) each_day
          where amount > 0 or "isComplete" limit ${DAYS.returned}) counted) as days
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
      where (d.status = 'running' or d.id = ${including}) and ${targetsChain(Prisma.sql`v.signed_act`)}`,
    // The limit makes Postgres look up each write’s run. A plain join may scan every run instead.
    db.$queryRaw`select r.deployment_id as id, r.version, w.run_id as run, w.created_ms as "atMs", w.gas
      from (${newestWrites(chain)}) w, lateral (select deployment_id, version from run where id = w.run_id limit 1) r
      order by w.created_ms`,
  ])
  const writes = z.array(writeSchema).parse(rows)
  return { writers: z.array(writerSchema).parse(writers), writes, fromMs: writes.at(-MAX_WRITES)?.atMs ?? 0 }
}
