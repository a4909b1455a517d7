import { type Brick, type Fault, type WireType, withoutOption } from '../../../bricks/kit'
import { derivedSteps } from '../../protocol/evaluate/evaluate'
import { type Program, prepare } from '../../protocol/evaluate/program'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import type { PortRef } from '../../workflow/graph/graph'
import { ancestorsOf } from '../dry-run/dry-stage'

/** The steps before agreement that can reject or change the history’s value, such as Bound, or a Condition with a Stop. */
export interface Guards {
  /** Undefined if no such step can be replayed. The history replaces `entry`, and `exit` is what the workers then agree on. */
  replayed: { entry: PortRef; type: WireType; exit: PortRef; program: Program } | undefined
  /** Applies the range of the source brick whose output the history replaces. */
  refuse(amount: string): Fault | undefined
  /** The steps that need more than the history’s value, such as a timestamp, another source, or the value before a conversion. */
  notReplayed: readonly BundleStep[]
}

/** Finds the guards of the agreed value `source`. */
export function guardsOf({ plan, types }: BundleContent, catalogue: Catalogue, source: PortRef | undefined): Guards {
  const { steps } = plan
  const stepAt = (ref: PortRef | undefined) => steps.find(({ id }) => id === ref?.node)
  const brickOf = ({ brick, version }: BundleStep): Brick | undefined => findBrick(catalogue, brick, version)
  function numberTypeAt(ref: PortRef | undefined): WireType | undefined {
    const type = ref && withoutOption(typeOf(types[`${ref.node}.${ref.port}`] ?? 'json'))
    return type?.kind === 'decimal' || type?.kind === 'price' ? type : undefined
  }
  const isPure = ({ part, kind, loop }: BundleStep) => part === 'head' && (kind === 'transform' || kind === 'flow') && loop === undefined
  const keepsQuantity = (step: BundleStep) =>
    isPure(step) &&
    brickOf(step)?.data?.decimalShift?.(step.config)?.places === 0 &&
    numberTypeAt(step.inputs.value) !== undefined &&
    (brickOf(step)?.flow?.checksAge || Object.keys(step.inputs).every((port) => port === 'value' || port === 'run'))

  // The history enters as far upstream as the value is still the same quantity.
  const exit = source?.port === 'value' ? stepAt(source)?.inputs.value : undefined
  const chain = new Map<string, BundleStep>()
  let entry = exit
  for (let step = stepAt(entry); entry?.port === 'value' && step?.inputs.value && keepsQuantity(step); step = stepAt(entry)) {
    entry = step.inputs.value
    chain.set(step.id, { ...step, inputs: { value: entry } })
  }

  const derived = new Set(derivedSteps(steps, catalogue))
  const runnable: BundleStep[] = []
  const isKnown = ({ node, port }: PortRef) => (node === entry?.node && port === entry.port) || runnable.some(({ id }) => id === node)
  for (const step of steps) {
    const canRun = derived.has(step) || (isPure(step) && !brickOf(step)?.flow?.checksAge && Object.values(step.inputs).every(isKnown))
    if (step.id !== entry?.node && (chain.has(step.id) || canRun)) runnable.push(chain.get(step.id) ?? step)
  }
  const stops = steps.filter((step) => step.part === 'head' && !derived.has(step) && brickOf(step)?.flow?.stopsRun)
  const needed = new Set([
    ...chain.keys(),
    ...stops.flatMap((stop) => (runnable.includes(stop) ? [...ancestorsOf(runnable, stop.id)] : [])),
  ])
  const toReplay = runnable.filter(({ id }) => needed.has(id))
  // A history has no timestamps of the source, so an age check lets every value pass.
  const program = prepare(toReplay, types, catalogue, steps).map((one) =>
    one.brick?.flow?.checksAge ? { ...one, brick: { ...one.brick, execute: passValue } } : one,
  )

  const before = source ? ancestorsOf(steps, source.node) : new Set<string>()
  // Of the bricks that take no number, those that only read a reply are left out. A List or a Script has rules of its own.
  function mayAlter(step: BundleStep): boolean {
    const { data, needs = [] } = brickOf(step) ?? {}
    return data?.listUse !== undefined || needs.length > 0 || (!data?.fullListLength && Object.values(step.inputs).some(numberTypeAt))
  }
  const notReplayed = steps.filter((step) => {
    if (stops.includes(step)) return !toReplay.includes(step)
    if (brickOf(step)?.source?.refuseAmount) return before.has(step.id)
    if (step.part !== 'head' || step.kind === 'observe' || derived.has(step) || !before.has(step.id)) return false
    return brickOf(step)?.flow?.checksAge || (mayAlter(step) && !toReplay.some(({ id }) => id === step.id))
  })
  const type = numberTypeAt(entry)
  const origin = stepAt(entry)
  const traits = origin && brickOf(origin)?.source
  const refuse = (amount: string) => traits?.refuseAmount?.(origin?.config, amount)
  const hasEffect = traits?.refuseAmount || program.some(({ brick }) => !brick?.flow?.checksAge)
  return { replayed: hasEffect && entry && exit && type ? { entry, type, exit, program } : undefined, refuse, notReplayed }
}

const passValue: NonNullable<Brick['execute']> = ({ inputs }) => ({ value: inputs.value ?? null })
