import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { MemberObservation } from '../../interfaces'
import type { basisOf } from '../../protocol/agree/basis'
import { isOperator, type WorkerCard } from '../../protocol/committee/committee'
import { exchangeSchema, type ObservationBody, observationSchema } from '../../protocol/observe/observation'
import { isStorable } from '../../protocol/observe/storable'
import { MAX_VOTE_BYTES, maxVoteBytesOf } from '../../protocol/observe/vote'
import { exchangesHash, observationHash } from '../../protocol/observe/witness'
import type { NewRunEvent } from '../../protocol/record/events'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { RuntimeDeps } from '../deps'
import type { LoadedRun } from '../runs/load'
import type { MemberRefusal, MemberResponse } from './ask-members'

/** A node rejects messages that are nested more than 200 levels deep, and an attest request adds levels around each observation. */
const MAX_NODE_BODY_DEPTH = 180
/** The latest time that a `Date` can hold. */
const MAX_TIME_MS = 8_640_000_000_000_000

/**
 * Validates a member’s observation: its schema, its signature, and that it belongs to this worker, run, bundle, input and state.
 * @throws {Fault} `observation_unfit`.
 */
export function validateObservation(
  { tookMs, trace, ...untrusted }: MemberObservation,
  member: WorkerCard,
  { run, bundle }: Pick<LoadedRun, 'run' | 'bundle'>,
  basis: ReturnType<typeof basisOf>,
  deps: Pick<RuntimeDeps, 'recover' | 'catalogue'>,
): MemberObservation {
  const parsed = responseSchema.safeParse({ ...untrusted, trace })
  const [issue] = parsed.error?.issues ?? []
  if (!parsed.success) throw invalidObservation(`is malformed at ${issue?.path.join('.')}: ${issue?.message}`)
  const { body, signature, exchanges, clockMs } = parsed.data
  const worker = member.address
  if (body.worker !== worker) throw invalidObservation(`names another worker, ${body.worker}.`)
  if (body.run !== run.id) throw invalidObservation('belongs to another run.')
  if (isOperator(member)) checkLimits(body, bundle, maxVoteBytesOf(bundle.content.plan.steps, deps.catalogue))
  const hash = observationHash(body)
  if (deps.recover(hash, signature) !== worker) throw invalidObservation('has an invalid signature.')
  if (body.exchangesHash !== exchangesHash(exchanges)) throw invalidObservation('does not commit to the exchanges that came with it.')
  if (body.bundle !== undefined && body.bundle !== bundle.digest) throw new EarlierObservation('bundle', body.observedAtMs)
  if (body.inputHash !== basis.inputHash) throw new EarlierObservation('input', body.observedAtMs)
  if (body.stateHash !== basis.stateHash) throw new EarlierObservation('state', body.observedAtMs)
  if (!isStorable([body, exchanges, trace])) throw invalidObservation('contains invalid Unicode.')
  return { body, signature, exchanges, hash, worker, trace, tookMs, ...(clockMs === undefined ? {} : { clockMs }) }
}

/** A node’s observation is forwarded to all other nodes, so one that is too large or too deep would make every attest request fail. */
function checkLimits(body: ObservationBody, { content }: Bundle, voteBytes: number) {
  if (body.observedAtMs < 0 || body.observedAtMs > MAX_TIME_MS) throw invalidObservation('has an impossible time.')
  if (isDeeper(body, MAX_NODE_BODY_DEPTH)) throw invalidObservation(`is nested more than ${MAX_NODE_BODY_DEPTH} levels deep.`)
  // One vote for each Agree brick, and the usual size of one for the other fields.
  const maxBytes = content.plan.steps.filter(({ part }) => part === 'frontier').length * voteBytes + MAX_VOTE_BYTES
  if (Buffer.byteLength(JSON.stringify(body)) > maxBytes) throw invalidObservation(`is larger than ${maxBytes} bytes.`)
}

const isDeeper = (value: unknown, levels: number): boolean =>
  typeof value === 'object' && value !== null && (levels === 0 || Object.values(value).some((part) => isDeeper(part, levels - 1)))

/** The parts of a step’s trace from which the coordinator builds a run’s reason. */
const traceSchema = z.object({
  inputs: z.object({}),
  reason: z.string().optional(),
  fault: z.object({ code: z.string(), message: z.string(), remedy: z.string() }).optional(),
  items: z.array(z.object({})).optional(),
})
const responseSchema = z.object({
  ...observationSchema.shape,
  exchanges: z.array(exchangeSchema),
  trace: z.record(z.string(), traceSchema),
  clockMs: z.int().optional(),
})

const IGNORED = { remedy: 'No action is needed: the observation is ignored.' }
const invalidObservation = (why: string): Fault => new Fault('observation_unfit', `Its observation ${why}`, IGNORED)

/** A valid observation of this run from another bundle, input or state. An honest member made it before the installation lost the run. */
export class EarlierObservation extends Fault {
  readonly observedAtMs: number

  constructor(basis: 'bundle' | 'input' | 'state', observedAtMs: number) {
    super('observation_unfit', `Its observation started from another ${basis}.`, IGNORED)
    this.observedAtMs = observedAtMs
  }
}

/** Builds the `observation.received` run event. */
export function observationReceivedEvent({
  answer: { body, hash, worker, trace, tookMs },
  atMs,
}: MemberResponse<MemberObservation>): NewRunEvent {
  const faults = Object.entries(trace).flatMap(([step, { fault }]) => (fault ? [[step, fault.message] as const] : []))
  const data = {
    worker,
    observedAtMs: body.observedAtMs,
    tookMs,
    hash,
    values: body.values,
    ...(faults.length > 0 ? { faults: Object.fromEntries(faults) } : {}),
  }
  return { type: 'observation.received', data, atMs }
}

/** Builds the `observation.rejected` run event. A member that did not respond at all gets no event. */
export const observationRejectedEvent = ({ worker, fault, atMs }: MemberRefusal): NewRunEvent[] =>
  fault.code === 'worker_silent' ? [] : [{ type: 'observation.rejected', data: { worker: worker.address, reason: fault.message }, atMs }]
