import {
  amountOf,
  Fault,
  type FaultData,
  type Hex,
  type PortValues,
  readDecimal,
  rescale,
  type Value,
  type WireType,
  writeDecimal,
} from '../../../bricks/kit'
import { rearmedStates } from '../../protocol/attest/rearm'
import { callOf, dueEffects, kindOf, stopReasonOf } from '../../protocol/attest/tail-result'
import { withWrites, writeTrackersOf } from '../../protocol/attest/write-trackers'
import { type EvaluateInput, evaluate } from '../../protocol/evaluate/evaluate'
import { offChainSteps } from '../../protocol/evaluate/off-chain-steps'
import type { Program } from '../../protocol/evaluate/program'
import type { StepTrace } from '../../protocol/evaluate/trace'
import { findBrick } from '../../workflow/compile/resolve'
import type { History } from './history/history'
import type { PastRun } from './runs'
import type { Subject } from './subject'

/** A write or a message. */
export interface Output {
  node: string
  /** What a feed holds afterwards, exactly and as a float. */
  feed: { amount: string; number: number } | undefined
}

/** How one run ends. */
export interface RunOutcome {
  outputs: readonly Output[]
  /** A failed run writes nothing, sends nothing and stores no state. */
  isFailed: boolean
  /** The first step that failed. Other branches may have gone ahead. */
  failure: { node: string; fault: FaultData } | undefined
}

/** What the steps before agreement did to past runs. A run that is in neither map agrees on the history’s value. */
export interface GuardedRuns {
  /** The runs in which every worker would have abstained. */
  rejected: Map<PastRun, NonNullable<RunOutcome['failure']>>
  /** The runs that would have agreed on another number, and the first step that changed it. */
  changed: Map<PastRun, { node: string; amount: string }>
}

/** Runs the steps after agreement for one past run. */
export type RunTail = (
  program: Program,
  run: PastRun,
  before: Required<Pick<EvaluateInput, 'state' | 'settled'>>,
) => Promise<{ outcome: RunOutcome; traces: Record<string, StepTrace>; remembered: Record<string, Value> }>

/** A backtest has no deployment, and no call’s success depends on an id. */
const NO_ID: Hex = `0x${'00'.repeat(32)}`
const SOURCES = ['history']

/** Returns a row as a value of the type, which is a decimal or a price. */
export function historyValueAt({ timesMs, values }: History, row: number, type: WireType, amount = values[row] ?? null): Value {
  if (type.kind !== 'price') return amount
  return { amount, base: type.base ?? 'BASE', quote: type.quote ?? 'QUOTE', sources: SOURCES, timeMs: timesMs[row] ?? 0 }
}

/** Returns a function that ends a run by the rules of `evaluateTail`, without the reports and digests, which take most of its time. */
export function createRunTail({ bundle, catalogue, source, type }: Subject, history: History, guarded?: GuardedRuns): RunTail {
  const { steps } = bundle.content.plan
  const offChain = offChainSteps(steps, catalogue)
  const writes = bundle.content.settlements.flatMap(({ node, feed }) => steps.flatMap((step) => (step.id === node ? [{ step, feed }] : [])))
  const stops = steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.flow?.stopsRun)
  const hasEffects = steps.some(({ kind }) => kind === 'effect')
  const trackers = writeTrackersOf(steps, catalogue)
  // Runs are replayed sequentially, so they reuse these objects.
  const agreed: PortValues = {}
  const known = new Map(source ? [[source.node, agreed]] : [])

  return async (program, run, { state, settled }) => {
    const failure = guarded?.rejected.get(run)
    if (failure) return { outcome: { outputs: [], isFailed: true, failure }, traces: {}, remembered: {} }
    const { timeMs: nowMs, row, input } = run
    if (source) agreed[source.port] = historyValueAt(history, row, type, guarded?.changed.get(run)?.amount)
    const { traces, remembered } = await evaluate({ program, known, host: {}, nowMs, trigger: input, offChain, state, settled })
    Object.assign(remembered, rearmedStates(steps, catalogue, traces, state))
    const stopped = stopReasonOf(stops, traces, catalogue)
    const outputs: Output[] = []
    for (const { step, feed } of stopped === undefined ? writes : []) {
      const trace = traces[step.id]
      if (trace?.state !== 'ok') continue
      try {
        const refused = callOf(step, trace, { bundle, catalogue, deployment: NO_ID, run: NO_ID, nowMs })?.refused
        if (refused) throw refused
        const amount = feed && writeDecimal(rescale(readDecimal(amountOf(trace.inputs.value) ?? '0'), feed.decimals))
        outputs.push({ node: step.id, feed: amount === undefined ? undefined : { amount, number: Number(amount) } })
      } catch (error) {
        traces[step.id] = { ...trace, state: 'fault', fault: Fault.from(error).toJSON() }
      }
    }
    const isFailed = kindOf(bundle, traces, outputs.length > 0, stopped) === 'fail'
    if (hasEffects && !isFailed && stopped === undefined)
      for (const node of dueEffects(bundle, traces)) outputs.push({ node, feed: undefined })
    const made = outputs.map(({ node }) => node)
    const outcome = { outputs, isFailed, failure: firstFailure(program, traces) }
    return { outcome, traces, remembered: withWrites(remembered, trackers, made, nowMs) }
  }
}

/** Returns the first step of a program that failed. */
export function firstFailure(program: Program, traces: Record<string, StepTrace>): RunOutcome['failure'] {
  for (const { step } of program) {
    const fault = traces[step.id]?.fault
    if (fault) return { node: step.id, fault }
  }
  return undefined
}
