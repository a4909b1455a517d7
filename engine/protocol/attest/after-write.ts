import { Fault, type FaultData, inAgreedOrder, type PortValues, plainValue, type Value } from '../../../bricks/kit'
import type { Bundle, BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import type { Agreement } from '../agree/agreement'
import { afterWriteProgram } from '../evaluate/bundle-programs'
import { evaluate, type StepTrace } from '../evaluate/evaluate'
import { own } from '../evaluate/inputs'
import { offChainSteps } from '../evaluate/off-chain-steps'
import type { Staging } from '../evaluate/staging'
import { whyBlocked } from './tail-failures'
import { dueEffects } from './tail-result'
import type { WriteResult } from './write-result'

type Traces = Readonly<Record<string, StepTrace>>

const SIGNED_AGAIN: StepTrace = { state: 'ok', inputs: {}, outputs: {} }

/** What the steps after a run’s writes depend on, apart from the writes’ results. `traces` are those of the tail. */
export interface AfterWriteInput {
  bundle: Bundle
  catalogue: Catalogue
  agreement: Pick<Agreement, 'nowMs' | 'values' | 'absent' | 'idle'>
  trigger: Value
  traces: Traces
  /** Set only in a dry run. */
  staging?: Staging
}

/** The steps after one write, evaluated for its result. */
export interface AfterWrite {
  /** The traces of the write, with its result outputs, and of the steps after it. */
  traces: Record<string, StepTrace>
  /** The effects to perform. */
  due: string[]
  /** The effects that a failed step has left without a value. */
  blocked: { step: string; fault: FaultData }[]
}

/** Returns the writes among a run’s reports that an effect waits for. */
export const awaitedWrites = ({ plan }: Pick<BundleContent, 'plan'>, reports: readonly { node: string }[]): string[] =>
  [...new Set(plan.steps.flatMap(({ kind, after = [] }) => (kind === 'effect' ? after : [])))].filter((write) =>
    reports.some(({ node }) => node === write),
  )

/** Returns the writes that had nothing to sign, but may have unpaid work to report to an effect. */
export const idleWrites = ({ content }: Bundle, traces: Traces): string[] =>
  awaitedWrites(
    content,
    content.settlements.filter(({ node, outcomePort }) => outcomePort !== undefined && own(traces, node)?.isNothingDue),
  )

/** Returns the steps that may get an effect row once a run is attested: its due effects, and the writes whose results it awaits. */
export const effectRowsOf = (bundle: Bundle, { traces, reports }: { traces: Traces; reports: readonly { node: string }[] }): string[] => [
  ...dueEffects(bundle, traces),
  ...awaitedWrites(bundle.content, reports),
  ...idleWrites(bundle, traces),
]

/** Returns the values that a write’s result puts on its outputs. */
export function outputsOfResult(result: WriteResult): PortValues {
  const further = Object.fromEntries(
    Object.entries(result.outputs ?? {}).map(([port, value]): [string, Value] => [port, plainValue(value)]),
  )
  if (result.kind === 'nothing_due') return further
  if (result.kind === 'failed') return { ...further, failed: true, reason: result.reason }
  return { ...further, delivered: true, transaction: result.transaction }
}

/** Evaluates the steps that wait for `write`, given the values at its result outputs. Without any value, none of those steps runs. */
export async function evaluateAfterWrite(input: AfterWriteInput, write: string, outputs: PortValues): Promise<AfterWrite> {
  const { bundle, catalogue, agreement, staging } = input
  const { steps } = bundle.content.plan
  const following = steps.filter(({ after }) => after === write)
  // A retry’s plan has only the steps after the write.
  const isRetry = !steps.some(({ id }) => id === write)
  const signed = isRetry ? SIGNED_AGAIN : own(input.traces, write)
  const result = outputs.delivered ? 'was delivered' : outputs.failed ? 'failed' : undefined
  if (!signed || !(signed.state === 'ok' || (signed.isNothingDue && !result)) || Object.keys(outputs).length === 0) {
    const skipped = (): StepTrace => ({ state: 'skipped', inputs: {}, outputs: {}, reason: 'The write before it had nothing to write.' })
    return { traces: Object.fromEntries(following.map(({ id }) => [id, skipped()])), due: [], blocked: [] }
  }
  const program = afterWriteProgram(bundle.content, catalogue, write)
  const decided: StepTrace = { ...signed, state: 'ok', outputs, reason: `${write} ${result ?? 'paid nothing'}.` }
  const known = new Map<string, PortValues>(inAgreedOrder([...Object.entries(agreement.values), ...(staging?.known ?? [])]))
  if (isRetry) known.set(write, outputs)
  const { traces } = await evaluate({
    program: staging ? staging.stage(program) : program,
    finished: { ...input.traces, [write]: decided },
    known,
    host: {},
    nowMs: agreement.nowMs,
    trigger: input.trigger,
    offChain: offChainSteps(steps, catalogue),
    ...(staging?.onStep ? { onStep: staging.onStep } : {}),
  })
  // A step on the branch of the other result is not due, even if another of its inputs has failed.
  const notDue = new Set<string>()
  for (const { step, sources } of program) {
    const isMissing = ({ node, nodePort }: (typeof sources)[number]) =>
      notDue.has(node) || (own(traces, node)?.state === 'ok' && own(own(traces, node)?.outputs, nodePort) === undefined)
    if (own(traces, step.id)?.state === 'skipped' && sources.some((source) => !source.omit && isMissing(source))) notDue.add(step.id)
  }
  const effects = following.flatMap(({ id, kind }) => (kind === 'effect' && !notDue.has(id) ? id : []))
  return {
    traces: {
      [write]: { ...signed, outputs },
      ...Object.fromEntries(Object.entries(traces).filter(([id]) => following.some((step) => step.id === id))),
    },
    due: effects.filter((id) => own(traces, id)?.state === 'ok'),
    blocked: effects.flatMap((step) => {
      const why = whyBlocked(bundle, traces, agreement, [step])
      return why ? { step, fault: new Fault(why.code ?? 'effect_failed', why.reason, { remedy: why.remedy ?? '' }).toJSON() } : []
    }),
  }
}
