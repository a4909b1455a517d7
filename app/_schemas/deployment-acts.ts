import * as z from 'zod'
import {
  keyChangesSchema,
  releaseActSchema,
  sealCiphertextsSchema,
  signedActSchema,
  signedRecoveryRequestSchema,
  signedTransferSchema,
  transferActSchema,
} from '@/engine/core'
import { deploymentStatusSchema } from '@/engine/protocol/record/statuses'
import { evmAddress, graphInput, hex32, timeMs, workflowId } from './ids'
import { proposalSchema } from './proposals'
import { deploymentWarningSchema } from './quotes'

/** `POST deployments` and `POST deployments/{id}/versions`. The server compiles `graph` again and requires the signed bundle id. */
export const deployRequestSchema = z.object({
  graph: graphInput,
  signed: signedActSchema,
  workflowId: workflowId.optional(),
  revision: z.int().min(1).optional(),
  isThrowawayKey: z.boolean().optional().meta({ description: 'The app sets it if the owner’s key exists only in a browser’s storage.' }),
  discardState: z
    .boolean()
    .optional()
    .meta({ description: 'The owner accepts that calls may be repeated, because a changed brick can spell a stored id differently.' }),
  ciphertexts: z
    .array(sealCiphertextsSchema)
    .optional()
    .meta({ description: 'The ciphertexts of new seals, which “phat deploy --seal” makes. A seal that the version keeps needs none.' }),
})
/** `POST deployments/{id}/pause|resume|close|runs`. */
export const actRequestSchema = z.object({ signed: signedActSchema })

export const deployedSchema = z.object({
  id: hex32,
  version: z.int(),
  /** The quote’s warnings about demo data, controllers, history, the generation of contracts and old nodes. Absent if there are none. */
  warnings: z.array(deploymentWarningSchema).exactOptional(),
})
export const actedSchema = z.object({ id: hex32, status: deploymentStatusSchema })
export const ranSchema = z.object({ id: hex32, runId: hex32 })

export const releasedSchema = ranSchema.partial({ runId: true })

/** `GET deployments/{id}/release`. */
export const releasePlanSchema = z.object({
  termsNonce: z.int(),
  limits: z.array(
    z.object({
      node: z.string(),
      name: z.string(),
      held: z.object({ value: z.string(), reference: z.string(), isFirst: z.boolean().optional() }).nullable(),
    }),
  ),
  values: releaseActSchema.shape.values.meta({ description: 'The held run’s form values, which the release runs again.' }),
  startsRun: z.boolean().meta({ description: 'False if the release only applies to later runs.' }),
  durationMs: z.int().meta({ description: 'The suggested time until the release ends.' }),
})

/** A deployment that nodes keep, and that needs a transfer to run on this installation. */
const recoverableSchema = transferActSchema
  .pick({ move: true, termsAct: true, status: true })
  .strip()
  .extend({
    id: hex32,
    name: z.string(),
    signedAct: signedActSchema.meta({ description: 'The deploy or upgrade action that stays in force.' }),
    keyChanges: keyChangesSchema
      .optional()
      .meta({ description: 'The actions that set its approvers and owners. Absent if there are none.' }),
    home: z.string().meta({ description: 'The id of the installation that the nodes serve it for now.' }),
    existsHere: z.boolean().meta({ description: 'Whether this installation has an outdated copy of it, as after a restore.' }),
    lastRunMs: timeMs.nullable(),
    isStatusUnknown: z
      .boolean()
      .exactOptional()
      .meta({ description: 'Set if too few nodes can rule out that it was paused or closed. It is then offered as paused.' }),
    repeatFromMs: timeMs
      .exactOptional()
      .meta({ description: 'For a webhook: senders must repeat the messages that were accepted at or after this time.' }),
    backfillFromMs: timeMs.exactOptional().meta({ description: 'For a chain trigger: the block time from which events are backfilled.' }),
    lostSeals: z.array(z.string()).exactOptional().meta({ description: 'The sealed secrets that no node has returned.' }),
    missingOperators: z.array(z.string()).meta({ description: 'The names of its operators whose nodes did not answer.' }),
    problem: z
      .object({ code: z.string(), message: z.string(), remedy: z.string() })
      .nullable()
      .meta({ description: 'Why a transfer would be refused now.' }),
    proposal: proposalSchema
      .optional()
      .meta({ description: 'Its open transfer proposal. Once that is `approved`, send its `signed` action.' }),
  })
export type Recoverable = z.output<typeof recoverableSchema>

/** The reply of `POST recoverable-deployments`. An operator’s `problem` says why its node did not answer, and `remedy` what to do. */
export const recoveryListSchema = z.object({
  deployments: z.array(recoverableSchema),
  operators: z.array(
    z.object({ name: z.string(), address: evmAddress, problem: z.string().nullable(), remedy: z.string().exactOptional() }),
  ),
})
export type RecoveryList = z.output<typeof recoveryListSchema>

/** `POST deployments/{id}/transfer`. `recovery` is the signed request that listed the deployment. */
export const transferRequestSchema = z.object({ recovery: signedRecoveryRequestSchema, signed: signedTransferSchema })

/** `POST proposals`: the body of the action’s own request. An upgrade to another bundle needs `graph`, and a transfer needs `recovery`. */
export const proposalRequestSchema = deployRequestSchema.extend({
  graph: graphInput.optional(),
  recovery: signedRecoveryRequestSchema.optional(),
})
export const proposedSchema = proposalSchema.extend({ warnings: deployedSchema.shape.warnings })
