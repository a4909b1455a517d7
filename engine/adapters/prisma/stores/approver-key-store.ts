import { randomBytes } from 'node:crypto'
import type { Hex } from 'viem'
import type { ApproverKey } from '../../../../prisma/client/client'
import { type Approval, type SignedAct, signedActSchema } from '../../../protocol/deploy/act'
import type { Database } from '../client'
import { toHex } from '../rows'

/** A key that somebody has named as an approver. */
export interface ApproverKeyRecord {
  key: Hex
  /** The id in the key’s confirmation link, which is `/approve/ID`. */
  linkId: string
  /** Whether the key has signed its confirmation or an approval. */
  isConfirmed: boolean
}

/** Stores which approvers’ keys are known to be able to sign. */
export interface ApproverKeyStore {
  /** Returns the records of keys in the given order, and creates the missing ones. */
  ensureApproverKeys(keys: readonly Hex[]): Promise<ApproverKeyRecord[]>
  findApproverKey(linkId: string): Promise<ApproverKeyRecord | null>
  /** Stores a verified signature of a key. */
  saveApproverSignature(signed: Approval): Promise<void>
  /** Returns some of the stored acts that list an approval by a key. An act may list invalid approvals beyond its threshold. */
  findActsApprovedBy(key: Hex): Promise<SignedAct[]>
}

const toRecord = ({ key, linkId, signature }: ApproverKey): ApproverKeyRecord => ({
  key: toHex(key),
  linkId,
  isConfirmed: signature !== null,
})

/** Implements `ApproverKeyStore` in Postgres. */
export function createApproverKeyStore(db: Database): ApproverKeyStore {
  // The keys are sorted, so that concurrent inserts cannot deadlock.
  const insert = (keys: readonly Hex[]) =>
    db.approverKey.createMany({
      data: [...keys].sort().map((key) => ({ key, linkId: `key-${randomBytes(16).toString('hex')}` })),
      skipDuplicates: true,
    })
  return {
    async ensureApproverKeys(keys) {
      await insert(keys)
      const rows = await db.approverKey.findMany({ where: { key: { in: [...keys] } } })
      return keys.flatMap((key) => rows.filter((row) => row.key === key).map(toRecord))
    },
    async findApproverKey(linkId) {
      const row = await db.approverKey.findUnique({ where: { linkId } })
      return row && toRecord(row)
    },
    async saveApproverSignature({ key, signature }) {
      await insert([key])
      await db.approverKey.updateMany({ where: { key }, data: { signature } })
    },
    async findActsApprovedBy(key) {
      const listed = JSON.stringify([{ key }])
      // A recovered deployment has its earlier approvals only in its version and key changes.
      const rows = await db.$queryRaw<{ signed: unknown }[]>`
        select signed || jsonb_build_object('approvals', approvals) as signed from proposal where approvals @> ${listed}::text::jsonb
        union all
        select jsonb_build_object('act', act, 'signature', signature, 'approvals', approvals) from owner_act
        where approvals @> ${listed}::text::jsonb
        union all
        select signed_act from deployment_version where signed_act -> 'approvals' @> ${listed}::text::jsonb
        union all
        select change from deployment, jsonb_path_query(key_changes, '$[*]') change where change -> 'approvals' @> ${listed}::text::jsonb
        limit 10`
      return rows.map(({ signed }) => signedActSchema.parse(signed))
    },
  }
}
