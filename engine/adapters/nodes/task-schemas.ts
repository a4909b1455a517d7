import * as z from 'zod'
import type { Value } from '../../../bricks/kit'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import type { AcceptTask, ExtrinsicTask, HandoverTask, MemberTask, RecallTask } from '../../interfaces'
import type { Agreement } from '../../protocol/agree/agreement'
import { dueRowsSchema } from '../../protocol/agree/due-rows'
import { keptCallSchema } from '../../protocol/attest/kept-call'
import { sealedDrawSchema } from '../../protocol/committee/epoch-seal'
import { pendingWritesSchema } from '../../protocol/delivery/pending-writes'
import {
  deploymentIdSchema,
  foundersSchema,
  keyChangesSchema,
  MAX_SEALS,
  ownerKeySchema,
  signedActSchema,
  signedReleasesSchema,
  signedTransferSchema,
} from '../../protocol/deploy/act'
import { MAX_FAILED_MESSAGES } from '../../protocol/deploy/after-recovery'
import { signedRecoveryRequestSchema } from '../../protocol/deploy/recovery-request'
import { observationSchema, settledReadSchema } from '../../protocol/observe/observation'
import { deploymentAccountSchema, extrinsicRequestSchema } from '../../protocol/polkadot/request'
import { queuedStartSchema } from '../../protocol/schedule/queue'
import { sealCiphertextsSchema } from '../../protocol/sealing/ciphertexts'

const address = hexSchema(20)
const hash = hexSchema(32)
const count = z.int().min(0)
const members = <Item extends z.ZodType>(item: Item) => z.array(item).max(31)

/** Any value of a parsed JSON text. It is passed on as it is, because a copy would lose a key such as `__proto__` and change its hash. */
export const jsonValue = z.custom<Value>((value) => value !== undefined)

export const attestationSchema = z.object({ run: hash, worker: address, slot: z.int().min(-1), digest: hash, signature: hexSchema(65) })
export const acceptanceSchema = z.object({ operator: address, atMs: count, signature: hexSchema(65) })

const worker = z.object({
  index: z.int(),
  address,
  city: z.string(),
  region: z.string(),
  stakePha: z.number(),
  confidence: z.int(),
  operator: z.string().exactOptional(),
})

const instance = signedTransferSchema.shape.act.shape.instance
const deployment = z.object({
  id: deploymentIdSchema,
  owner: ownerKeySchema,
  nonce: count,
  founders: foundersSchema.exactOptional(),
  instance: instance.exactOptional(),
  transfer: signedTransferSchema.exactOptional(),
  keyChanges: keyChangesSchema.exactOptional(),
})

const target = z.object({
  chain: z.string(),
  /** On a Substrate chain, the anchor is an account, and the receiver is a collection, followed by a feed’s attribute key. */
  anchor: z.union([address, hash]),
  receiver: z.union([address, hexSchema(4), hexSchema(36)]),
  setVersion: count,
  feed: z.boolean(),
  group: address.exactOptional(),
  gasPerFeed: z.int().exactOptional(),
  deliveryMultiplier: z.int().exactOptional(),
})

const stateWitness = z.object({
  run: hash,
  signedAct: signedActSchema,
  kind: z.enum(['settle', 'skip', 'fail']),
  epoch: z.int(),
  randomness: hexSchema(),
  epochBlock: z.string(),
  draw: sealedDrawSchema.nullable(),
  effects: hash.nullable(),
  attestations: z.array(attestationSchema),
})

const ciphertexts = z.array(sealCiphertextsSchema).max(MAX_SEALS).exactOptional()
const timeMs = count.max(8_640_000_000_000_000)
const watermarkMs = timeMs.exactOptional()
const failedMs = z.array(timeMs).max(MAX_FAILED_MESSAGES).exactOptional()
export const rankSchema = z.tuple([count, count])

const memberTask = z.object({
  run: z.object({ id: hash, triggerKey: z.string(), input: jsonValue, dueMs: z.int(), epoch: z.int(), act: signedActSchema.nullable() }),
  deployment,
  signedAct: signedActSchema,
  newestAct: signedActSchema,
  bundleText: z.string(),
  prepared: z.object({
    committee: z.object({ n: count, f: count, q: count, epoch: z.int(), members: members(worker) }),
    randomness: hexSchema(),
    epochBlock: z.string(),
    targets: z.record(z.string(), z.array(target)),
    accounts: z.record(z.string(), deploymentAccountSchema).exactOptional(),
    stateVersion: count,
    stateOffset: z.int().exactOptional(),
    queue: queuedStartSchema.exactOptional(),
    releases: signedReleasesSchema.exactOptional(),
    pendingWrites: pendingWritesSchema.exactOptional(),
    note: z.string(),
  }),
  draw: z.null(),
  state: z.object({ version: count, values: z.record(z.string(), jsonValue), run: hash.nullable(), proof: stateWitness.nullable() }),
  secrets: z.array(z.never()),
  ciphertexts,
  watermarkMs,
  failedMs,
  eventProof: z.array(hexSchema()).exactOptional(),
  faults: z.null(),
  worker,
}) satisfies z.ZodType<MemberTask>

const agreement: z.ZodType<Agreement> = z.object({
  run: hash,
  set: members(observationSchema),
  setHash: hash,
  dueRows: dueRowsSchema.exactOptional(),
  nowMs: z.int(),
  values: z.record(z.string(), z.record(z.string(), jsonValue)),
  settled: z.record(z.string(), settledReadSchema),
  judgements: z.record(z.string(), z.array(z.object({ worker: z.string(), inlier: z.boolean(), offPercent: z.string().nullable() }))),
  left: z.array(z.object({ worker: z.string(), reason: z.string(), isExcused: z.boolean().exactOptional() })),
})

const acceptTask: z.ZodType<AcceptTask> = z.object({ deployment, signedAct: signedActSchema, bundleText: z.string(), ciphertexts, worker })

const versionTask = z.object({ deployment, signedAct: signedActSchema, challenge: hash, worker: z.object({ address }) })

const handoverTask: z.ZodType<HandoverTask> = z.object({
  deployment,
  signedAct: signedActSchema,
  chain: z.string(),
  outgoing: z.object({ version: count, addresses: members(address) }),
  acceptances: members(acceptanceSchema),
  deadlineMs: count,
  worker: z.object({ index: z.int(), address }),
})

const extrinsicTask: z.ZodType<ExtrinsicTask> = z.object({
  deployment,
  signedAct: signedActSchema,
  newestAct: signedActSchema,
  request: extrinsicRequestSchema,
  acceptances: members(acceptanceSchema),
  worker: z.object({ index: z.int(), address }),
})

const recallTask: z.ZodType<RecallTask> = z.union([
  z.object({ request: signedRecoveryRequestSchema, after: deploymentIdSchema.exactOptional(), worker: z.object({ address }) }),
  memberTask.pick({ deployment: true, signedAct: true, newestAct: true }).extend({
    bundleText: z.string().exactOptional(),
    state: memberTask.shape.state.exactOptional(),
    accounts: memberTask.shape.prepared.shape.accounts,
    ciphertexts,
    watermarkMs,
    failedMs,
    stateLostMs: timeMs.exactOptional(),
    calls: z.object({ before: rankSchema.exactOptional() }).exactOptional(),
    countersign: keptCallSchema.exactOptional(),
    carry: memberTask.shape.state.pick({ version: true, values: true }).extend({ signedAct: memberTask.shape.signedAct }).exactOptional(),
    worker: z.object({ address }),
  }),
])

/** What a node returns of a deployment. Its parts are those of the tasks that the node has served. */
export const recalledDeploymentSchema = memberTask.pick({ signedAct: true, newestAct: true, bundleText: true }).extend({
  deployment: deployment.extend({ instance }),
  ciphertexts,
  watermarkMs,
  failedMs,
  mayHaveMissedActs: z.boolean().exactOptional(),
  statusAct: signedActSchema.nullable(),
  runAct: signedActSchema.nullable(),
  lastRunMs: timeMs.nullable(),
  stateLostMs: timeMs.exactOptional(),
  accounts: z.record(z.string().max(64), deploymentAccountSchema),
  state: memberTask.shape.state.nullable(),
  proposals: z
    .array(
      memberTask.pick({ run: true, signedAct: true, bundleText: true, state: true }).extend({
        targets: memberTask.shape.prepared.shape.targets,
        queue: queuedStartSchema.exactOptional(),
        releases: signedReleasesSchema.exactOptional(),
        agreement,
      }),
    )
    .max(64),
})

const id = z.string()

/** A task as a node receives it: a method of `Nodes` with its arguments. */
export const nodeTaskSchema = z.discriminatedUnion('method', [
  z.object({ id, method: z.literal('observe'), args: z.tuple([memberTask]) }),
  z.object({ id, method: z.literal('attest'), args: z.tuple([memberTask, agreement]) }),
  z.object({ id, method: z.literal('signVersion'), args: z.tuple([versionTask]) }),
  z.object({ id, method: z.literal('accept'), args: z.tuple([acceptTask]) }),
  z.object({ id, method: z.literal('signHandover'), args: z.tuple([handoverTask]) }),
  z.object({ id, method: z.literal('signExtrinsic'), args: z.tuple([extrinsicTask]) }),
  z.object({ id, method: z.literal('recall'), args: z.tuple([recallTask]) }),
  z.object({ id, method: z.literal('attestOutcome'), args: z.tuple([memberTask, agreement]) }),
])
export type NodeTask = z.output<typeof nodeTaskSchema>
