import { type Brick, type InputTypes, inputPorts, isDecimal, refuseValue, type WorkflowFacts } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import { type NextRunClock, nextRunClockOf } from './next-run'
import { wireName } from './wire-name'
import { workflowFactsOf } from './workflow-facts'

/** Where one input of a step gets its value. */
export interface Source {
  port: string
  node: string
  nodePort: string
  /** The index of the source step, or −1 if it is outside this program, in which case its value can only come from `known`. */
  from: number
  /** True if the brick still runs when this value is missing. */
  omit: boolean
}

/** Why a value does not fit its port; undefined when it does. */
type Check = (value: unknown) => string | undefined

/** A step with its brick, wires and checks resolved, which are the same in every run. */
export interface PreparedStep {
  step: BundleStep
  /** Undefined if this installation does not have the brick. */
  brick: Brick | undefined
  sources: readonly Source[]
  /** Indexes of the steps that wait for this one, ascending. */
  dependents: readonly number[]
  /** How many different steps of the program it waits for. */
  waits: number
  /** Index of the step that opens the loop it belongs to. */
  loop: number | undefined
  checks: ReadonlyMap<string, Check>
  /** The type of every `node.port`, as in a bundle. */
  types: Readonly<Record<string, string>>
  /** Returns the display name of the value wired to an input port. */
  inputName(port: string): string | undefined
  workflowFacts(): WorkflowFacts
  nextRunMs: NextRunClock
}

/** Steps ready to run, any number of times. */
export type Program = readonly PreparedStep[]

/**
 * Looks up bricks, wires and output checks once. Steps are in run order. A wire from a later step, which the compiler never produces,
 * carries no value. `types` maps `node.port` to type strings, as in a bundle. `plan` is the whole plan that `steps` are part of.
 */
export function prepare(
  steps: readonly BundleStep[],
  types: Readonly<Record<string, string>>,
  catalogue: Catalogue,
  plan: readonly BundleStep[] = steps,
): Program {
  const indexes = new Map(steps.map(({ id }, index) => [id, index]))
  const checks = new Map<string, Map<string, Check>>(steps.map(({ id }) => [id, new Map()]))
  for (const [portKey, type] of Object.entries(types)) {
    const dot = portKey.lastIndexOf('.')
    checks.get(portKey.slice(0, dot))?.set(portKey.slice(dot + 1), checkOf(type))
  }
  // Each step keeps a reference to its list of dependents, which later steps fill in.
  const dependents: number[][] = steps.map(() => [])
  return steps.map((step, index): PreparedStep => {
    const brick = findBrick(catalogue, step.brick, step.version)
    const ports = brick && inputPorts(brick, step.config)
    const waitsFor = new Set<number>()
    const sources = Object.entries(step.inputs).map(([port, ref]): Source => {
      const found = indexes.get(ref.node) ?? -1
      const from = found < index ? found : -1
      if (from >= 0) waitsFor.add(from)
      return { port, node: ref.node, nodePort: ref.port, from, omit: ports?.[port]?.absent === 'omit' }
    })
    for (const from of waitsFor) dependents[from]?.push(index)
    const names = new Map<string, string | undefined>()
    let facts: WorkflowFacts | undefined
    let nextRunClock: NextRunClock | undefined
    const loop = step.loop === undefined ? undefined : indexes.get(step.loop)
    return {
      step,
      brick,
      sources,
      dependents: dependents[index] ?? [],
      waits: waitsFor.size,
      loop,
      checks: checks.get(step.id) ?? new Map(),
      types,
      inputName(port) {
        const wire = step.inputs[port]
        if (wire && !names.has(port)) names.set(port, wireName(wire, plan, catalogue))
        return names.get(port)
      },
      workflowFacts() {
        facts ??= workflowFactsOf(step.id, plan, catalogue)
        return facts
      },
      nextRunMs(trigger, nowMs) {
        nextRunClock ??= nextRunClockOf(step.id, plan, catalogue)
        return nextRunClock(trigger, nowMs)
      },
    }
  })
}

/** Returns the wire types at a step’s inputs. */
export function inputTypesOf(step: BundleStep, types: Readonly<Record<string, string>>): InputTypes {
  return Object.fromEntries(
    Object.entries(step.inputs).flatMap(([input, { node, port }]) => {
      const type = types[`${node}.${port}`]
      return type === undefined ? [] : [[input, typeOf(type)]]
    }),
  )
}

const checkDecimal: Check = (value) => (isDecimal(value) ? undefined : 'expected a decimal')

function checkOf(text: string): Check {
  const type = typeOf(text)
  return type.kind === 'decimal' ? checkDecimal : (value) => refuseValue(type, value)
}
