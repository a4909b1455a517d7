import * as z from 'zod'
import { placedReportShape } from '../attest/report-schema'
import { writeResultSchema } from '../attest/write-result'
import { batchReviewSchema } from './batch-review'
import { judgementSchema as judgement } from './judgement'
import { runEndSchema } from './statuses'
import { unwrittenFeedSchema } from './unwritten-feed'

const member = z.object({
  index: z.int(),
  address: z.string(),
  city: z.string(),
  region: z.string(),
  stakePha: z.number(),
  confidence: z.int(),
  /** Present for a named operator, whose `index` is negative and whose other fields are empty. */
  operator: z.string().exactOptional(),
})

/** A delivery whose receiver reverted. `sent` is false if a simulation showed the revert, so that no transaction was paid for. */
export const failedDeliverySchema = z.object({
  slot: z.int(),
  chain: z.string(),
  receiver: z.string(),
  sent: z.boolean(),
  code: z.string(),
  message: z.string(),
  remedy: z.string(),
  revert: z.object({ kind: z.string(), reason: z.string(), data: z.string(), gasNeeded: z.int().optional() }).optional(),
})

/** A document on IPFS or Arweave: its `ipfs://` or `ar://` address, its hash, and its link if a gateway is known. */
export const storedDocumentSchema = z.object({
  uri: z.string(),
  sha256: z.string(),
  gateway: z.string().exactOptional(),
  url: z.string().exactOptional(),
})

/** Every event’s `data`, by type. */
export const eventDataSchemas = {
  'run.due': z.object({ deployment: z.string(), version: z.int(), triggerKey: z.string(), dueAtMs: z.int(), input: z.json() }),
  'committee.ready': z.object({
    epoch: z.int(),
    setVersion: z.int(),
    n: z.int(),
    f: z.int(),
    q: z.int(),
    rosterSize: z.int(),
    members: z.array(member),
    deadlineMs: z.int(),
  }),
  'observation.received': z.object({
    worker: z.string(),
    observedAtMs: z.int(),
    tookMs: z.number(),
    hash: z.string(),
    values: z.record(z.string(), z.record(z.string(), z.json())),
    /** Steps of the head that faulted, by brick. */
    faults: z.record(z.string(), z.string()).optional(),
  }),
  'observation.rejected': z.object({ worker: z.string(), reason: z.string() }),
  'agreement.reached': z.object({
    setHash: z.string(),
    nowMs: z.int(),
    members: z.array(z.string()),
    values: z.record(z.string(), z.record(z.string(), z.json())),
    judgements: z.record(z.string(), z.array(judgement)),
    settled: z.record(z.string(), z.object({ amount: z.string(), updatedAtMs: z.int() }).nullable()),
    /** The agree bricks whose value is a single worker’s. */
    unverified: z.array(z.string()).exactOptional(),
  }),
  'agreement.refused': z.object({
    code: z.string(),
    message: z.string(),
    need: z.int(),
    got: z.int(),
    judgements: z.record(z.string(), z.array(judgement)),
  }),
  'attestation.received': z.object({ worker: z.string(), slot: z.int(), digest: z.string(), signature: z.string() }),
  'settlement.signed': z.object({ slot: z.int(), chain: z.string(), receiver: z.string(), nonce: z.int(), hash: z.string() }),
  'settlement.broadcast': z.object({ slot: z.int(), hash: z.string() }),
  'settlement.included': z.object({
    slot: z.int(),
    hash: z.string(),
    block: z.int(),
    blockHash: z.string(),
    gasUsed: z.int(),
    gasPriceWei: z.string(),
    delivered: z.boolean(),
    /** The feed ignored the value, because it already held a newer value. */
    superseded: z.literal(true).optional(),
    unwritten: z.array(unwrittenFeedSchema).optional(),
  }),
  'settlement.failed': failedDeliverySchema,
  /**
   * The engine need not send the report: transaction `hash` wrote the feed before a restore, answered the request first (`isAnswered`), or
   * delivered this report (`isRelayed`). In the last case, `hash` is empty if no node could find the transaction.
   */
  'settlement.skipped': z.object({
    slot: z.int(),
    chain: z.string(),
    receiver: z.string(),
    hash: z.string(),
    isAnswered: z.literal(true).optional(),
    isRelayed: z.literal(true).optional(),
    /** The values that another transaction delivered to feeds, and their report. The engine may have no settlement that holds them. */
    feedReport: z.object({ anchor: z.string(), payload: z.string(), report: placedReportShape.report }).optional(),
    unwritten: z.array(unwrittenFeedSchema).optional(),
  }),
  'settlement.reviewed': batchReviewSchema,
  'settlement.final': z.object({ slot: z.int(), hash: z.string(), block: z.int() }),
  'settlement.reorged': z.object({ slot: z.int(), hash: z.string(), block: z.int() }),
  /** The result of a write that has steps after it. It is stored together with the effects that it makes due. */
  'write.decided': z.object({ node: z.string(), result: writeResultSchema }),
  /** `line` describes the result. `document` is what an upload to IPFS or Arweave has stored. */
  'effect.done': z.object({
    node: z.string(),
    worker: z.string().optional(),
    line: z.string().optional(),
    document: storedDocumentSchema.optional(),
  }),
  /** An attempt failed with a transient error. `nextMs` is the time of the next one. */
  'effect.retrying': z.object({
    node: z.string(),
    worker: z.string(),
    code: z.string(),
    message: z.string(),
    tries: z.int(),
    nextMs: z.int(),
  }),
  /** The owner has asked to retry an effect that was given up. */
  'effect.resent': z.object({ node: z.string() }),
  /** The effect was given up, after it failed on every member that was asked. */
  'effect.failed': z.object({
    node: z.string(),
    worker: z.string(),
    code: z.string(),
    message: z.string(),
    remedy: z.string(),
    tries: z.int(),
  }),
  /** The reports of these slots are sent again after they failed, by the owner or, with `isAutomatic`, by the engine. */
  'run.reopened': z.object({ slots: z.array(z.int()), isAutomatic: z.literal(true).optional() }),
  'run.ended': z.object({
    end: runEndSchema,
    reason: z.string(),
    code: z.string().optional(),
    remedy: z.string().optional(),
    /** Set if the run’s only failure is that it left out some of several feeds: the bricks that write those. */
    blockedFeeds: z.array(z.string()).optional(),
  }),
} as const

export type RunEventType = keyof typeof eventDataSchemas
export type RunEventData<T extends RunEventType> = z.output<(typeof eventDataSchemas)[T]>

/** One event of a run. `seq` counts from 1 without gaps; `at` is Unix ms. */
export type RunEvent = { [T in RunEventType]: { seq: number; runId: string; at: number; type: T; data: RunEventData<T> } }[RunEventType]

/** An event that has no sequence number yet. `atMs` (Unix ms) is set if it happened before it is stored. */
export type NewRunEvent = { [T in RunEventType]: { type: T; data: RunEventData<T>; atMs?: number } }[RunEventType]
