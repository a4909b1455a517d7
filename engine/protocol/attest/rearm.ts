import { inputPorts, type Value } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import type { PortRef } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { stepsById } from '../evaluate/per-plan'
import type { StepTrace } from '../evaluate/trace'
import { writeTrackersOf } from './write-trackers'

type Traces = Readonly<Record<string, StepTrace>>

/**
 * Returns the new state of each tracker that this run re-arms: a false condition rules out everything that follows it. A brick cannot know
 * that itself, because it is skipped alike for a false condition, a failure and a missing value.
 */
export function rearmedStates(
  steps: readonly BundleStep[],
  catalogue: Catalogue,
  traces: Traces,
  stored: Readonly<Record<string, Value>> = {},
): Record<string, Value> {
  const trackers = writeTrackersOf(steps, catalogue).filter(({ id, rearmedState }) => rearmedState !== undefined && ownEntryOf(stored, id))
  if (trackers.length === 0) return {}
  const falseConditionsOf = findFalseConditions(steps, catalogue, traces)
  const stops = steps.filter(({ id, brick, version }) => traces[id]?.state === 'ok' && findBrick(catalogue, brick, version)?.flow?.stopsRun)
  const rearmed: Record<string, Value> = {}
  for (const { id, outputs, rearmedState = null } of trackers) {
    const conditions = outputs.map(falseConditionsOf)
    const isRuledOut = conditions.length > 0 && conditions.every((found) => found.length > 0)
    // A Stop on the condition’s other branch belongs to the condition. Any other Stop refuses the run, whose values then prove nothing.
    const isRefused = stops.some(({ inputs }) => !Object.values(inputs).some(({ node }) => conditions.flat().includes(node)))
    if (isRuledOut && !isRefused) rearmed[id] = rearmedState
  }
  return rearmed
}

/** Returns a function that lists the conditions which were false in this run, and keep a step from running whatever else is missing. */
function findFalseConditions(steps: readonly BundleStep[], catalogue: Catalogue, traces: Traces): (id: string) => readonly string[] {
  const byId = stepsById(steps, catalogue)
  const found = new Map<string, readonly string[]>()

  function ofOutput({ node, port }: PortRef): readonly string[] {
    const [step, trace] = [byId.get(node), ownEntryOf(traces, node)]
    if (!step || !trace || trace.state === 'fault' || ownEntryOf(trace.outputs, port) !== undefined) return []
    const condition = findBrick(catalogue, step.brick, step.version)?.flow?.condition
    if (trace.state === 'ok' && condition) return condition.lacksValue(step.config, trace.inputs) ? [] : [node]
    return found.get(node) ?? []
  }

  for (const { id, brick, version, config, inputs } of steps) {
    const definition = findBrick(catalogue, brick, version)
    const ports = definition ? inputPorts(definition, config) : {}
    const sources = Object.entries(inputs).map(([port, from]) => ({ isJoined: ports[port]?.absent === 'omit', conditions: ofOutput(from) }))
    // A brick that joins branches is only ruled out if all of them are.
    const isJoinRuledOut = sources.every(({ isJoined, conditions }) => !isJoined || conditions.length > 0)
    found.set(id, [...new Set(sources.flatMap(({ isJoined, conditions }) => (isJoined && !isJoinRuledOut ? [] : conditions)))])
  }
  return (id) => found.get(id) ?? []
}
