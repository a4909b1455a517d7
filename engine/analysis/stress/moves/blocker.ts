import { rewordFault } from '../../../protocol/evaluate/reword-fault'
import { rootFailures } from '../../../protocol/evaluate/root-failures'
import type { BundleStep } from '../../../workflow/bundle/bundle'
import { findBrick } from '../../../workflow/compile/resolve'
import { ancestorsOf } from '../../dry-run/dry-stage'
import { describeValues } from '../outputs'
import type { Run, Runner } from '../runner'

/** The brick that keeps a value from being written. */
export interface Blocker {
  node: string
  kind: 'hold' | 'range' | 'comparison' | 'average' | 'lag' | 'threshold' | 'schedule' | 'other'
  reason: string
  /** The code and the remedy of its fault, if it has failed. */
  code?: string
  remedy?: string
  /** For a list of market prices that would stop in a crash: what to add or clear. */
  crashRemedy?: string
  /** Set if it is a condition that took its other branch, as it is meant to for such a value. */
  isDecision?: boolean
}

/** Returns the steps that a write depends on, including itself, in run order. */
export function stepsBefore({ bundle }: Runner, write: string): BundleStep[] {
  const { steps } = bundle.content.plan
  const before = ancestorsOf(steps, write)
  return steps.filter(({ id }) => before.has(id))
}

/** Describes a step as a blocker, by the traits of its brick. */
export function asBlocker({ catalogue }: Runner, { id, brick, version, config }: BundleStep, reason: string): Blocker {
  const { flow, source, state } = findBrick(catalogue, brick, version) ?? {}
  const traits: [unknown, Blocker['kind']][] = [
    [flow?.hold, 'hold'],
    [flow?.passesValue, 'range'],
    [source?.endpoints && source.redundancy, 'comparison'],
    [state?.averages, 'average'],
    [flow?.gate, 'threshold'],
  ]
  const sentence = rewordFault(reason).replace(/(?<![.!?])$/, '.')
  const crashRemedy = [...new Set(source?.crashStops?.(config)?.map(({ remedy }) => remedy))].join(' ')
  return { node: id, kind: traits.find(([trait]) => trait)?.[1] ?? 'other', reason: sentence, ...(crashRemedy && { crashRemedy }) }
}

/** Finds why a run does not perform a write that the `normal` run does: a failure, a stop, or the first output that is left out. */
export function findBlocker(runner: Runner, write: string, { traces, failure }: Run, normal: Run): Blocker {
  const before = stepsBefore(runner, write)
  const { steps } = runner.bundle.content.plan
  // Without an agreement, the steps after it have no traces to follow.
  const [failed] = rootFailures(steps, traces, [write, ...steps.filter(({ part }) => part === 'frontier').map(({ id }) => id)])
  const step =
    steps.find(({ id }) => id === failed?.node) ??
    steps.find(({ id, brick, version }) => traces[id]?.state === 'ok' && findBrick(runner.catalogue, brick, version)?.flow?.stopsRun) ??
    before.find(
      ({ id }) =>
        traces[id]?.state === 'ok' && Object.keys(normal.traces[id]?.outputs ?? {}).some((port) => traces[id]?.outputs[port] === undefined),
    )
  if (!step) return { node: write, kind: 'other', reason: failure ?? 'Nothing is written.' }
  const blocker = asBlocker(runner, step, failed?.fault.message ?? traces[step.id]?.reason ?? 'It passes no value on.')
  if (failed) return { ...blocker, code: failed.fault.code, remedy: failed.fault.remedy }
  return findBrick(runner.catalogue, step.brick, step.version)?.flow?.condition ? { ...blocker, isDecision: true } : blocker
}

/** Finds the step that gives the same output in two runs although its input differs, as a Bound does that clamps. */
export function findClamp(runner: Runner, write: string, a: Run, b: Run): Blocker {
  const differs = (id: string, side: 'inputs' | 'outputs') =>
    describeValues(a.traces[id]?.[side] ?? {}) !== describeValues(b.traces[id]?.[side] ?? {})
  const step = stepsBefore(runner, write).findLast(({ id }) => differs(id, 'inputs') && !differs(id, 'outputs'))
  const trace = step && a.traces[step.id]
  const reason = trace?.fault?.message ?? trace?.reason ?? 'Its result no longer follows the sources.'
  return step ? asBlocker(runner, step, reason) : { node: write, kind: 'other', reason }
}
