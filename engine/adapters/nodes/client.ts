import { setMaxListeners } from 'node:events'
import { backoffDelayMs, Fault, type FaultData } from '../../../bricks/kit'
import type { Clock, NodeAbout, Signer } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import { findUnknownPart } from '../../workflow/bundle/unknown-parts'
import { appendCheckpoint, type Checkpoints } from './checkpoint'
import { invalidReply, type PostResult, postSigned } from './post-signed'
import {
  describeIssue,
  MAX_ANSWER_BYTES,
  MAX_CLOCK_OFFSET_MS,
  MAX_HELD_TASKS,
  MAX_TASKS_PER_POLL,
  NODE_PROTOCOL,
  POLL_WAIT_MS,
  type Poll,
  type PoolLocation,
  pollReplySchema,
} from './protocol'
import { type NodeTask, nodeTaskSchema } from './task-schemas'

export type { NodeTask }

const MAX_RUNNING_TASKS = 64
/** The node accepts no more tasks while its unanswered ones have this total size, measured by the replies that they came in. */
const MAX_HELD_BYTES = 32_000_000
const INITIAL_BACKOFF_MS = 250
/** Well below the 35 s for which a restarted engine waits for its nodes. */
const MAX_BACKOFF_MS = 8_000
const MAX_ANSWER_ATTEMPTS = 8
/** The pause after a poll that returned early without a new task, so that no installation can keep the node in a busy loop. */
const IDLE_PAUSE_MS = 250
/** How long the reply to a poll may take to begin. A node whose connection went silent polls again before it counts as offline. */
const POLL_TIMEOUT_MS = { waiting: POLL_WAIT_MS + 6_000, immediate: 15_000 }

/** A node’s answer to a task. A refusal may include the newest act that the node knows, which a restored installation may have lost. */
export type NodeAnswer = { result: unknown } | { fault: FaultData; newestAct?: SignedAct }

/** The state of a node’s connection, reported after every poll. */
export interface NodeStatus {
  isConnected: boolean
  instance?: string
  /** The node’s clock minus the installation’s. */
  clockOffsetMs?: number
  /** The installation’s open pool. Null if it has none, and undefined if its reply does not say. */
  pool?: PoolLocation | null | undefined
  fault?: FaultData
}

/** Options of {@link connectNode}. */
export interface NodeConnection {
  /** The installation’s URL, with its base path. */
  at: string
  /** The id that the installation is expected to have. The node asks for the id if it has none, or if another installation answers. */
  instance?: string | undefined
  signer: Signer
  clock: Clock
  /** Describes the node to the installation with this id, which is undefined while the node asks for it. */
  about(instance: string | undefined): NodeAbout
  handle(task: NodeTask, reply: { instance: string }): Promise<NodeAnswer>
  onStatus(status: NodeStatus): void
  checkpoints?: Checkpoints
}

/**
 * Polls an installation for tasks, runs them concurrently and sends their answers. It retries every failure with exponential backoff.
 * `stop` resolves when the running tasks have ended; the installation sends unanswered ones again.
 */
export function connectNode({ at, instance: pinnedInstance, signer, clock, about, handle, onStatus, checkpoints }: NodeConnection): {
  /** Ends the open poll, so that the installation gets the node’s new description at once. */
  refresh(): void
  stop(): Promise<void>
} {
  const stopping = new AbortController()
  const { signal } = stopping
  setMaxListeners(0, signal)
  /** Task id → its share of the reply that it came in, in bytes. */
  const unansweredTasks = new Map<string, number>()
  const queue: (() => Promise<void>)[] = []
  const running = new Set<Promise<void>>()
  let instance = pinnedInstance
  let lastPollMs = 0
  let openPoll = new AbortController()
  const openAnswers = new Set<AbortController>()

  function startQueued() {
    while (running.size < MAX_RUNNING_TASKS && !signal.aborted) {
      const job = queue.shift()?.()
      if (!job) return
      running.add(job)
      void job.finally(() => {
        running.delete(job)
        startQueued()
      })
    }
  }

  async function run(task: { id: string }, from: string): Promise<string> {
    try {
      const parsed = nodeTaskSchema.safeParse(task)
      if (!parsed.success) throw invalidTask(describeIssue(parsed.error), findUnknownPart(parsed.error.issues, task))
      const answer = await handle(parsed.data, { instance: from })
      const text = encodeAnswer(task.id, answer)
      // A list of an owner’s deployments changes nothing in the journal. It is all that a guest serves, so a guest cannot move the position.
      const isJournaled = 'result' in answer && 'deployment' in parsed.data.args[0]
      const body = checkpoints && isJournaled ? appendCheckpoint(text, await checkpoints.issue()) : text
      if (Buffer.byteLength(body) > MAX_ANSWER_BYTES) throw answerTooLarge()
      return body
    } catch (error) {
      return encodeAnswer(task.id, { fault: Fault.from(error).toJSON() })
    }
  }

  /** Sends an answer. Returns the fault if the installation rejected it permanently. */
  async function send(body: string): Promise<Fault | undefined> {
    for (let attempt = 0; attempt < MAX_ANSWER_ATTEMPTS && !signal.aborted; attempt++) {
      const request = new AbortController()
      openAnswers.add(request)
      const posted = await postSigned({ at, path: 'answer', body, timeMs: Math.round(clock.nowMs()), signer, signal: request.signal })
      openAnswers.delete(request)
      if (posted.ok) return undefined
      if (!posted.fault.retry) return posted.fault
      await clock.sleep(backoffMs(attempt), { signal })
    }
    return undefined
  }

  async function serve(task: { id: string }, from: string) {
    const refusal = await send(await run(task, from))
    // If the answer was rejected, the rejection is sent as the task’s fault, so that the engine learns why it gets no result. If that fails
    // too, the pause keeps the task from being redelivered at once.
    if (refusal && (await send(encodeAnswer(task.id, { fault: refusal.toJSON() })))) await clock.sleep(MAX_BACKOFF_MS, { signal })
    unansweredTasks.delete(task.id)
  }

  async function post(wait: boolean): Promise<PostResult> {
    const heldBytes = [...unansweredTasks.values()].reduce((sum, bytes) => sum + bytes, 0)
    const limit = heldBytes > MAX_HELD_BYTES ? 0 : Math.min(MAX_TASKS_PER_POLL, MAX_HELD_TASKS - unansweredTasks.size)
    const have = [...unansweredTasks.keys()]
    const request: Poll = {
      protocol: NODE_PROTOCOL,
      instance: instance ?? null,
      have,
      limit,
      wait: wait && limit > 0,
      about: about(instance),
    }
    // Poll timestamps must strictly increase, even after the clock was set back, because the installation rejects replays.
    const nowMs = Math.round(clock.nowMs())
    lastPollMs = lastPollMs >= nowMs && lastPollMs < nowMs + MAX_CLOCK_OFFSET_MS ? lastPollMs + 1 : nowMs
    const posted = await postSigned({
      at,
      path: 'poll',
      body: JSON.stringify(request),
      timeMs: lastPollMs,
      signer,
      signal: openPoll.signal,
      headersTimeoutMs: request.wait ? POLL_TIMEOUT_MS.waiting : POLL_TIMEOUT_MS.immediate,
    })
    if (!posted.ok && posted.minTimeMs !== undefined) lastPollMs = posted.minTimeMs
    if (posted.ok && (pollReplySchema.safeParse(posted.json).data?.tasks.length ?? 0) > limit)
      return { ok: false, fault: invalidReply('The installation sent more tasks than the node requested.') }
    return posted
  }

  async function poll(wait: boolean): Promise<NodeStatus> {
    const startedMs = clock.monotonicMs()
    const posted = await post(wait)
    if (!posted.ok) {
      if (posted.fault.code === 'node_instance_mismatch') instance = undefined
      const offset = posted.nowMs === undefined ? {} : { clockOffsetMs: Math.round(clock.nowMs() - posted.nowMs) }
      return { isConnected: false, ...offset, fault: posted.fault.toJSON() }
    }
    const parsed = pollReplySchema.safeParse(posted.json)
    if (!parsed.success) throw invalidReply(`The reply to a poll is malformed at ${describeIssue(parsed.error)}.`)
    const reply = parsed.data
    if (instance === undefined) {
      instance = reply.instance
      return poll(false)
    }
    if (reply.instance !== instance) throw invalidReply(`The reply is from the installation ${reply.instance}, not from ${instance}.`)
    const clockOffsetMs = Math.round(clock.nowMs() - reply.nowMs)
    if (reply.checkpoint) await checkpoints?.compare(reply.checkpoint)
    const queued = queue.length
    for (const task of reply.tasks) {
      if (unansweredTasks.has(task.id)) continue
      unansweredTasks.set(task.id, posted.bytes / reply.tasks.length)
      queue.push(() => serve(task, reply.instance))
    }
    if (wait && queue.length === queued && clock.monotonicMs() - startedMs < IDLE_PAUSE_MS) await clock.sleep(IDLE_PAUSE_MS, { signal })
    return { isConnected: true, instance, clockOffsetMs, pool: reply.pool }
  }

  async function keepPolling() {
    let failures = 0
    // The first poll of a connection does not wait, so that the operator sees at once that it works.
    for (let isConnected = false; !signal.aborted; ) {
      openPoll = new AbortController()
      const status: NodeStatus = await poll(isConnected).catch((error) => ({ isConnected: false, fault: Fault.from(error).toJSON() }))
      if (signal.aborted) return
      if (openPoll.signal.aborted && !status.isConnected) continue
      // Answers from before a reconnection may be waiting on dead connections, so they are sent again. Duplicates are ignored.
      if (status.isConnected && !isConnected) for (const request of openAnswers) request.abort()
      isConnected = status.isConnected
      onStatus(status)
      startQueued()
      if (isConnected) failures = 0
      else await clock.sleep(backoffMs(failures++), { signal })
    }
  }

  const polling = keepPolling()
  return {
    refresh: () => openPoll.abort(),
    async stop() {
      stopping.abort()
      for (const request of [openPoll, ...openAnswers]) request.abort()
      await Promise.all([polling, ...running])
    },
  }
}

/** Exponential backoff with jitter, so that nodes do not all return at the same moment after an outage. */
const backoffMs = (failures: number): number => backoffDelayMs(failures, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS) * (1 - Math.random() / 4)

const encodeAnswer = (id: string, answer: NodeAnswer): string =>
  JSON.stringify('fault' in answer ? { id, fault: answer.fault, newestAct: answer.newestAct } : { id, result: answer.result })

const invalidTask = (issue: string, unknown: string | undefined): Fault =>
  new Fault('node_task_invalid', `The node cannot read the task, at ${issue}.${unknown ? ` Its version does not know ${unknown}.` : ''}`, {
    remedy: 'Its operator should upgrade Phat Bricks to the installation’s version.',
  })

const answerTooLarge = (): Fault =>
  new Fault('node_message_too_large', `The node’s answer is larger than ${MAX_ANSWER_BYTES / 1_000_000} MB, the limit.`, {
    remedy: 'Request less data from the workflow’s sources.',
  })
