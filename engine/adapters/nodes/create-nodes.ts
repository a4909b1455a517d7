import { createHash, randomBytes } from 'node:crypto'
import type { Hex } from 'viem'
import type * as z from 'zod'
import { canonicalJson, Fault } from '../../../bricks/kit'
import { DAY_MS } from '../../../bricks/kit/time/day'
import type { Clock, MemberTask, Nodes, RecoverSigner } from '../../interfaces'
import { OFFLINE_AFTER_MS, UPTIME_DAYS } from '../../protocol/health/operator-uptime'
import { bundleSchema } from '../../workflow/bundle/bundle'
import type { NodeTaskState, Store } from '../prisma/store'
import { MAX_ANSWER_BYTES, MAX_TASK_BYTES } from './protocol'
import { invalidAnswer, readAnswer } from './read-answer'
import { isTooDeep, MAX_TASK_DEPTH } from './read-json'
import { resultSchemas } from './result-schemas'
import { watchAnswers } from './watch-answers'

/** The time that a node gets in addition to the bundle’s time limit. It is also the whole time for a task that makes no HTTP requests. */
export const ANSWER_SLACK_MS = 15_000
/** Before it signs an extrinsic, a node reads the chain’s state, and after a runtime upgrade also its metadata. */
const EXTRINSIC_TIMEOUT_MS = 45_000
/** How long an observation or attestation is kept, so that an engine that takes over its run can reuse it. */
const REUSE_MS = 120_000
const PRUNE_INTERVAL_MS = 60_000
export const BASE_ANSWER_BYTES = 2_000_000
/** An observation holds each response as an exchange, and again in the traces of the steps that it passes through. */
export const ANSWER_BYTES_PER_RESPONSE_BYTE = 8

/** The dependencies of {@link createNodes}. */
export interface NodesDeps {
  store: Pick<Store, 'openNodeTask' | 'nodeTaskStates' | 'pruneNodeRecords' | 'listen' | 'raiseNonce'>
  clock: Clock
  recover: RecoverSigner
  log(message: string): void
}

interface Request {
  method: keyof Nodes
  args: [Partial<Pick<MemberTask, 'deployment' | 'signedAct'>> & { worker: { address: Hex } }, ...unknown[]]
  timeoutMs: number
  maxAnswerBytes: number
}

/** Implements `Nodes` over the database. Each task is a row; any web process can send it to the node and store the node’s answer in it. */
export function createNodes(deps: NodesDeps): Nodes & { stop(): Promise<void> } {
  const { store, clock } = deps
  const answers = watchAnswers(deps)
  const pending = new Map<string, Promise<NonNullable<NodeTaskState['answer']>>>()
  let prunedMs = Number.NEGATIVE_INFINITY

  function prune() {
    if (clock.monotonicMs() - prunedMs < PRUNE_INTERVAL_MS) return
    prunedMs = clock.monotonicMs()
    const nowMs = clock.nowMs()
    store
      .pruneNodeRecords(nowMs - REUSE_MS, Math.floor(nowMs / DAY_MS) - UPTIME_DAYS)
      .catch((error) => deps.log(`Could not prune the tasks of nodes: ${Fault.from(error).message}`))
  }

  async function awaitAnswer(id: string, args: string, { method, args: [{ worker }], timeoutMs, maxAnswerBytes }: Request) {
    const endMs = clock.monotonicMs() + timeoutMs
    // An acceptance or a handover depends on the node’s policy and clock at the time, and is cheap to repeat.
    const isReusable = method === 'observe' || method === 'attest'
    const open = () =>
      store.openNodeTask({
        id,
        method,
        args,
        maxAnswerBytes,
        operator: worker.address,
        attempt: randomBytes(4).toString('hex'),
        untilMs: clock.nowMs() + endMs - clock.monotonicMs(),
        reuseSinceMs: isReusable ? clock.nowMs() - REUSE_MS : Number.MAX_SAFE_INTEGER,
      })
    const watch = await answers.watch(id)
    try {
      // A task that has vanished is stored again, because a database crash empties its table.
      for (let state = await open(); ; state = (await watch.next()) ?? (await open())) {
        if (!state) throw nodeSilentFault('Its operator has not been added to this installation.')
        if (state.answer) return state.answer
        if (state.seenMs === null) throw nodeSilentFault('Its node has never connected.')
        const absentMs = clock.nowMs() - state.seenMs
        if (absentMs > OFFLINE_AFTER_MS && answers.reachableForMs() > OFFLINE_AFTER_MS)
          throw nodeSilentFault(`Its node was last seen ${Math.round(absentMs / 1000)} s ago.`)
        if (clock.monotonicMs() >= endMs) throw nodeSilentFault(`Its node did not answer within ${Math.round(timeoutMs / 1000)} s.`)
      }
    } catch (error) {
      if (Fault.from(error).code === 'database_down') answers.recordOutage()
      throw error
    } finally {
      watch.close()
    }
  }

  async function call<Result>(request: Request, schema: z.ZodType<Result>): Promise<{ result: Result; ageMs: number }> {
    prune()
    const [task] = request.args
    const args = JSON.stringify(request.args)
    // A node would reject the whole reply that held such a task, and with it the tasks of other runs.
    if (Buffer.byteLength(args) > MAX_TASK_BYTES || isTooDeep(args, MAX_TASK_DEPTH)) throw taskTooLarge()
    // An engine that takes a run over reads it from jsonb, which orders keys differently.
    const content = canonicalJson(JSON.parse(args))
    const id = createHash('sha256').update(`${task.worker.address}\n${request.method}\n`).update(content).digest('hex').slice(0, 40)
    const answering = pending.get(id) ?? awaitAnswer(id, args, request).finally(() => pending.delete(id))
    pending.set(id, answering)
    const { text, atMs } = await answering
    return { result: await readAnswer(deps, text, schema, task), ageMs: Math.max(0, Math.round(clock.nowMs() - atMs)) }
  }

  const defaultLimits = { timeoutMs: ANSWER_SLACK_MS, maxAnswerBytes: BASE_ANSWER_BYTES }
  return {
    async observe(task) {
      const { timeMs, bytes } = limitsOf(task)
      const maxAnswerBytes = Math.min(MAX_ANSWER_BYTES, BASE_ANSWER_BYTES + ANSWER_BYTES_PER_RESPONSE_BYTE * bytes)
      const request: Request = { method: 'observe', args: [task], timeoutMs: timeMs + ANSWER_SLACK_MS, maxAnswerBytes }
      const { result, ageMs } = await call(request, resultSchemas.observe)
      // The request to attest holds every member’s signed values, so no member may use more than its share of that task.
      const maxBodyBytes = Math.floor(MAX_TASK_BYTES / 2 / task.prepared.committee.n)
      if (Buffer.byteLength(JSON.stringify(result.body)) > maxBodyBytes)
        throw invalidAnswer(`has more than ${maxBodyBytes} bytes of values`)
      // The coordinator compares `clockMs` with its own current time, so the time that the answer spent in the database must not look like
      // a clock offset.
      return result.clockMs === undefined ? result : { ...result, clockMs: result.clockMs + ageMs }
    },
    async attest(task, agreement) {
      const timeoutMs = limitsOf(task).timeMs + ANSWER_SLACK_MS
      return (await call({ ...defaultLimits, timeoutMs, method: 'attest', args: [task, agreement] }, resultSchemas.attest)).result
    },
    signVersion: async (task) => (await call({ ...defaultLimits, method: 'signVersion', args: [task] }, resultSchemas.signVersion)).result,
    accept: async (task) => (await call({ ...defaultLimits, method: 'accept', args: [task] }, resultSchemas.accept)).result,
    signHandover: async (task) =>
      (await call({ ...defaultLimits, method: 'signHandover', args: [task] }, resultSchemas.signHandover)).result,
    async signExtrinsic(task) {
      const request: Request = { ...defaultLimits, timeoutMs: EXTRINSIC_TIMEOUT_MS, method: 'signExtrinsic', args: [task] }
      return (await call(request, resultSchemas.signExtrinsic)).result
    },
    async recall(task) {
      const request: Request = { ...defaultLimits, maxAnswerBytes: MAX_ANSWER_BYTES, method: 'recall', args: [task] }
      return (await call(request, resultSchemas.recall)).result
    },
    async attestOutcome(task, agreement) {
      const timeoutMs = limitsOf(task).timeMs + ANSWER_SLACK_MS
      const request: Request = { ...defaultLimits, timeoutMs, method: 'attestOutcome', args: [task, agreement] }
      return (await call(request, resultSchemas.attestOutcome)).result
    },
    stop: answers.stop,
  }
}

const limitsOf = ({ bundleText }: MemberTask) => bundleSchema.pick({ limits: true }).loose().parse(JSON.parse(bundleText)).limits

const nodeSilentFault = (message: string): Fault =>
  new Fault('worker_silent', message, { remedy: 'Ask the operator to check “phat node status”.' })

const taskTooLarge = (): Fault =>
  new Fault('node_message_too_large', `The task for the node is larger than ${MAX_TASK_BYTES / 1_000_000} MB, or nested too deeply.`, {
    remedy: 'Reduce the size of the values that the workflow agrees on or stores.',
  })
