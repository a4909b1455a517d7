import * as z from 'zod'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { hexSchema } from '../../../bricks/kit/chains/hex'

export const integerString = z.string().regex(/^\d+$/)

/** A report’s body with its 64-bit numbers as decimal strings. */
export const evidenceReportSchema = z.strictObject({
  deployment: hexSchema(32),
  bundle: hexSchema(32),
  setVersion: integerString,
  run: hexSchema(32),
  slot: z.int().min(0),
  receiver: hexSchema(20),
  payloadHash: hexSchema(32),
  deliveryGas: z.int(),
  setHash: hexSchema(32),
  observedAt: integerString,
  validUntil: integerString,
})

/** An anchor contract, or a deployment’s account on a Substrate chain. */
export const anyAnchor = z.union([hexSchema(20), hexSchema(32)])
/** A contract, or a collection on a Substrate chain, followed by a feed’s attribute key. */
export const anyReceiver = z.union([hexSchema(20), hexSchema(4), hexSchema(36)])
const anyReportSchema = evidenceReportSchema.extend({ receiver: anyReceiver })

/** A report for a chain of either family, with the chain and anchor that its digest is bound to. Refine it with {@link fitsFamily}. */
export const placedReportShape = { chain: z.string(), anchor: anyAnchor, report: anyReportSchema }

/** Whether a report’s anchor and receiver have the lengths of its chain’s family. Otherwise it has no digest. */
export function fitsFamily({ chain, anchor, report }: { chain: string; anchor: string; report: { receiver: string } }): boolean {
  const isEvm = familyOf(chain) === 'evm'
  return [anchor, report.receiver].every((hex) => hexSchema(20).safeParse(hex).success === isEvm)
}
export const OTHER_FAMILY = 'Its anchor or receiver is of another chain family.'
