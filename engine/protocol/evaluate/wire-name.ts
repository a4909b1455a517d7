import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { cachePerPlan } from './per-plan'

type Wire = BundleStep['inputs'][string]

/** Port names that say nothing about the value that they carry. */
const GENERIC_PORTS = new Set(['value', 'result', 'price'])

/** The step that made a value, and the port at which it did. */
interface Origin {
  step: BundleStep
  port: string
}

const keyOf = ({ step, port }: Origin): string => `${step.id}.${port}`

const indexPlan = cachePerPlan((plan, catalogue) => {
  const sources = new Map<string, { step: BundleStep; passed: Origin | undefined }>()
  function originOf({ node, port }: Wire): Origin | undefined {
    const source = sources.get(node)
    return source && GENERIC_PORTS.has(port) && source.passed ? source.passed : source && { step: source.step, port }
  }
  const feedNames = new Map<string, string>()
  for (const step of plan) {
    const { flow, data, settle } = findBrick(catalogue, step.brick, step.version) ?? {}
    const input = step.inputs.value && originOf(step.inputs.value)
    const keepsValue = step.kind === 'agree' || flow?.gate || flow?.hold || flow?.checksAge || flow?.passesValue?.(step.config)
    const keepsQuantity = keepsValue || (input && step.kind === 'transform' && data?.decimalShift?.(step.config)?.places === 0)
    // A step whose input is no earlier step, which only a malformed plan has, has no name.
    if (!keepsValue || input || !step.inputs.value) sources.set(step.id, { step, passed: keepsQuantity ? input : undefined })
    const description = settle?.feed?.(step.config, {})?.description
    if (input && description && !GENERIC_PORTS.has(description) && !feedNames.has(keyOf(input))) feedNames.set(keyOf(input), description)
  }
  return { originOf, feedNames }
})

/**
 * Names the value on a wire in the user’s words, for explanations. The name is the first of: the description of a feed that gets the value;
 * the source’s port, such as `upkeepNeeded`; the source brick’s `outputName`, such as a pair or a CSV column; the source step’s id, unless
 * that is only the brick’s type. Agree bricks, and those that only check or round a value, pass on the name of their input. Returns
 * undefined if the source is not in `plan`, as when a brick runs alone.
 */
export function wireName(wire: Wire, plan: readonly BundleStep[], catalogue: Catalogue): string | undefined {
  const { originOf, feedNames } = indexPlan(plan, catalogue)
  const origin = originOf(wire)
  if (!origin) return undefined
  const { step, port } = origin
  const feedName = feedNames.get(keyOf(origin))
  if (feedName) return feedName
  // A trigger’s ports are the fields of what it detected, such as the `value` of a Transfer event.
  if (step.part === 'trigger' || !GENERIC_PORTS.has(port)) return port
  const ownName = findBrick(catalogue, step.brick, step.version)?.data?.outputName?.(step.config)
  if (ownName || port === 'price') return ownName || port
  return step.id.replace(/-?\d+$/, '') === step.brick ? 'the value' : step.id
}

/** Returns the step that made the value on a wire, before the steps that only agree on it, check it or round it. */
export const wireOrigin = (wire: Wire, plan: readonly BundleStep[], catalogue: Catalogue): Origin | undefined =>
  indexPlan(plan, catalogue).originOf(wire)
