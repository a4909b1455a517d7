import { type Hex, recoverPublicKey } from 'viem'
import * as z from 'zod'
import type { InstanceRecord, RecoverSigner } from '../../interfaces'
import { isServedRelease } from '../../protocol/deploy/node-release'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import type { Store } from '../prisma/store'
import { type AdmissionDeps, createAdmission } from './admission'
import { splitCheckpoint } from './checkpoint'
import { createNodeQuota, type QuotaUse } from './node-quota'
import { shareNotifications } from './notifications'
import {
  ANSWER_START,
  answerSchema,
  authorizationSchema,
  contentDigest,
  describeIssue,
  MAX_ANSWER_BYTES,
  MAX_CLOCK_OFFSET_MS,
  MAX_POLL_BYTES,
  MAX_TASK_BYTES,
  NODE_PROTOCOL,
  type NodePath,
  OLDEST_NODE_PROTOCOL,
  POLL_WAIT_MS,
  type Poll,
  pollSchema,
  requestDigest,
} from './protocol'
import { parseJson, readBounded } from './read-json'
import * as refusals from './refusals'

const MAX_BODY_BYTES: Record<NodePath, number> = { poll: MAX_POLL_BYTES, answer: MAX_ANSWER_BYTES }
/** A larger answer is stored unparsed, and only the engine checks it. */
const MAX_PARSED_ANSWER_BYTES = 64_000
const versionSchema = z.object({ protocol: z.int() })

/** A node’s request, from any HTTP server. */
export interface NodeRequest {
  headers: Pick<Headers, 'get'>
  /** Returns the body. It is not called for a request that is refused by its headers. */
  chunks(): AsyncIterable<Uint8Array>
  /** Aborts when the node disconnects or the server shuts down. */
  signal: AbortSignal
}

/** The reply to a node: JSON text, or a refusal as the fields of a problem document. */
export type NodeReply =
  | { ok: true; json: string }
  | { ok: false; problem: { status: number; code: string; detail: string; remedy: string; retry: boolean; nowMs: number } }

/** The installation’s side of the node protocol. It keeps all state in the database, so any number of processes may serve one address. */
export interface NodeEndpoint {
  /** Handles a poll or an answer. @throws {Fault} `database_down`, `not_set_up`. */
  serve(path: NodePath, request: NodeRequest): Promise<NodeReply>
  /** Ends the open polls and stops listening. */
  close(): Promise<void>
}

interface EndpointDeps extends AdmissionDeps {
  store: AdmissionDeps['store'] &
    Pick<Store, 'listen' | 'recordPoll' | 'recordRefusedPoll' | 'saveEnclaveClaim' | 'saveCheckpoint' | 'openNodeTasks' | 'answerNodeTask'>
  recover: RecoverSigner
  instance(): Promise<InstanceRecord>
}

/** A request whose signature, time and body have been verified. */
interface Verified {
  address: Hex
  publicKey: Hex
  timeMs: number
  text: string
  quota: QuotaUse
  signal: AbortSignal
}

/** Creates the endpoint that nodes poll and answer to. */
export function createNodeEndpoint(deps: EndpointDeps): NodeEndpoint {
  const { store, clock } = deps
  const admission = createAdmission(deps)
  const pool = JSON.stringify(deps.pool.location)
  const notifications = shareNotifications(deps, 'phat_node_tasks')
  const quotas = new Map<Hex, () => QuotaUse>()
  const publicKeys = new Map<Hex, Hex>()
  const savedQuotes = new Map<Hex, Hex>()
  const openPolls = new Map<Hex, AbortController>()
  let isClosed = false

  /**
   * Checks a request from the cheapest step to the most expensive: declared size, time, signature, operator, quota, and only then the body.
   */
  async function serve(path: NodePath, { headers, chunks, signal }: NodeRequest): Promise<string> {
    if (isClosed || signal.aborted) throw refusals.stopping()
    const maxBytes = MAX_BODY_BYTES[path]
    if (Number(headers.get('content-length')) > maxBytes) throw refusals.tooLarge(path, maxBytes)
    const content = headers.get('content-digest')
    const signed = authorizationSchema.safeParse(headers.get('authorization')).data
    if (!signed || !content) throw refusals.unsigned('The request is not signed by a node.')
    const [timeMs, signature] = signed
    const offsetMs = timeMs - clock.nowMs()
    if (Math.abs(offsetMs) > MAX_CLOCK_OFFSET_MS) throw refusals.clockOff(offsetMs)
    const digest = requestDigest(path, timeMs, content)
    const address = deps.recover(digest, signature)
    if (!address) throw refusals.unsigned('The request’s signature is malformed.')
    await admission.admit(address)
    const publicKey = publicKeys.get(address) ?? (await recoverCompressedKey(digest, signature))
    publicKeys.set(address, publicKey)
    const begin = quotas.get(address) ?? createNodeQuota(clock)
    quotas.set(address, begin)
    const quota = begin()
    try {
      const body = await readBounded(quota.meter(chunks()), maxBytes)
      if (!body) throw refusals.tooLarge(path, maxBytes)
      if (contentDigest(body) !== content) throw refusals.unsigned('The request’s body is not the one that the node signed.')
      return await (path === 'poll' ? poll : answer)({ address, publicKey, timeMs, text: body.toString(), quota, signal })
    } finally {
      quota.release()
    }
  }

  async function poll(verified: Verified): Promise<string> {
    const { address, publicKey, timeMs, quota } = verified
    const request = parsePoll(verified.text)
    const { id: instance } = await deps.instance()
    const reply = (tasks: readonly string[], checkpoint = 'null') =>
      `{"instance":${JSON.stringify(instance)},"nowMs":${Math.round(clock.nowMs())},"pool":${pool},"checkpoint":${checkpoint},"tasks":[${tasks.join(',')}]}`
    if (request.instance === null) return reply([])
    if (request.instance !== instance) throw refusals.otherInstance(request.instance, instance)
    const { enclave, ...about } = request.about
    if (!isServedRelease(about.program)) {
      await quota.inTurn(() => store.recordRefusedPoll({ address, about, signedMs: timeMs }))
      throw refusals.outdatedNode(about.program)
    }
    const record = { address, publicKey, about, signedMs: timeMs, atMs: clock.nowMs(), maxGapMs: OFFLINE_AFTER_MS }
    // A node with room for tasks declines to wait only in the first poll of a connection.
    const isFirst = !request.wait && request.limit > 0
    const last = await quota.inTurn(() => store.recordPoll({ ...record, isFirst }))
    if (last === null) {
      admission.forget(address)
      // A fresh decision says whether the node was banned.
      await admission.admit(address)
      throw refusals.unknownNode(address)
    }
    if (last.signedMs >= timeMs) throw refusals.replayed(last.signedMs + 1)
    if (enclave && savedQuotes.get(address) !== enclave.quote) {
      // Every poll repeats the claim, so one that exceeds the rate limit is stored by a later poll.
      if (await quota.inTurn(() => store.saveEnclaveClaim(address, enclave, clock.nowMs()))) savedQuotes.set(address, enclave.quote)
    }
    const tasks = await awaitTasks(verified, request)
    // The arguments are JSON already, and may be large.
    return reply(
      tasks.map(({ id, method, args }) => `{"id":"${id}","method":"${method}","args":${args}}`),
      last.checkpoint,
    )
  }

  async function awaitTasks({ address, quota, signal }: Verified, { have, limit, wait }: Poll) {
    // A node has one poll at a time, so an earlier one is left over from a connection that it has lost.
    openPolls.get(address)?.abort()
    const ended = new AbortController()
    const end = () => ended.abort()
    openPolls.set(address, ended)
    signal.addEventListener('abort', end)
    const endMs = clock.monotonicMs() + (wait ? POLL_WAIT_MS : 0)
    const subscription = await notifications.subscribe(address)
    try {
      while (!ended.signal.aborted && !signal.aborted && !isClosed) {
        const tasks = await quota.inTurn(() =>
          store.openNodeTasks(address, { have, limit, maxBytes: MAX_TASK_BYTES, nowMs: clock.nowMs() }),
        )
        if (tasks.length > 0 || clock.monotonicMs() >= endMs) return tasks
        await subscription.changed(ended.signal)
      }
      if (isClosed || signal.aborted) throw refusals.stopping()
      return []
    } finally {
      subscription.close()
      signal.removeEventListener('abort', end)
      if (openPolls.get(address) === ended) openPolls.delete(address)
    }
  }

  /**
   * A duplicate answer, or an answer to a deleted task or to another operator’s task, is ignored and gets the usual reply, so retries are
   * harmless.
   */
  async function answer({ address, text: body, quota }: Verified): Promise<string> {
    const { text, checkpoint } = splitCheckpoint(body)
    const [, id, kind] = ANSWER_START.exec(text.slice(0, 200)) ?? []
    if (!id) throw refusals.malformed('An answer must start with the task’s id, followed by a result or a fault.')
    const bytes = Buffer.byteLength(text)
    const isMalformed = bytes <= MAX_PARSED_ANSWER_BYTES && !answerSchema.safeParse(parseJson(text)).success
    if (isMalformed || text.includes('\0')) throw refusals.malformed('The answer is not a result or a fault in JSON.')
    const stored = { operator: address, id, text, isFault: kind === 'fault', atMs: clock.nowMs() }
    const maxBytes = await quota.inTurn(async () => {
      if (checkpoint) await store.saveCheckpoint(address, checkpoint)
      return store.answerNodeTask(stored)
    })
    if (maxBytes !== null && bytes > maxBytes) throw refusals.tooLarge('answer', maxBytes)
    return '{}'
  }

  return {
    async serve(path, request) {
      try {
        return { ok: true, json: await serve(path, request) }
      } catch (error) {
        // A node that disconnects while it sends its body does not count as a server error.
        const refusal = error instanceof refusals.Refusal ? error : request.signal.aborted && refusals.stopping()
        if (!refusal) throw error
        const { status, code, message, remedy, retry, more } = refusal
        return { ok: false, problem: { ...more, status, code, detail: message, remedy, retry, nowMs: Math.round(clock.nowMs()) } }
      }
    },
    async close() {
      isClosed = true
      for (const open of openPolls.values()) open.abort()
      await notifications.close()
    },
  }
}

/** The version is checked first, because another version’s poll need not match this schema. */
function parsePoll(text: string): Poll {
  const json = parseJson(text)
  const protocol = versionSchema.safeParse(json).data?.protocol
  if (protocol === undefined) throw refusals.malformed('The poll is not a JSON object with a protocol version.')
  if (protocol < OLDEST_NODE_PROTOCOL || protocol > NODE_PROTOCOL) throw refusals.unsupportedProtocol(protocol)
  const parsed = pollSchema.safeParse(json)
  if (parsed.success) return parsed.data
  throw refusals.malformed(`The poll is malformed at ${describeIssue(parsed.error)}.`)
}

/** Returns the compressed public key that made a valid signature. */
async function recoverCompressedKey(digest: Hex, signature: Hex): Promise<Hex> {
  const point = await recoverPublicKey({ hash: digest, signature })
  const isEven = Number.parseInt(point.slice(-1), 16) % 2 === 0
  return `0x${isEven ? '02' : '03'}${point.slice(4, 68)}`
}
