import type { Brick } from '@/bricks/kit'
import {
  type Catalogue,
  type Compiled,
  type DecodedCall,
  describeCall,
  expandGraph,
  findBrick,
  type PortRef,
  type Step,
  type TraceView,
} from '@/engine/core'
import { valueLabelOf } from '../../frequency/condition-subject'
import type { CompletedDryRun } from '../../state/dry-run'
import { traceOf } from '../trace-of'

/** A step of a dry run, with its brick and what happened to it. */
export interface RanStep extends Step {
  definition: Brick | undefined
  trace: TraceView | undefined
}

/** The steps of a dry run by their ids, in run order, and the types of their outputs. */
export interface RunFacts {
  steps: ReadonlyMap<string, RanStep>
  typeOf: (output: PortRef) => string | undefined
  /** What the user calls the value of an output. */
  labelOf: (output: PortRef) => string | undefined
  hasSeveralValues: boolean
  /** The calls that a step would make, as its contract gets them. */
  callsOf: (id: string) => DecodedCall[]
}

export function runFactsOf(
  { graph, compiled, result }: Pick<CompletedDryRun, 'graph' | 'compiled' | 'result'>,
  catalogue: Catalogue,
): RunFacts {
  const steps = compiled.plan.steps.map((step): [string, RanStep] => [
    step.id,
    { ...step, definition: findBrick(catalogue, step.brick, step.version), trace: traceOf(result, step.id, undefined) },
  ])
  const slots = result.report?.slots ?? []
  return {
    steps: new Map(steps),
    typeOf: ({ node, port }) => compiled.types[`${node}.${port}`],
    labelOf: (output) => valueLabelOf(output, expandGraph(graph).graph, catalogue),
    hasSeveralValues: Object.values(result.agreed).flatMap((ports) => Object.keys(ports)).length > 1,
    callsOf: (id) => slots.flatMap((slot) => (slot.node === id && describeCall(slot.interface, slot.payload)) || []),
  }
}

export const isOutputStep = ({ kind }: Pick<Step, 'kind'>): boolean => kind === 'settle' || kind === 'effect'

/** Whether a workflow has a brick that writes or sends. */
export const hasOutputs = ({ plan }: Compiled): boolean => plan.steps.some(isOutputStep)

/** Whether a step ran, and decided whether the bricks after it run. */
export function hasDecided({ id, kind, definition, trace }: RanStep, { steps, typeOf }: RunFacts): boolean {
  if (trace?.state !== 'ok' || (kind !== 'flow' && kind !== 'state')) return false
  const { gate, hold, withheldOutputs } = definition?.flow ?? {}
  if (gate || hold || withheldOutputs) return true
  const outputPorts = [...Object.keys(trace.outputs), ...wiredOutputs(id, steps)]
  return outputPorts.some((port) => typeOf({ node: id, port }) === 'signal')
}

const wiredOutputs = (id: string, steps: RunFacts['steps']): string[] =>
  [...steps.values()].flatMap(({ inputs }) => Object.values(inputs).flatMap(({ node, port }) => (node === id ? port : [])))
