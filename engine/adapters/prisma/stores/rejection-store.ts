import type { Hex } from 'viem'
import * as z from 'zod'
import type { ChainId } from '../../../interfaces'
import { isRejectionClass, type RejectionClass } from '../../../protocol/settle/rejections/classes'
import type { Database } from '../client'

/** Why no node accepts a transaction, and since when none has. */
export const storedRejectionSchema = z.object({
  class: z.custom<RejectionClass>(isRejectionClass).catch('unknown'),
  message: z.string(),
  remedy: z.string(),
  sinceMs: z.number(),
})
export type StoredRejection = z.output<typeof storedRejectionSchema>

interface NonceKey {
  chain: ChainId
  address: Hex
  nonce: number
}

/** Stores which of the relayer’s nonces are rejected or cancelled, so that the monitor, pages, health checks and alerts agree. */
export interface RejectionStore {
  /** Stores a rejection, or clears it. The `sinceMs` of an earlier rejection is kept. */
  setRejection(at: NonceKey, rejection: StoredRejection | null): Promise<void>
  /**
   * Marks a nonce as cancelled, unless it is already. `reason` is null if nothing was wrong with its transaction. `wasBlocking` makes its
   * deployment a blocker.
   */
  cancelNonce(at: NonceKey, atMs: number, reason: string | null, wasBlocking?: boolean): Promise<void>
  /** Returns the deployments that had a blocking transaction on a chain cancelled after `afterMs`. */
  blockers(chain: ChainId, afterMs: number): Promise<Blocker[]>
  /**
   * Returns, for each chain, the first pending nonce of its relayer that has been rejected since `before.rejectedMs`. If there is none, it
   * returns the first that was created by `before.createdMs`.
   */
  rejectedOrOldNonces(before: { rejectedMs: number; createdMs: number }): Promise<z.output<typeof pendingSchema>>
  /** Returns, for each chain, the newest nonce that was cancelled with a reason after `afterMs`. */
  cancelledNonces(afterMs: number): Promise<z.output<typeof cancelledSchema>>
}

const ownerSchema = z.object({ id: z.string(), name: z.string() }).nullable()
/** The deployment whose call has a nonce. It is null for a call of the installation, such as a withdrawal. */
export type NonceOwner = z.output<typeof ownerSchema>

const blockerSchema = z.object({
  deployment: z.string(),
  cancellations: z.int(),
  cancelledMs: z.coerce.number(),
  /** It is null if the report expired before the transaction had to give way. */
  reason: z.string().nullable(),
  /** Whether a later transaction of the deployment has been mined. */
  hasRecovered: z.boolean(),
})
/** A deployment whose transactions have blocked the relayer’s account, with the newest of their cancellations. */
export type Blocker = z.output<typeof blockerSchema>

const pendingSchema = z.array(
  z.object({
    chain: z.string(),
    nonce: z.int(),
    deployment: ownerSchema,
    rejection: storedRejectionSchema.nullable(),
    createdMs: z.coerce.number(),
  }),
)
const cancelledSchema = z.array(z.object({ chain: z.string(), deployment: ownerSchema, reason: z.string(), atMs: z.coerce.number() }))

/** Implements `RejectionStore` in Postgres. */
export const createRejectionStore = (db: Database): RejectionStore => ({
  async setRejection({ chain, address, nonce }, rejection) {
    // The result of `||` is null if its left side is.
    await db.$executeRaw`update nonce set rejection = ${rejection && JSON.stringify(rejection)}::jsonb
        || jsonb_strip_nulls(jsonb_build_object('sinceMs', rejection->'sinceMs'))
      where (chain, address, nonce) = (${chain}, ${address}, ${nonce}::int)`
  },
  async cancelNonce({ chain, address, nonce }, cancelledMs, cancelReason, wasBlocking = false) {
    await db.nonce.updateMany({ where: { chain, address, nonce, cancelledMs: null }, data: { cancelledMs, cancelReason, wasBlocking } })
  },
  async blockers(chain, afterMs) {
    const rows =
      await db.$queryRaw`select deployment_id as deployment, cancellations, cancelled_ms as "cancelledMs", cancel_reason as reason,
        exists (select from nonce n where (n.chain, n.address, n.deployment_id, n.status) = (b.chain, b.address, b.deployment_id, 'mined')
          and n.nonce > b.nonce and n.cancelled_ms is null and n.purpose <> 'expiry') as "hasRecovered"
      from (select distinct on (deployment_id) chain, address, nonce, deployment_id, cancelled_ms, cancel_reason,
          (count(*) over (partition by deployment_id))::int as cancellations
        from nonce where cancelled_ms > ${afterMs} and was_blocking and chain = ${chain} and deployment_id is not null
        order by deployment_id, cancelled_ms desc, nonce desc) b`
    return z.array(blockerSchema).parse(rows)
  },
  async rejectedOrOldNonces({ rejectedMs, createdMs }) {
    const rows = await db.$queryRaw`select distinct on (n.chain) n.chain, n.nonce, n.rejection, n.created_ms as "createdMs",
        (select jsonb_build_object('id', id, 'name', name) from deployment where id = n.deployment_id) as deployment
      from account a join nonce n on (n.chain, n.address, n.status) = (a.chain, a.address, 'open'),
        lateral (select coalesce((n.rejection->>'sinceMs')::numeric <= ${rejectedMs}, false) as is_rejected) r
      where not a.is_former and (r.is_rejected or n.created_ms <= ${createdMs}) order by n.chain, r.is_rejected desc, n.nonce`
    return pendingSchema.parse(rows)
  },
  async cancelledNonces(afterMs) {
    const rows = await db.$queryRaw`select distinct on (chain) chain, cancel_reason as reason, cancelled_ms as "atMs",
        (select jsonb_build_object('id', id, 'name', name) from deployment where id = nonce.deployment_id) as deployment
      from nonce where cancelled_ms > ${afterMs} and cancel_reason is not null order by chain, cancelled_ms desc`
    return cancelledSchema.parse(rows)
  },
})
