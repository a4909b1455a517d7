import type { Hex, InputTypes, SettleCall } from '../../../bricks/kit'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { constantsOfStep, inputTypesOfStep } from '../../workflow/compile/accounts'
import { filterFieldsOf } from '../../workflow/compile/pay-list/filter-fields'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { StepTrace } from '../evaluate/trace'
import type { Outcome } from './attestation'

type Traces = Readonly<Record<string, StepTrace>>

/** Returns the reason of the first brick that stopped the run, or undefined if none did. */
export function stopReasonOf(steps: readonly BundleStep[], traces: Traces, catalogue: Catalogue): string | undefined {
  const stop = steps.find((step) => traces[step.id]?.state === 'ok' && findBrick(catalogue, step.brick, step.version)?.flow?.stopsRun)
  return stop && (traces[stop.id]?.reason ?? `${stop.id} ended the run.`)
}

const inputTypesCache = new WeakMap<BundleStep, InputTypes>()

function inputTypesAt(step: BundleStep, { content }: Bundle): InputTypes {
  const cached = inputTypesCache.get(step)
  if (cached) return cached
  const inputTypes = inputTypesOfStep(step, content)
  inputTypesCache.set(step, inputTypes)
  return inputTypes
}

/** Encodes the call of a settle step from the values that reached it. Returns undefined for any other step. @throws {Fault} */
export function callOf(
  step: BundleStep,
  { inputs }: StepTrace,
  { bundle, catalogue, deployment, run, nowMs }: { bundle: Bundle; catalogue: Catalogue; deployment: Hex; run: Hex; nowMs: number },
): SettleCall | undefined {
  const settle = findBrick(catalogue, step.brick, step.version)?.settle
  return settle?.call({
    config: step.config,
    inputs,
    inputTypes: inputTypesAt(step, bundle),
    ...(settle.account && {
      constants: constantsOfStep(step, bundle.content),
      filterFields: filterFieldsOf(bundle.content.plan.steps, catalogue, step.id),
    }),
    nowMs,
    deployment,
    bundle: bundle.digest,
    run,
  })
}

/** Returns the effect steps to perform, in the plan’s order: those whose branch was taken and whose values arrived. */
export const dueEffects = ({ content }: Bundle, traces: Traces): string[] =>
  content.plan.steps.filter(({ id, kind }) => kind === 'effect' && traces[id]?.state === 'ok').map(({ id }) => id)

/** Classifies a run by its tail. A workflow without a write settles when its effects are due. */
export function kindOf(bundle: Bundle, traces: Traces, hasReports: boolean, stopped: string | undefined): Outcome['kind'] {
  if (hasReports) return 'settle'
  if (stopped !== undefined) return 'skip'
  if (Object.values(traces).some(({ state }) => state === 'fault')) return 'fail'
  return bundle.content.settlements.length === 0 && dueEffects(bundle, traces).length > 0 ? 'settle' : 'skip'
}
