import * as z from 'zod'
import { hexSchema } from '@/bricks/kit/chains/hex'
import { failedDeliverySchema, ownerKeySchema, type RunEvent, unwrittenFeedSchema } from '@/engine/core'
import { effectStatusSchema, runStatusSchema, settlementStatusSchema } from '@/engine/protocol/record/statuses'
import { chainId, contentId, evmAddress, hex32, hexBytes, timeMs } from './ids'
import { pageQuery } from './pages'
import { yourRole } from './roles'
import { runSourceSchema } from './run-sources'
import { runSightingSchema } from './watches'

export const runParams = z.object({ id: hex32 })
export const runEffectParams = runParams.extend({ step: z.string().regex(/^[\w-]{1,64}$/, 'Use the id of a brick.') })

/** A run as lists show it. `reason` says in words why it settled or not. */
export const runSummarySchema = z.object({
  id: hex32,
  /** Counts the deployment’s runs from 1. */
  number: z.int(),
  deploymentId: hex32,
  deploymentName: z.string(),
  version: z.int(),
  status: runStatusSchema,
  reason: z.string(),
  titledReason: z.string().optional().meta({ description: 'Present if `reason` names bricks by their ids: the same with their titles.' }),
  result: z.string().optional().meta({ description: 'What the run did or did not do, in one line for people. Its wording may change.' }),
  allowances: z
    .array(
      z.object({
        left: z.string(),
        limit: z.string(),
        unit: z.string().meta({ description: 'The words that follow an amount, such as “USDC”.' }),
        refillsAtMs: timeMs.optional().meta({ description: 'Absent if the allowance never refills.' }),
      }),
    )
    .optional()
    .meta({ description: 'What was left of the Safe’s allowances, in whole units, after the run’s payments. Absent if they have no ids.' }),
  /** The agreed number as a decimal, for lists and charts; absent when the run agreed on none. */
  amount: z.string().optional(),
  agreedValues: z.int().optional().meta({ description: 'Present if `amount` is one of several agreed numbers: how many there are.' }),
  /** Absent unless a chain triggered the run, and once its details are pruned. */
  sighting: runSightingSchema.optional(),
  dueMs: timeMs,
  createdMs: timeMs,
  endedMs: timeMs.nullable(),
  retryingSinceMs: timeMs.optional().meta({ description: 'Present while the run only waits for the retry of a message or upload.' }),
  queued: z.literal(true).optional().meta({
    description: 'Present while the run is `due` and waits for earlier runs of its deployment, or waits for the retry of its pruned event.',
  }),
  retryOf: z.object({ id: hex32, number: z.int().nullable(), slot: z.int() }).optional().meta({
    description: 'Present if the run signs the call in this slot of an earlier run again. `number` is null once that run is deleted.',
  }),
  offChain: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if the run settled without a transaction: it only sent messages or uploads.' }),
  messageOnly: z
    .literal(true)
    .optional()
    .meta({ description: 'Present if all of the run’s deliveries are messages to another chain. Their arrival is not checked.' }),
  nothingToWrite: z
    .literal(true)
    .optional()
    .meta({ description: 'In lists: present if the run was skipped only because it had nothing to write or send.' }),
  usesDemoData: z.literal(true).optional().meta({ description: 'Present if the version that ran reads generated data from any source.' }),
  lastSeq: z.int(),
})
export type RunSummary = z.output<typeof runSummarySchema>

/** `GET runs`: newest first; `before` is the `cursor` of the page before. */
export const runListQuery = z.object({
  deployment: hex32.optional(),
  status: runStatusSchema.optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  before: pageQuery.before,
})
export const runListSchema = z.object({ runs: z.array(runSummarySchema), cursor: z.string().nullable() })

/** A run’s event as the API sends it; `data` follows the engine’s schema for its type. */
export const runEventSchema = z.custom<RunEvent>(
  (value) => typeof value === 'object' && value !== null && 'seq' in value && 'type' in value,
)

/** An address, or on a Substrate chain the 4-byte id of a collection, followed for a feed by its 32-byte attribute key. */
const receiver = z.union([evmAddress, hexSchema(4), hexSchema(36)])

/** A report as JSON: 64-bit numbers are decimal strings. */
export const reportJsonSchema = z.object({
  deployment: hex32,
  bundle: hex32,
  setVersion: z.string(),
  run: hex32,
  slot: z.int(),
  receiver,
  payloadHash: hex32,
  deliveryGas: z.int(),
  setHash: hex32,
  observedAt: z.string(),
  validUntil: z.string(),
})
export type ReportJson = z.output<typeof reportJsonSchema>

const groupFeedSchema = z.object({
  node: z.string(),
  address: evmAddress,
  description: z.string(),
  decimals: z.int(),
  amount: z.string(),
  outcome: z.enum(['pending', 'written', 'ignored', 'rejected', 'undelivered']).meta({
    description: '`ignored`: the feed had a newer value. `rejected`: see `failure`. `undelivered`: the report reverted or expired.',
  }),
  failure: unwrittenFeedSchema.shape.failure,
})
export type GroupFeed = z.output<typeof groupFeedSchema>

const settlement = z.object({
  slot: z.int(),
  chain: chainId,
  /** The anchor contract, or on a Substrate chain the deployment’s 32-byte account. */
  anchor: z.union([evmAddress, hex32]),
  receiver,
  payload: hexBytes,
  answer: z
    .array(z.object({ name: z.string(), type: z.string(), value: z.string() }))
    .optional()
    .meta({ description: 'Present for a Functions or Any API answer: its response values or its error, decoded from `payload`.' }),
  calls: z.array(z.string()).optional().meta({ description: 'Present for Safe calls: a sentence for each call in `payload`, in order.' }),
  feeds: z.array(groupFeedSchema).optional().meta({ description: 'Present if the receiver is a feed group: the values in `payload`.' }),
  report: reportJsonSchema,
  status: settlementStatusSchema,
  txHash: hex32.nullable(),
  blockNumber: z.int().nullable(),
  blockHash: hex32.nullable(),
  gasUsed: z.int().nullable(),
  /** On a Substrate chain, `gasUsed` is 1 and this is the fee in planck. */
  gasPriceWei: z.string().nullable(),
  delivered: z.boolean().nullable(),
  /** The feed ignored the value, because it already held a newer value. */
  superseded: z.boolean(),
  validUntilMs: timeMs,
})
export type RunSettlement = z.output<typeof settlement>

const paymentSchema = z.object({
  id: z.string().optional(),
  recipient: z.string().optional(),
  amount: z.string().optional().meta({ description: 'In whole units. Absent, like `recipient`, for a row that was held back.' }),
  token: z.string().optional().meta({ description: 'The token’s contract. Absent for a payment in the chain’s coin.' }),
  symbol: z.string().optional().meta({ description: 'What the token calls itself. Only `token` identifies it.' }),
  coin: z.string().meta({ description: 'The symbol of the chain’s coin.' }),
  state: z.enum(['done', 'pending', 'failed', 'skipped']).meta({ description: '`skipped`: its id was already paid or marked as done.' }),
  note: z.string().optional().meta({ description: 'Why a row was held back.' }),
})
export type RunPayment = z.output<typeof paymentSchema>

/** `POST runs/{id}/cancel|resend`: the run’s current status. */
export const controlledRunSchema = z.object({ id: hex32, status: runStatusSchema })

/** The query of `GET runs/{id}`. */
export const runQuery = z.object({
  traces: z.enum(['true', 'false']).default('true').meta({
    description: 'With `false`, the `trace` of every observation is null. Traces hold whole source replies, several times for each worker.',
  }),
})

/** `GET runs/{id}`: what the run page shows and checks. The rows come unchanged from the workers, so that the reader can verify them. */
export const runSchema = runSummarySchema.extend({
  /** The owner, who may cancel the run and resend its reports. */
  owner: ownerKeySchema,
  role: yourRole,
  withheld: z
    .literal(true)
    .optional()
    .meta({ description: 'The run uses a secret, so you get only its outcome and what it sent to chains.' }),
  /** Signed reports that were not delivered when the run ended and can be sent again, and until when. */
  missing: z.object({ slots: z.array(z.int()), untilMs: timeMs }).nullable(),
  sources: z
    .array(runSourceSchema)
    .optional()
    .meta({ description: 'What each source gave. With `largeEvidence`, only if there are confirmed or redundant ones.' }),
  failedStep: z.string().optional().meta({ description: 'The id of the brick at which the run went wrong, if that is known.' }),
  triggerKey: z.string(),
  input: z.json(),
  epoch: z.int(),
  deadlineMs: timeMs.nullable(),
  /** A pinned run’s details are never pruned. */
  pinned: z.boolean(),
  /**
   * When the run’s details were pruned; null if they were not. Pruning removes `input`, observations, attestations and events, except the
   * outcomes of transactions and effects. `agreement` keeps its values.
   */
  clearedMs: timeMs.nullable(),
  largeEvidence: z.boolean().meta({ description: 'Whether its workers recorded more than 2 MB of requests and replies together.' }),
  bundleId: contentId,
  bundle: z.string(),
  /** The owner’s signed act of this version. */
  signed: z.json(),
  /** The graph that this version’s bundle came from. */
  graph: z.json(),
  brickNames: z.record(z.string(), z.string()).optional().meta({ description: 'The names of the bricks that have one, by their ids.' }),
  events: z.array(runEventSchema),
  observations: z.array(
    z.object({
      worker: evmAddress,
      body: z.json(),
      signature: hexBytes,
      hash: hex32,
      receivedMs: timeMs,
      /** Each brick’s inputs and outputs at this worker; null with `traces=false`. */
      trace: z.json(),
    }),
  ),
  agreement: z.json().nullable(),
  attestations: z.array(z.object({ worker: evmAddress, slot: z.int(), digest: hex32, signature: hexBytes })),
  settlements: z.array(settlement),
  payments: z.array(paymentSchema).optional().meta({ description: 'Present if the run has payments from a Safe.' }),
  /** Deliveries whose receiver reverted, with the decoded reason. A delivery that was never sent has no entry in `settlements`. */
  failedDeliveries: z.array(failedDeliverySchema),
  /** The effect steps that are due, with their results so far. `failed`: given up. `tries`: the failed attempts. */
  effects: z.array(
    z.object({
      step: z.string(),
      write: z.string().optional().meta({
        description:
          'The write that the step follows, so that no committee has signed it. If it equals `step`, the entry is that write’s result.',
      }),
      status: effectStatusSchema,
      tries: z.int(),
      worker: evmAddress.nullable(),
      detail: z.string(),
      remedy: z.string(),
      nextAttemptMs: timeMs.nullable(),
      updatedMs: timeMs,
    }),
  ),
})
export type Run = z.output<typeof runSchema>
