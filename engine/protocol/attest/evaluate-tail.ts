import { keccak256 } from 'viem'
import { Fault, inAgreedOrder, type PortValues, type Value } from '../../../bricks/kit'
import type { AccountList } from '../../../bricks/kit/definition/account'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { optionalValuesOf } from '../../workflow/compile/optional-values'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { Agreement } from '../agree/agreement'
import { splitList } from '../agree/due-rows'
import type { SignedRelease } from '../deploy/act'
import { tailProgram } from '../evaluate/bundle-programs'
import { evaluate, type StepTrace } from '../evaluate/evaluate'
import { offChainSteps } from '../evaluate/off-chain-steps'
import { stepsById } from '../evaluate/per-plan'
import type { Staging } from '../evaluate/staging'
import { type Hex, hashOf, stateHash } from '../observe/witness'
import { effectRowsOf } from './after-write'
import type { Outcome, ResolvedTarget, SlotReport } from './attestation'
import { digestOfReport } from './families'
import { type DueCall, groupWrites } from './group-writes'
import { skipIdleSteps, withIdleReason } from './idle-tail'
import { rearmedStates } from './rearm'
import { releasedRanges } from './releases'
import type { ReportBody } from './report-digest'
import { requireRetryTarget, retryInputSchema } from './retry'
import { settledFor } from './settled-feeds'
import { whyFailed, whyReported, withBlockedOutputs } from './tail-failures'
import { reasonOf } from './tail-reason'
import { callOf, dueEffects, kindOf, stopReasonOf } from './tail-result'
import { withWrites, writeTrackersOf } from './write-trackers'

/** The inputs of the tail, the steps after agreement. Equal inputs give an equal outcome, in any process. */
export interface TailInput {
  bundle: Bundle
  catalogue: Catalogue
  deployment: Hex
  run: Hex
  validityMs: number
  /** Settle step → its targets, in the owner’s order. */
  targets: Readonly<Record<string, readonly ResolvedTarget[]>>
  agreement: Pick<Agreement, 'setHash' | 'nowMs' | 'values' | 'absent' | 'idle' | 'settled' | 'dueRows'>
  /** The trigger’s input. */
  trigger: Value
  state: { version: number; values: Record<string, Value> }
  /** The nonce of the act that set the terms (`termsNonceOf`). A second-generation outcome commits to it, which orders states across upgrades. */
  termsNonce?: number | undefined
  /** The latest time that the reports may carry, for a queued run that writes a feed. They are valid from the agreement all the same. */
  notAfterMs?: number | undefined
  /** The owner’s releases of held values, which the caller has verified. */
  releases?: readonly SignedRelease[] | undefined
  /** A monotonic clock in ms, for traces only. */
  tick?: () => number
  /** Set only in a dry run. */
  staging?: Staging
}

/** The tail’s outcome, with its traces for display. */
export interface TailResult extends Outcome {
  traces: Record<string, StepTrace>
  /** Set if a call reports a failure to its receiver, as an error answer does. */
  reportsFailure?: true
  /** Step → its list, for the steps that pay one row by row. */
  lists?: ReadonlyMap<string, AccountList>
}

/** Evaluates the deterministic part of a plan over one agreed set and makes the report of each slot. */
export async function evaluateTail(input: TailInput): Promise<TailResult> {
  const { bundle, catalogue, agreement, staging, tick } = input
  const { steps } = bundle.content.plan
  // Only a retry has no trigger step.
  if (steps.every(({ after }) => after !== undefined)) return evaluateRetry(input)
  const idle = skipIdleSteps(bundle, catalogue, agreement.idle)
  if (idle.stopped !== undefined) return { ...buildOutcome(input, idle.traces, {}, [], idle.stopped), traces: idle.traces }
  const tail = tailProgram(bundle.content, catalogue)
  const { traces, remembered } = await evaluate({
    program: staging ? staging.stage(tail) : tail,
    known: new Map<string, PortValues>(inAgreedOrder([...Object.entries(agreement.values), ...(staging?.known ?? [])])),
    host: {},
    nowMs: agreement.nowMs,
    trigger: input.trigger,
    state: input.state.values,
    settled: settledFor(bundle.content, input.targets, agreement.settled, catalogue),
    released: input.releases && releasedRanges(input.releases, agreement.nowMs),
    offChain: offChainSteps(steps, catalogue),
    ...(tick ? { tick } : {}),
    ...(staging?.onStep ? { onStep: staging.onStep } : {}),
  })
  for (const [id, trace] of Object.entries(idle.traces)) if (traces[id]?.state === 'skipped' && !traces[id].because) traces[id] = trace
  Object.assign(remembered, rearmedStates(steps, catalogue, traces, input.state.values))
  const stopped = stopReasonOf(steps, traces, catalogue)
  if (stopped !== undefined) return { ...buildOutcome(input, withoutWrites(steps, traces, stopped), remembered, [], stopped), traces }
  const calls: DueCall[] = []
  const lists = new Map<string, AccountList>()
  let reported: Fault | undefined
  for (const point of bundle.content.settlements) {
    const step = stepsById(steps, catalogue).get(point.node)
    const trace = traces[point.node]
    if (!step || trace?.state !== 'ok') continue
    try {
      const due = callsOf(step, trace, point, input)
      calls.push(...due.calls)
      reported ??= due.failure
      if (due.list) lists.set(point.node, due.list)
      if (due.warning) traces[point.node] = { ...trace, reason: due.warning }
      if (due.nothingDue) traces[point.node] = { ...trace, state: 'skipped', reason: due.nothingDue, isNothingDue: true }
    } catch (error) {
      traces[point.node] = { ...trace, state: 'fault', fault: Fault.from(error).toJSON() }
    }
  }
  const reports = groupWrites(calls, bundle.content, input.targets, reportTimeOf(input)).map((call) => reportOf(input, call))
  const made = [...calls.map(({ node }) => node), ...dueEffects(bundle, traces)]
  const nextState = withWrites(remembered, writeTrackersOf(steps, catalogue), made, reportTimeOf(input))
  const outcome = buildOutcome(input, traces, nextState, reports)
  return {
    ...outcome,
    ...(reported && { ...whyReported(reported, traces), reportsFailure: true as const }),
    ...(lists.size > 0 && { lists }),
    traces,
  }
}

/** Makes the one report of a run that signs an expired call again. */
function evaluateRetry(input: TailInput): TailResult {
  const old = retryInputSchema.parse(input.trigger)
  const found = requireRetryTarget(input.bundle, input.targets, old)
  const report = reportOf(input, { ...found, payload: old.payload, deliveryGas: old.report.deliveryGas })
  return { ...buildOutcome(input, {}, {}, [report]), reason: 'The call was signed again.', traces: {} }
}

/** Marks the writes and effects of a stopped run as skipped, both for display and for the member that performs effects. */
function withoutWrites(steps: readonly BundleStep[], traces: Record<string, StepTrace>, reason: string): Record<string, StepTrace> {
  for (const { id, kind } of steps) {
    const trace = traces[id]
    if (trace && (kind === 'settle' || kind === 'effect')) traces[id] = { state: 'skipped', inputs: trace.inputs, outputs: {}, reason }
  }
  return traces
}

/** The largest gas limit that fits a report’s 32-bit field. */
const MAX_GAS = 2 ** 32 - 1

interface StepCalls {
  calls: DueCall[]
  failure?: Fault | undefined
  nothingDue?: string
  list?: AccountList | undefined
  warning?: string | undefined
}

function callsOf(
  step: BundleStep,
  trace: StepTrace,
  { slot, feed }: Bundle['content']['settlements'][number],
  input: TailInput,
): StepCalls {
  const { bundle, catalogue, deployment, run, agreement } = input
  const call = callOf(step, trace, { bundle, catalogue, deployment, run, nowMs: feed ? reportTimeOf(input) : agreement.nowMs })
  if (!call) return { calls: [] }
  const { refused, failure, nothingDue, list } = call
  if (nothingDue) return { calls: [], nothingDue, list }
  if (refused) throw refused
  const due = agreement.dueRows && (ownEntryOf(agreement.dueRows, step.id) ?? [])
  const { parts, warning } = list ? splitList(list, due) : { parts: [call], warning: undefined }
  if (parts.length === 0) return { calls: [], nothingDue: 'This run pays no item of the list.', list }
  // A list’s only target is its Safe, so its parts take the slots of further targets.
  const targets = (ownEntryOf(input.targets, step.id) ?? []).slice(0, list && 1)
  const calls = targets.flatMap((target, targetIndex) =>
    parts.map(({ data, deliveryGas }, part) => ({
      node: step.id,
      slot: slot * 256 + targetIndex + part,
      targetIndex,
      target,
      payload: data,
      deliveryGas: deliveryGas * (target.deliveryMultiplier ?? 1),
    })),
  )
  return { calls, failure, list, warning }
}

const reportTimeOf = ({ agreement: { nowMs }, notAfterMs = nowMs }: TailInput): number => Math.min(nowMs, notAfterMs)

function reportOf(input: TailInput, { target, payload, deliveryGas, ...place }: DueCall): SlotReport {
  const { bundle, deployment, run, agreement, validityMs } = input
  const { chain, anchor, receiver, setVersion } = target
  const report: ReportBody = {
    deployment,
    bundle: bundle.digest,
    setVersion: BigInt(setVersion),
    run,
    slot: place.slot,
    receiver,
    payloadHash: keccak256(payload),
    deliveryGas: Math.min(deliveryGas, MAX_GAS),
    setHash: agreement.setHash,
    observedAt: BigInt(reportTimeOf(input)),
    validUntil: BigInt(agreement.nowMs + validityMs),
  }
  return { ...place, chain, anchor, receiver, payload, report, digest: digestOfReport(report, { chain, anchor }) }
}

function buildOutcome(
  input: TailInput,
  traces: Record<string, StepTrace>,
  remembered: Record<string, Value>,
  reports: SlotReport[],
  stopped?: string,
): Outcome {
  const { bundle, catalogue, deployment, run, state } = input
  const stateful = bundle.content.plan.steps.some((step) => findBrick(catalogue, step.brick, step.version)?.stateful)
  const nextState: Record<string, Value> = stateful ? { ...state.values, ...remembered } : {}
  const stateVersion = stateful ? state.version + 1 : 0
  const nextHash = stateHash(stateVersion, nextState)
  const hasEffects = effectRowsOf(bundle, { traces, reports }).length > 0
  const effects = hasEffects ? { effects: effectsHash(bundle.digest, input.agreement.setHash) } : {}
  const terms = input.termsNonce === undefined ? {} : { termsNonce: input.termsNonce }
  const { kind, ...why } = stopped === undefined ? classify(input, traces, reports) : { kind: 'skip' as const, reason: stopped }
  return {
    kind,
    ...why,
    reports,
    state: nextState,
    stateVersion,
    stateHash: nextHash,
    ...terms,
    outcomeDigest: outcomeDigestOf({ deployment, run, kind, stateVersion, stateHash: nextHash, ...effects, ...terms }),
  }
}

/** Decides how a run that was not stopped ends, and why. */
function classify(
  { bundle, catalogue, agreement: { values, absent, idle } }: TailInput,
  traces: Record<string, StepTrace>,
  reports: readonly SlotReport[],
): Pick<Outcome, 'kind' | 'reason' | 'code' | 'remedy' | 'blockedFeeds'> {
  const { steps } = bundle.content.plan
  const goAhead = (kind: 'settle' | 'skip') => ({
    kind,
    ...withBlockedOutputs(bundle, traces, values, withIdleReason(bundle, reasonOf(bundle, traces, kind, catalogue), idle), absent, idle),
  })
  const kind = kindOf(bundle, traces, reports.length > 0, undefined)
  if (kind !== 'fail') return goAhead(kind)
  const { blockedFeeds, ...why } = whyFailed(bundle, traces, absent)
  if (!blockedFeeds) return { kind, ...why }
  // The state of Deviation only records what a feed shows anyway.
  const stateful = steps.filter(({ brick, version }) => {
    const { stateful, state } = findBrick(catalogue, brick, version) ?? {}
    return stateful && (state?.reads !== 'settled' || state.afterWrite)
  })
  // A failed run stores no state and performs no effect. With optional values, one feed’s failure must not cost the others those, unless
  // its own bricks would then count the failed write as done.
  if (optionalValuesOf(steps, catalogue).size > 0) {
    const upstream = new Set(blockedFeeds.filter((id) => !absent?.some(({ blocks }) => blocks.includes(id))))
    for (const { id, inputs } of steps.toReversed()) if (upstream.has(id)) for (const { node } of Object.values(inputs)) upstream.add(node)
    if (!stateful.some(({ id }) => upstream.has(id))) return goAhead('skip')
  }
  const holdsUpOthers = stateful.length > 0 || dueEffects(bundle, traces).length > 0
  return { kind, ...why, ...(!holdsUpOthers && { blockedFeeds }) }
}

/** Hashes the inputs that determine a run’s effects. State and trigger input are covered by each observation of the set. */
export const effectsHash = (bundle: Hex, setHash: Hex): Hex => hashOf('phat.effects/1', { bundle, setHash })

/** Returns the digest that members sign for a run’s outcome: how it ended, its new state and, if effects are due, their inputs. */
export const outcomeDigestOf = (outcome: {
  deployment: Hex
  run: Hex
  kind: Outcome['kind']
  stateVersion: number
  stateHash: Hex
  effects?: Hex
  termsNonce?: number
}): Hex => hashOf('phat.outcome/1', { ...outcome })
