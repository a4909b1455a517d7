import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import type { Outcome } from './attestation'
import { withBigints, withDecimalStrings } from './families'
import { anyReceiver, placedReportShape } from './report-schema'

const writeShape = { slot: z.int(), node: z.string(), targetIndex: z.int(), receiver: anyReceiver, payload: hexSchema() }

/** Reads the part of an outcome that members sign, as it is stored with a run’s agreement. */
export const storedOutcomeSchema = z.object({
  kind: z.enum(['settle', 'skip', 'fail']),
  reports: z.array(
    z.object({
      ...writeShape,
      ...placedReportShape,
      report: placedReportShape.report.transform(withBigints),
      digest: hexSchema(32),
      feeds: z.array(z.object(writeShape)).exactOptional(),
    }),
  ),
  state: z.record(z.string(), z.unknown()),
  stateVersion: z.int(),
  stateHash: hexSchema(32),
  outcomeDigest: hexSchema(32),
})

/** The part of an outcome that members sign. */
export type SignedOutcome = Pick<Outcome, keyof z.output<typeof storedOutcomeSchema>>

/** Converts an outcome to the JSON that {@link storedOutcomeSchema} reads. */
export const toStoredOutcome = ({ kind, reports, state, stateVersion, stateHash, outcomeDigest }: SignedOutcome) => ({
  kind,
  reports: reports.map((one) => ({ ...one, report: withDecimalStrings(one.report) })),
  state,
  stateVersion,
  stateHash,
  outcomeDigest,
})
