import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { own } from './inputs'
import type { StepTrace } from './trace'

/**
 * Returns the steps of one worker’s head that have no value only because sources are closed or waiting, each with a trace that says so. A
 * step that a failure has also reached is not idle.
 */
export function findIdleSteps(
  steps: readonly BundleStep[],
  traces: Readonly<Record<string, StepTrace>>,
  catalogue: Catalogue,
): ReadonlyMap<string, StepTrace> {
  const idle = new Map<string, StepTrace>()
  const hasFailed = (id: string) => !idle.has(id) && (own(traces, id)?.fault ?? own(traces, id)?.because) !== undefined
  // On failure passes on no fault that it does not handle, so a failure is also followed through the steps that it leaves empty.
  const failed = new Set<string>()
  for (const { id, brick, version, inputs } of steps) {
    const trace = own(traces, id)
    if (!trace || Object.keys(trace.outputs).length > 0) continue
    const before = Object.values(inputs).map(({ node }) => node)
    const [cause] = before.flatMap((node) => idle.get(node) ?? [])
    // A brick that joins branches also runs if none has a value, and may fail for that reason alone.
    const lacksInput = trace.state === 'skipped' || Object.keys(trace.inputs).every((port) => port === 'run')
    if (trace.state === 'ok' && findBrick(catalogue, brick, version)?.source?.availability) idle.set(id, trace)
    else if (before.some((node) => failed.has(node) || hasFailed(node))) failed.add(id)
    else if (cause && lacksInput) idle.set(id, { state: 'skipped', inputs: trace.inputs, outputs: {}, reason: cause.reason ?? '' })
  }
  return idle
}
