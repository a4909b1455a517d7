import type { Hex } from 'viem'
import * as z from 'zod'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { paymentSchema } from '../../../protocol/payments/payment'
import { SHORT_OF_FUNDS } from '../../../protocol/settle/safe-batch/short-of-funds'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

const ofVersion = { deployment: hex, version: z.int() }

const rowSchema = paymentSchema
  .pick({ key: true, variant: true, state: true, cause: true, transfers: true, isPolled: true, dismissedMs: true })
  .extend({
    ...ofVersion,
    job: hex,
    itemRunId: hex.nullable(),
    itemSlot: z.int().nullable(),
    itemKey: z.string().nullable(),
    /** Whether the run that has chosen it is unfinished, and has either delivered a report or had none fail. */
    isRunPaying: z.boolean(),
  })

const unpaidSchema = z.object({
  rows: z.array(rowSchema),
  /** The open items of failed reports on that chain that no payment points to. */
  bareReports: z.array(z.object({ key: z.string().nullable(), cause: z.string().nullable() })),
  /** The unfinished runs that have reports, if their version writes to the Safe module. */
  runs: z.array(z.object({ ...ofVersion, id: hex })),
  /** The time of the newest block in which a payment from the Safe is recorded. */
  lastDoneMs: z.number().nullable(),
})
export type UnpaidOfSafe = z.output<typeof unpaidSchema>

const safesSchema = z.array(z.object({ deployment: hex, chain: z.string(), safe: hex }))

/** Reads what Safes still have to pay. */
export interface FundingStore {
  /** Returns the Safes in which these deployments have open items that wait for funds. */
  awaitedSafes(deployments: readonly Hex[]): Promise<z.output<typeof safesSchema>>
  /**
   * Returns what a deployment and its owner’s other open deployments have not paid from a Safe, as of one moment. Other owners are left
   * out, because anybody can deploy a workflow that names the Safe.
   */
  unpaidOfSafe(deployment: Hex, at: { chain: string; safe: Hex }): Promise<UnpaidOfSafe>
}

const IS_RUN_PAYING = Prisma.sql`exists (select from run r where r.id = p.run_id and r.ended_ms is null and (
  exists (select from settlement s where s.run_id = r.id and s.delivered)
  or not exists (select from event e where e.run_id = r.id and e.type = 'settlement.failed')))`

/** Implements `FundingStore` in Postgres. */
export const createFundingStore = (db: Database): FundingStore => ({
  awaitedSafes: async (deployments) =>
    safesSchema.parse(
      await db.$queryRaw`select distinct deployment_id as deployment, chain, safe from payment
        where deployment_id = any(${deployments}::text[]) and state in ('due', 'held') and cause = ${SHORT_OF_FUNDS}
          and item_run_id is not null order by 1, 2, 3`,
    ),

  async unpaidOfSafe(deployment, { chain, safe }) {
    const found = await db.$queryRaw`with own as (
        select id, version from deployment
        where owner_key = (select owner_key from deployment where id = ${deployment}) and (status <> 'closed' or id = ${deployment}))
      select
        (select coalesce(jsonb_agg(one), '[]') from (
          select own.id as deployment, own.version, p.job, p.key, p.variant, p.state, p.cause, p.transfers, p.is_polled as "isPolled",
              p.dismissed_ms as "dismissedMs", p.item_run_id as "itemRunId", p.item_slot as "itemSlot", o.key as "itemKey",
              p.state = 'due' and ${IS_RUN_PAYING} as "isRunPaying"
            from own join payment p on p.deployment_id = own.id left join open_item o on o.run_id = p.item_run_id and o.slot = p.item_slot
            where p.chain = ${chain} and p.safe = ${safe} and p.state in ('due', 'held')) one) as rows,
        (select coalesce(jsonb_agg(one), '[]') from (
          select o.key, o.cause from own join open_item o on o.deployment_id = own.id
            where o.closed_ms is null and o.chain = ${chain} and o.receiver = ${SAFE_CALLS_ADDRESS}
              and not exists (select from payment where item_run_id = o.run_id and item_slot = o.slot)) one) as "bareReports",
        (select coalesce(jsonb_agg(one), '[]') from (
          select r.id, own.id as deployment, r.version from own join run r on r.deployment_id = own.id and r.status = 'settling'
            join deployment_version v on v.deployment_id = own.id and v.n = r.version
            where jsonb_path_exists(v.signed_act, '$.act.terms.targets.*[*] ? (@.contract == "safe")')) one) as runs,
        (select max((select max(done_ms) from payment where deployment_id = own.id and chain = ${chain} and safe = ${safe}))::float8
          from own) as "lastDoneMs"`
    return z.tuple([unpaidSchema]).parse(found)[0]
  },
})
