import { Fault, type PortValues } from '../../../bricks/kit'
import type { Agreement } from '../../protocol/agree/agreement'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import type { DryRunResult } from '../../protocol/record/dry-run'
import type { Bundle } from '../../workflow/bundle/bundle'
import { PINNED } from './dry-stage'
import { tracesOf } from './dry-view'
import type { CheckedOverrides } from './overrides'

/** Returns the trace of a brick that a fault kept from running. */
export const faultTrace = (fault: Fault): StepTrace => ({ state: 'fault', inputs: {}, outputs: {}, fault: fault.toJSON() })

/** Returns a failed trace for each agree brick whose optional value is absent, and a skipped one if its value is idle. */
export function absenceTraces({ absent = [], idle = [] }: Agreement): Record<string, StepTrace> {
  const traces: Record<string, StepTrace> = {}
  for (const { node, message, remedy } of absent) traces[node] = faultTrace(new Fault('agreement_shortfall', message, { remedy }))
  for (const { node, message } of idle) traces[node] = { state: 'skipped', inputs: {}, outputs: {}, reason: message }
  return traces
}

/** Returns a failed trace for each brick with an invalid override. */
export const refusedTraces = ({ refused }: CheckedOverrides): Record<string, StepTrace> =>
  Object.fromEntries([...refused].map(([node, fault]) => [node, faultTrace(fault)]))

/** Returns a bundle without some of its agree bricks, so that the committee does not vote on them. */
export function withoutFrontier(bundle: Bundle, leaveOut: (step: { id: string }) => boolean): Bundle {
  const { plan } = bundle.content
  const steps = plan.steps.filter((step) => step.part !== 'frontier' || !leaveOut(step))
  return steps.length === plan.steps.length ? bundle : { ...bundle, content: { ...bundle.content, plan: { ...plan, steps } } }
}

const pinnedFrontier = ({ content }: Bundle, { pins }: CheckedOverrides): [string, PortValues][] =>
  content.plan.steps.flatMap(({ id, part }): [string, PortValues][] => {
    const outputs = part === 'frontier' ? pins.get(id) : undefined
    return outputs ? [[id, outputs]] : []
  })

/** Overrides an agreement’s values with those pinned at agree bricks. */
export const withPins = (agreement: Agreement, bundle: Bundle, given: CheckedOverrides): Agreement => ({
  ...agreement,
  values: { ...agreement.values, ...Object.fromEntries(pinnedFrontier(bundle, given)) },
})

/** Marks the pinned agree bricks in the displayed traces. */
export function markPinned(steps: DryRunResult['steps'], bundle: Bundle, given: CheckedOverrides): DryRunResult['steps'] {
  const marked = pinnedFrontier(bundle, given).map(([id, outputs]): [string, StepTrace] => [
    id,
    { state: 'ok', inputs: {}, outputs, reason: PINNED },
  ])
  return { ...steps, ...tracesOf(Object.fromEntries(marked)) }
}
