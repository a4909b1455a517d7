import * as z from 'zod'
import { runStatusSchema } from '@/engine/protocol/record/statuses'
import { movableControlSchema } from './feeds'
import { evmAddress, evmChainId, hex32, hexBytes, timeMs } from './ids'
import { nextPage, pageQuery } from './pages'
import { requestProtocolSchema } from './watches'

/** The reasons for each state of a request. */
export const REQUEST_REASONS = {
  open: ['confirming', 'awaiting_round', 'queued', 'running', 'not_running', 'no_run'],
  answered: ['by_deployment', 'by_other'],
  failed: ['error_answer', 'callback_failed', 'run_refused', 'run_skipped', 'run_failed', 'run_cancelled'],
  cancelled: ['by_consumer', 'reorg'],
  not_served: ['consumer_unlisted', 'underpaid'],
  unknown: ['chain_unavailable', 'closed_earlier'],
} as const

const { open, answered, failed, cancelled, not_served, unknown } = REQUEST_REASONS

/** One request of a consumer contract. */
const requestSchema = z.object({
  id: hex32,
  consumer: evmAddress,
  block: z.int(),
  timeMs: timeMs.nullable().meta({ description: 'The time of its block. Null if the chain did not respond.' }),
  transaction: hex32,
  state: z.enum(['open', 'answered', 'failed', 'cancelled', 'not_served', 'unknown']),
  reason: z.enum([...open, ...answered, ...failed, ...cancelled, ...not_served, ...unknown]).meta({
    description: [
      'Open: `confirming`, `awaiting_round` (of drand), `queued` and `running` are in progress.',
      '`not_running` (paused or closed) and `no_run` (usually dropped by a pause) will not be answered.',
      'Answered: `by_deployment`, or `by_other` if another transaction answered it or its run has been pruned.',
      'Failed: `error_answer` closed a Functions request with an error. After `callback_failed`, it is still pending.',
      'So it is after a `run_` reason: the run ended without an answer, or a reorg removed the answer, and it is not repeated.',
      'Cancelled: `by_consumer` (Any API), or `reorg` if its block was replaced.',
      'Not served: `consumer_unlisted` (listed only for a Functions router), or `underpaid` (below the trigger’s Min payment).',
      'Unknown: `chain_unavailable`, or `closed_earlier` if an Any API request was closed before the oldest block that was read.',
    ].join(' '),
  }),
  message: z.string().meta({ description: 'Why its run or its callback failed. Otherwise empty.' }),
  isPending: z.boolean().nullable().meta({ description: 'Whether the contract still accepts an answer. Null if that is not known.' }),
  closedBy: hex32.nullable().meta({ description: 'The transaction that answered or cancelled it, if known.' }),
  runs: z.array(z.object({ id: hex32, number: z.int(), status: runStatusSchema })).meta({ description: 'Newest first.' }),
  resend: z
    .object({ runId: hex32, untilMs: timeMs })
    .nullable()
    .meta({ description: 'The run whose undelivered answer can be sent again, and when its report expires.' }),
  round: z
    .object({
      number: z.int(),
      dueMs: timeMs,
      calldata: hexBytes.nullable().meta({
        description: 'The call that answers a pending request; anybody may send it to the contract. Null until the round has been fetched.',
      }),
    })
    .nullable()
    .meta({ description: 'The drand round of a VRF request.' }),
})
export type ConsumerRequest = z.output<typeof requestSchema>

/** The contract that receives a deployment’s requests. */
const requestContractSchema = z.object({
  protocol: requestProtocolSchema,
  chain: evmChainId,
  address: evmAddress,
  isCreatedByEngine: z.boolean().meta({ description: 'False if the trigger names an existing router or operator.' }),
  exists: z.boolean().nullable().meta({ description: 'Null if the chain did not respond.' }),
  forwarder: evmAddress,
  acceptsForwarder: z.boolean().nullable().meta({ description: 'Whether it accepts answers from the forwarder. Null if not known.' }),
  /** Who may answer through a router and move it. Null for the other protocols, or if it could not be read. */
  control: movableControlSchema.nullable(),
  consumers: z.array(evmAddress),
  hasSampleConsumer: z.boolean().meta({ description: 'Whether the local chain’s sample consumer is listed.' }),
  beacon: z.object({ name: z.string(), isSimulated: z.boolean() }).nullable(),
})
export type RequestContract = z.output<typeof requestContractSchema>

/** `GET deployments/{id}/requests`. */
export const requestListQuery = z.object({ limit: z.coerce.number().int().min(1).max(50).default(20), before: pageQuery.before })
export const requestListSchema = z.object({
  contract: requestContractSchema.nullable().meta({ description: 'Null if the deployment’s trigger does not take requests.' }),
  requests: z.array(requestSchema),
  cursor: nextPage,
  scanned: z
    .object({ fromBlock: z.int(), toBlock: z.int() })
    .nullable()
    .meta({ description: 'The blocks whose logs were read. Outside them, only requests with a run or in the queue are listed.' }),
  problem: z
    .object({ code: z.string(), message: z.string() })
    .nullable()
    .meta({ description: 'Why the chain’s logs could not be read, or only in part.' }),
})
export type RequestList = z.output<typeof requestListSchema>
