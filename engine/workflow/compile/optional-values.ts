import { type Brick, inputPorts } from '../../../bricks/kit'
import { type Catalogue, findBrick } from './catalogue'
import type { Step } from './plan'

/** A step of a plan or a node of a graph, with its brick. */
export interface WiredStep extends Pick<Step, 'id' | 'config' | 'inputs'> {
  brick: Brick | undefined
  loop?: string | undefined
}

/** What happens in a run if an agree brick that is marked as optional has no value. */
export interface OptionalValue {
  node: string
  /** The steps that are skipped. */
  skipped: ReadonlySet<string>
  /**
   * A step through which the absence would do more than skip work: it runs without the value, it could have stopped the run, or it stores
   * state for work that is then skipped.
   */
  affected: WiredStep | undefined
}

const isOptional = ({ brick, config }: WiredStep): boolean => brick?.flow?.isOptional?.(config) ?? false

/** Follows the absence of each optional value through a workflow. The result does not depend on the order of the steps. */
export function traceOptionalValues(steps: readonly WiredStep[], mayBeMissing = isOptional): OptionalValue[] {
  const optional = steps.filter(mayBeMissing)
  if (optional.length === 0) return []
  const readers = new Map<string | undefined, WiredStep[]>()
  for (const step of steps)
    for (const source of new Set([step.loop, ...Object.values(step.inputs).map(({ node }) => node)]))
      readers.get(source)?.push(step) ?? readers.set(source, [step])
  const byId = new Map(steps.map((step) => [step.id, step]))
  return optional.map(({ id: node }) => {
    const empty = new Set([node])
    const reached = new Set<WiredStep>()
    for (const id of empty)
      for (const reader of readers.get(id) ?? []) {
        reached.add(reader)
        if (isSkipped(reader, empty)) empty.add(reader.id)
      }
    // A Set’s iterator also visits what is added during the loop.
    const upstream = new Set(reached)
    for (const { inputs } of upstream)
      for (const source of Object.values(inputs).flatMap((ref) => byId.get(ref.node) ?? [])) upstream.add(source)
    const affected =
      [...reached].find((step) => !isSkipped(step, empty) || step.brick?.flow?.stopsRun) ??
      [...upstream].find((step) => step.brick?.stateful && !empty.has(step.id))
    empty.delete(node)
    return { node, skipped: empty, affected }
  })
}

/** Whether the evaluator skips a step when the steps `empty` have no outputs. */
function isSkipped({ brick, config, inputs, loop }: WiredStep, empty: ReadonlySet<string>): boolean {
  if (loop !== undefined && empty.has(loop)) return true
  // The end of a loop leaves out the items that have no value, and outputs a shorter list.
  if (brick?.loop?.end === 'closes') return false
  const ports = brick && inputPorts(brick, config)
  return Object.entries(inputs).some(([port, { node }]) => empty.has(node) && ports?.[port]?.absent !== 'omit')
}

type PlanStep = Omit<WiredStep, 'brick'> & Pick<Step, 'brick' | 'version' | 'part'>
type SkippedSteps = ReadonlyMap<string, ReadonlySet<string>>

const cache = new WeakMap<readonly PlanStep[], { catalogue: Catalogue; optional: SkippedSteps }>()

/**
 * Returns the agree steps of a plan whose value may be absent, each with the steps that are then skipped. The coordinator can cause an
 * absence by its choice of observations, so a value whose absence would do more than skip work is required, whatever its setting says. The
 * compiler refuses such a workflow, but a bundle need not come from it.
 */
export function optionalValuesOf(steps: readonly PlanStep[], catalogue: Catalogue): SkippedSteps {
  const cached = cache.get(steps)
  if (cached?.catalogue === catalogue) return cached.optional
  const traced = traceMissingValues(steps, catalogue, isOptional)
  const optional = new Map(traced.flatMap(({ node, skipped, affected }) => (affected ? [] : [[node, skipped]])))
  cache.set(steps, { catalogue, optional })
  return optional
}

/** Like {@link traceOptionalValues}, for the steps of a plan. */
export function traceMissingValues(
  steps: readonly PlanStep[],
  catalogue: Catalogue,
  mayBeMissing: (step: WiredStep) => boolean,
): OptionalValue[] {
  // With a repeated id, a wire would not name one step.
  const hasUniqueIds = new Set(steps.map(({ id }) => id)).size === steps.length
  const tail = new Set<string | undefined>(steps.flatMap(({ id, part }) => (part === 'tail' ? id : [])))
  const wired = (hasUniqueIds ? steps : []).map((step) => ({
    ...step,
    brick: findBrick(catalogue, step.brick, step.version),
    // The tail ignores a loop that starts outside it.
    loop: tail.has(step.loop) ? step.loop : undefined,
  }))
  return traceOptionalValues(wired, mayBeMissing)
}
