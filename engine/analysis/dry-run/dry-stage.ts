import type { HttpRequest, PortValues } from '../../../bricks/kit'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import { knownInputs, type Staging, withOverrides } from '../../protocol/evaluate/staging'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import type { DryOptions } from './dry-options'
import { type CheckedOverrides, reusableOutputs } from './overrides'

/** The reason shown for a brick whose outputs are pinned. */
export const PINNED = 'Pinned.'
const REUSED_REASON = 'Reused from the previous run.'
const LIVE_REQUEST_REASON = 'Not in the recording, so it was requested live.'
const SAMPLED = 'Sample data.'

/** A dry run’s overrides for one member or for the tail, and the explanations to show on its steps. */
export interface DryStage {
  staging: Staging
  /** Called for a request that no recording answers. */
  missed(request: HttpRequest): void
  /** Called for a request that sample data answers. */
  sampled(request: HttpRequest): void
  /** Adds an explanation to the traces of steps that used overrides or substitute data. */
  explained(traces: Record<string, StepTrace>): Record<string, StepTrace>
}

/** The validated options of a whole dry run. */
export interface StageInput extends Pick<DryOptions, 'onStep'> {
  bundle: Bundle
  given: CheckedOverrides
  kept: Readonly<Record<string, PortValues>>
  only: ReadonlySet<string> | undefined
  worker: string | undefined
}

/** Applies a dry run’s overrides (pinned outputs, edited inputs, reused outputs) to one member’s head, or to the tail. */
export function stageOf({ bundle, given, kept, only, worker, onStep }: StageInput): DryStage {
  const { plan, types } = bundle.content
  const reasons = new Map<string, string>()
  const outputs = new Map<string, PortValues>()
  // The previous run’s outputs cover only one item of a loop, so the whole loop runs again.
  const inLoops = new Set(plan.steps.flatMap(({ id, loop }) => (loop === undefined ? [] : [id, loop])))
  for (const step of plan.steps) {
    // Overrides of agree bricks are applied in the agreement stage.
    if (step.part === 'frontier') continue
    const pinned = given.pins.get(step.id)
    const before = Object.hasOwn(kept, step.id) && !inLoops.has(step.id) ? kept[step.id] : undefined
    const found = pinned ?? reusableOutputs(step, before, types)
    if (!found) continue
    outputs.set(step.id, found)
    reasons.set(step.id, pinned ? PINNED : REUSED_REASON)
  }
  const overrides = { outputs, inputs: given.inputs, tried: given.tried, ...(only ? { only } : {}) }
  const requestingNodes = new WeakMap<HttpRequest, string>()
  const hasNoOverrides = outputs.size === 0 && given.inputs.size === 0 && given.tried.size === 0 && !only
  const recordReason = (reason: string) => (request: HttpRequest) => {
    const node = requestingNodes.get(request)
    if (node !== undefined) reasons.set(node, reason)
  }
  return {
    staging: {
      stage: (program) => (hasNoOverrides ? program : withOverrides(program, overrides)),
      known: knownInputs(overrides),
      onRequest: (node, request) => requestingNodes.set(request, node),
      ...(onStep ? { onStep: (node, trace) => onStep({ worker, node, trace }) } : {}),
    },
    missed: recordReason(LIVE_REQUEST_REASON),
    sampled: recordReason(SAMPLED),
    explained(traces) {
      for (const [node, reason] of reasons) {
        const trace = traces[node]
        if (trace) traces[node] = { ...trace, reason: trace.reason === undefined ? reason : `${reason} ${trace.reason}` }
      }
      return traces
    },
  }
}

/** Returns a brick and all its dependencies. */
export function ancestorsOf(steps: readonly Pick<BundleStep, 'id' | 'inputs'>[], until: string): Set<string> {
  const needed = new Set([until])
  // Steps are in run order, so one backward pass finds all dependencies.
  for (const step of steps.toReversed()) if (needed.has(step.id)) for (const { node } of Object.values(step.inputs)) needed.add(node)
  return needed
}
