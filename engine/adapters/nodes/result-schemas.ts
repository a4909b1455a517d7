import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import type { MemberObservation } from '../../interfaces'
import { CALLS_PER_PAGE, keptCallSchema, MAX_KEPT_CALLS } from '../../protocol/attest/kept-call'
import { versionStatementSchema } from '../../protocol/attest/version-statement'
import type { StepTrace } from '../../protocol/evaluate/trace'
import { exchangeSchema, observationSchema } from '../../protocol/observe/observation'
import { faultSchema, untrustedText } from './protocol'
import { acceptanceSchema, attestationSchema, jsonValue, rankSchema, recalledDeploymentSchema } from './task-schemas'

const MAX_STEPS = 2_000
const MAX_LIST_LENGTH = 10_000
const durationMs = z.number().min(0).max(86_400_000)
const name = untrustedText(200)
const ports = z.record(name, jsonValue)

const stepFault = faultSchema.extend({
  sources: z
    .array(z.object({ title: name, message: faultSchema.shape.message }))
    .max(100)
    .exactOptional(),
})

const stepTrace: z.ZodType<StepTrace> = z.object({
  state: z.enum(['ok', 'skipped', 'fault']),
  inputs: ports,
  outputs: ports,
  reason: untrustedText(1_000).exactOptional(),
  notes: z.record(name, untrustedText(1_000)).exactOptional(),
  fault: stepFault.exactOptional(),
  because: stepFault.exactOptional(),
  ms: durationMs.exactOptional(),
  items: z.lazy(() => z.array(stepTrace).max(MAX_LIST_LENGTH)).exactOptional(),
})

/** The signature covers the body and the exchanges, so those are not cleaned: the coordinator rejects them if they cannot be stored. */
const observation: z.ZodType<MemberObservation> = z.object({
  ...observationSchema.shape,
  worker: hexSchema(20),
  hash: hexSchema(32),
  exchanges: z.array(exchangeSchema).max(MAX_LIST_LENGTH),
  trace: z.record(name, stepTrace).refine((steps) => Object.keys(steps).length <= MAX_STEPS, 'It has too many steps.'),
  tookMs: durationMs,
  clockMs: z.int().min(0).max(8_640_000_000_000_000).exactOptional(),
})

const callPage = z.object({
  calls: z.array(keptCallSchema).max(CALLS_PER_PAGE),
  next: rankSchema.nullable(),
  stateWriters: z.array(hexSchema(32)).max(MAX_KEPT_CALLS),
  sinceMs: z.int().min(0),
})

/** The schema of each method’s result. */
export const resultSchemas = {
  observe: observation,
  attest: z.array(attestationSchema).max(MAX_LIST_LENGTH),
  signVersion: versionStatementSchema,
  accept: acceptanceSchema,
  signHandover: hexSchema(65),
  signExtrinsic: hexSchema(65),
  recall: z.object({
    deployments: z.array(recalledDeploymentSchema).max(100),
    next: hexSchema(32).nullable(),
    callPage: callPage.exactOptional(),
    countersignature: hexSchema(65).nullable().exactOptional(),
  }),
  attestOutcome: z.array(attestationSchema).max(1),
}
