// Members read feeds at their own latest block, which may or may not have the previous write yet. The coordinator therefore shows them
// the signed reports that are on their way. The newer of a feed’s value and its pending write is the same for every member.

import { keccak256 } from 'viem'
import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { signersOfReport } from '../attest/check-retry'
import { fitsFamily, OTHER_FAMILY, placedReportShape } from '../attest/report-schema'
import type { Hex } from '../observe/witness'

/** The most reports that a task carries. A feed whose report is left out may be written again, which is harmless. */
export const MAX_PENDING_WRITES = 256

const pendingWriteSchema = z
  .object({ ...placedReportShape, payload: hexSchema(), signatures: z.array(hexSchema(65)).max(31) })
  .refine(fitsFamily, OTHER_FAMILY)

export const pendingWritesSchema = z.array(pendingWriteSchema).max(MAX_PENDING_WRITES)

/** A signed report to a feed or a group, which a member’s RPC node may not show yet. */
export type PendingWrite = z.output<typeof pendingWriteSchema>

interface RunContext {
  deployment: Hex
  startMs: number
  committee: { q: number; members: readonly { address: string }[] }
}

/** Whether a quorum of the run’s committee has signed a report, and the report could still be delivered when the run started. */
export function isValidPendingWrite(
  write: PendingWrite,
  { deployment, startMs, committee }: RunContext,
  recover: Parameters<typeof signersOfReport>[1],
): boolean {
  const { report, payload } = write
  if (report.deployment !== deployment || Number(report.validUntil) < startMs || keccak256(payload) !== report.payloadHash) return false
  const signers = signersOfReport(write, recover)
  return committee.members.filter(({ address }) => signers.includes(address)).length >= committee.q
}
