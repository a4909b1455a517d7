import type { Brick } from '@/bricks/kit'
import { type Catalogue, type Compiled, findBrick, type PortRef, type Step, type TraceView } from '@/engine/core'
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
}

export function runFactsOf({ compiled, result }: Pick<CompletedDryRun, 'compiled' | 'result'>, catalogue: Catalogue): RunFacts {
  const steps = compiled.plan.steps.map((step): [string, RanStep] => [
    step.id,
    { ...step, definition: findBrick(catalogue, step.brick, step.version), trace: traceOf(result, step.id, undefined) },
  ])
  return { steps: new Map(steps), typeOf: ({ node, port }) => compiled.types[`${node}.${port}`] }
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
