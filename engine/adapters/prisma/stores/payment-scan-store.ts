import { type Hex, zeroHash } from 'viem'
import * as z from 'zod'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

const time = z.coerce.number()

const cursorSchema = z.object({
  block: z.bigint(),
  untilMs: time,
  unsearchedFrom: z.bigint().nullable(),
  unsearchedTo: z.bigint().nullable(),
  unsearchedUntilMs: time.nullable(),
})
/** How far a chain has been searched for a job’s payments. The model `PaymentScan` explains its fields. */
export type PaymentCursor = z.output<typeof cursorSchema>

const scanSchema = cursorSchema.extend({ deploymentId: hex, chain: z.string(), safe: hex, job: hex })

const deploymentSchema = z.object({
  id: hex,
  createdMs: time,
  /** The versions that pay from a Safe, newest first. */
  versions: z.array(z.object({ n: z.int(), bundleId: z.string() })),
  /** The time after which none of its reports is valid. It is null until the deployment is closed and its runs have ended. */
  expiryMs: time.nullable(),
})
export type PayingDeployment = z.output<typeof deploymentSchema>

const namesSchema = z.array(z.object({ key: hex, id: z.string().nullable(), hasPayingRun: z.boolean() }))

/** Stores the cursors of the search for payments, and answers its questions about the record. */
export interface PaymentScanStore {
  /** Returns the deployments of any status that have, or once had, a Safe’s job. */
  payingDeployments(): Promise<PayingDeployment[]>
  paymentScans(): Promise<z.output<typeof scanSchema>[]>
  /** Replaces the cursor `previous`, or creates one. Returns false, and changes nothing, if another engine has moved it meanwhile. */
  movePaymentScan(job: PaymentJob, previous: PaymentCursor | undefined, next: PaymentCursor): Promise<boolean>
  /** Counts the ids that the record has as paid or marked as done, apart from those with the keys `except`. */
  countDoneIds(job: PaymentJob, except?: readonly Hex[]): Promise<number>
  /** Whether a paid row lacks its transfers or its transaction. */
  lacksPaymentDetails(job: PaymentJob): Promise<boolean>
  /** Returns, for those of the keys that have a row, their id and whether the run that has paid them is recorded. */
  paymentNames(job: PaymentJob, keys: readonly Hex[]): Promise<z.output<typeof namesSchema>>
  /** Returns every id that the job’s lists have chosen to pay. */
  listKnownIds(job: PaymentJob): Promise<string[]>
}

/** Joins each deployment `d` with those of its versions `v` that pay from a Safe. */
export const PAYING_VERSIONS = Prisma.sql`deployment d join deployment_version v on v.deployment_id = d.id
  and jsonb_path_exists(v.signed_act, '$.act.terms.targets.*[*] ? (@.contract == "safe")')`

/** Aggregates those versions into their deployment’s `expiryMs`. */
export const EXPIRY_MS = Prisma.sql`case when d.status = 'closed' and not exists (select from run where deployment_id = d.id and ended_ms is null)
  then greatest(d.updated_ms, (select ended_ms from run where deployment_id = d.id order by number desc limit 1))
    + max((v.signed_act #>> '{act,terms,validityMs}')::bigint) end`

const whereOf = ({ deployment, chain, safe, job }: PaymentJob) => ({ deploymentId: deployment, chain, safe, job })

/** Implements `PaymentScanStore` in Postgres. */
export const createPaymentScanStore = (db: Database): PaymentScanStore => ({
  payingDeployments: async () =>
    z.array(deploymentSchema).parse(
      await db.$queryRaw`select d.id, d.created_ms as "createdMs",
          jsonb_agg(jsonb_build_object('n', v.n, 'bundleId', v.bundle_cid) order by v.n desc) as versions,
          ${EXPIRY_MS} as "expiryMs"
        from ${PAYING_VERSIONS}
        group by d.id order by d.id`,
    ),
  paymentScans: async () => z.array(scanSchema).parse(await db.paymentScan.findMany()),
  async movePaymentScan(job, previous, next) {
    const data = cursorSchema.parse(next)
    const { count } = previous
      ? await db.paymentScan.updateMany({ where: { ...whereOf(job), ...cursorSchema.parse(previous) }, data })
      : await db.paymentScan.createMany({ data: { ...whereOf(job), ...data }, skipDuplicates: true })
    return count === 1
  },
  countDoneIds: (job, except = []) =>
    db.payment.count({ where: { ...whereOf(job), key: { notIn: [zeroHash, ...except] }, doneMs: { not: null } } }),
  async lacksPaymentDetails(job) {
    const lacking = [{ transfers: { equals: Prisma.AnyNull } }, { txHash: null }]
    return (await db.payment.count({ where: { ...whereOf(job), state: 'paid', OR: lacking } })) > 0
  },
  paymentNames: async ({ deployment, chain, safe, job }, keys) =>
    namesSchema.parse(
      await db.$queryRaw`select key, max(id) as id, bool_or(state = 'paid' and run_id is not null) as "hasPayingRun" from payment
        where deployment_id = ${deployment} and chain = ${chain} and safe = ${safe} and job = ${job} and key = any(${keys}::text[])
        group by key`,
    ),
  async listKnownIds(job) {
    const where = { deploymentId: job.deployment, job: { startsWith: jobKeyOf(job) } }
    return (await db.knownId.findMany({ where, select: { id: true } })).map(({ id }) => id)
  },
})
