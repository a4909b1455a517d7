/** The protocol between an installation and its operators’ nodes: its limits, how requests are signed, and the schemas of its messages. */

import { createHash } from 'node:crypto'
import type { Address, Hex } from 'viem'
import * as z from 'zod'
import { chainFinalitySchema } from '../../../bricks/kit/chains/chain-finality'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import type { NodeAbout } from '../../interfaces'
import { ownerKeySchema, signedActSchema } from '../../protocol/deploy/act'
import { enclaveClaimSchema } from '../../protocol/enclave/claim'
import { hashOf } from '../../protocol/observe/witness'
import { checkpointSchema } from './checkpoint'

/**
 * The protocol version that this program’s node uses. An installation also supports the previous version, so it is upgraded before its
 * nodes.
 */
export const NODE_PROTOCOL = 1
export const OLDEST_NODE_PROTOCOL = Math.max(1, NODE_PROTOCOL - 1)

/** How long a poll waits for a task. It is below the idle timeout of common proxies. */
export const POLL_WAIT_MS = 25_000
/** How far the time of a request may be from the installation’s clock. */
export const MAX_CLOCK_OFFSET_MS = 60_000

export const MAX_POLL_BYTES = 256_000
/** The limit for any answer. Each task has a lower one that follows from its bundle. */
export const MAX_ANSWER_BYTES = 24_000_000
/** The limit for one task’s arguments, and for those of all tasks in one reply. */
export const MAX_TASK_BYTES = 16_000_000
export const MAX_TASKS_PER_POLL = 32
/** The number of tasks that a node may have received and not yet answered. */
export const MAX_HELD_TASKS = 512
/** The limits for each list of hosts that a node reports. */
export const MAX_REPORTED_HOSTS = 100
export const MAX_HOST_LENGTH = 260

/** The two requests of a node, below `/api/v1/nodes/`. */
export type NodePath = 'poll' | 'answer'

/** Returns a body’s `content-digest` header (RFC 9530). The signature covers it, so a sender is known before its body is read. */
export const contentDigest = (body: string | Uint8Array): string => `sha-256=:${createHash('sha256').update(body).digest('base64')}:`

/** The digest that a node signs for a request. The path is relative, so that a base path or a proxy does not change it. */
export const requestDigest = (path: NodePath, timeMs: number, content: string): Hex => hashOf('phat.node/1', { path, timeMs, content })

/** Returns the headers of a signed request. */
export function signRequest(path: NodePath, body: string, timeMs: number, sign: (digest: Hex) => Hex): Record<string, string> {
  const content = contentDigest(body)
  return {
    'content-type': 'application/json',
    'content-digest': content,
    authorization: `PhatNode ${timeMs}.${sign(requestDigest(path, timeMs, content))}`,
  }
}

/** Replaces what cannot be stored or could disguise a text: control characters, bidirectional controls and lone surrogates. */
export function cleanText(text: string, maxLength: number): string {
  const short = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text
  return short.replace(/[\t\n\r\p{Zl}\p{Zp}]+/gu, ' ').replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, '\ufffd')
}

/** A schema that cleans and truncates untrusted text from the peer (a node or an installation). */
export const untrustedText = (maxLength: number) => z.string().transform((text) => cleanText(text, maxLength))

/** A fault from the peer. Its `fixes` are dropped, because a click on one would change a workflow. */
export const faultSchema = z.object({
  code: z.string().regex(/^[a-z][a-z0-9_]{0,63}$/),
  message: untrustedText(1_000),
  remedy: untrustedText(500),
  retry: z.boolean(),
})

const printable = (maxLength: number) => z.string().regex(new RegExp(`^[ -~]{1,${maxLength}}$`))

const hostsSchema = z.array(printable(MAX_HOST_LENGTH)).max(MAX_REPORTED_HOSTS)

const aboutSchema: z.ZodType<NodeAbout> = z.object({
  program: printable(80),
  runtime: z.object({ node: printable(80), tzdata: printable(80) }).exactOptional(),
  bricks: z
    .record(printable(80), z.array(z.int().min(1)).max(100))
    .refine((bricks) => Object.keys(bricks).length <= 2_000, 'List at most 2,000 bricks.'),
  chains: z.array(printable(80)).max(200),
  secrets: z.array(z.object({ owner: ownerKeySchema, name: printable(100), hosts: hostsSchema })).max(1_000),
  owners: z.union([z.literal('any'), z.array(ownerKeySchema).max(1_000)]),
  finality: z
    .record(printable(80), chainFinalitySchema)
    .refine((chains) => Object.keys(chains).length <= 200, 'List at most 200 chains.')
    .exactOptional(),
  families: z.array(printable(40)).max(20).exactOptional(),
  features: z.array(printable(40)).max(100).exactOptional(),
  refusedCalls: z.array(printable(130)).max(1_000).exactOptional(),
  requestsPerDay: z.int().min(0).exactOptional(),
  totalRequestsPerDay: z.int().min(0).exactOptional(),
  allowedHosts: hostsSchema.exactOptional(),
  refusedHosts: hostsSchema.exactOptional(),
  enclave: enclaveClaimSchema.exactOptional(),
  sealingKey: z.object({ publicKey: hexSchema(65), signature: hexSchema(65) }).exactOptional(),
})

/** A task’s id is the hash of its content and a random suffix, which changes whenever the task is opened again. */
const TASK_ID = '[0-9a-f]{40}\\.[0-9a-f]{8}'
const taskIdSchema = z.string().regex(new RegExp(`^${TASK_ID}$`))
const instanceSchema = printable(80)

export const pollSchema = z.object({
  protocol: z.int(),
  /**
   * The id of the installation that the poll is meant for, so that another installation cannot relay it. A poll with null only asks for
   * that id.
   */
  instance: instanceSchema.nullable(),
  /** The tasks that the node is working on. It is sent every other open task, so none is lost when it crashes. */
  have: z.array(taskIdSchema).max(MAX_HELD_TASKS),
  /** How many more tasks the node takes. */
  limit: z.int().min(0).max(MAX_TASKS_PER_POLL),
  /** Whether the reply may wait for a task. */
  wait: z.boolean(),
  about: aboutSchema,
})
export type Poll = z.output<typeof pollSchema>

export const poolSchema = z.object({
  chain: z.string().regex(/^eip155:[1-9]\d{0,14}$/),
  address: z
    .string()
    .regex(/^0x[0-9a-fA-F]{40}$/)
    .transform((text): Address => `0x${text.slice(2).toLowerCase()}`),
})

/** Where a pool is. Its bond is always read from the chain, and never taken from the installation. */
export type PoolLocation = z.output<typeof poolSchema>

/** The reply to a poll. Each task is parsed by itself, so that a malformed one does not hold back the others. */
export const pollReplySchema = z.object({
  instance: instanceSchema,
  nowMs: z.int(),
  /** The installation’s open pool, or null if it has none. */
  pool: poolSchema.nullish().catch(undefined),
  /** The node’s highest checkpoint. */
  checkpoint: checkpointSchema.nullish(),
  tasks: z.array(z.looseObject({ id: taskIdSchema })).max(MAX_TASKS_PER_POLL),
})

/** An answer. The engine parses `result` with the schema of the task’s method. */
export const answerSchema = z.union([
  z.strictObject({ id: taskIdSchema, fault: faultSchema, newestAct: signedActSchema.optional() }),
  z.strictObject({ id: taskIdSchema, result: z.unknown().refine((result) => result !== undefined) }),
])

/** An answer starts with its id and its kind, so that the web process can store a large one without parsing it. */
export const ANSWER_START = new RegExp(`^\\{\\s*"id"\\s*:\\s*"(${TASK_ID})"\\s*,\\s*"(result|fault)"\\s*:`)

/** The fields of a problem document that a node reads. `minTimeMs` comes with `node_request_replayed`, and `nowMs` with every refusal. */
export const refusalSchema = faultSchema
  .omit({ message: true })
  .extend({ detail: faultSchema.shape.message, nowMs: z.int().optional(), minTimeMs: z.int().optional() })

/** The parts of the `authorization` header. */
export const authorizationSchema = z
  .string()
  .transform((header) => /^PhatNode (\d{1,15})\.(\S+)$/.exec(header)?.slice(1))
  .pipe(z.tuple([z.string().transform(Number), hexSchema(65)]))

/** Describes the first issue of a failed parse. The text may quote keys that the peer sent, so it is cleaned. */
export function describeIssue({ issues: [issue] }: z.ZodError): string {
  return cleanText(`${issue?.path.join('.') || 'its top level'}: ${issue?.message}`, 300)
}
