import type { Hex, SettleAccount } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { accountOf } from '../../workflow/compile/accounts'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { passedInputs } from '../../workflow/compile/passed-inputs'
import { listedKeysOf } from '../../workflow/compile/pay-list/account-items'
import { isScheduledTimeAlone, paymentIdOf } from '../../workflow/compile/payment-id'
import type { PortRef } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { evaluate } from '../evaluate/evaluate'
import { prepare } from '../evaluate/program'
import { triggerOf } from '../schedule/due'

/** A payment that is owed at each scheduled time, so that no later run makes up for one that is missed. */
export interface OwedWrite {
  node: string
  /** The slot of its report. */
  slot: number
  account: SettleAccount
  /** Whether the owner says so. Otherwise it is inferred, and the times that the owner chose to leave out are not owed. */
  isDeclared: boolean
}

/** Returns the steps that a step depends on, itself included, in run order. */
function upstreamOf(steps: readonly BundleStep[], node: string): BundleStep[] {
  const needed = new Set([node])
  for (const { id, inputs } of steps.toReversed()) if (needed.has(id)) for (const from of Object.values(inputs)) needed.add(from.node)
  return steps.filter(({ id }) => needed.has(id))
}

/** Returns the trigger’s output that has the scheduled time, or undefined if the trigger is not a schedule. */
function scheduledOutputOf({ plan }: BundleContent, catalogue: Catalogue): PortRef | undefined {
  const step = plan.steps.find(({ part }) => part === 'trigger')
  const origins = step && findBrick(catalogue, step.brick, step.version)?.data?.origins?.(step.config)
  const [port] = Object.entries(origins ?? {}).find(([, origin]) => origin === 'schedule') ?? []
  return step && port ? { node: step.id, port } : undefined
}

/**
 * Returns the payments that each scheduled time owes: those that the owner has declared, those whose id follows from the scheduled time
 * alone, and those that have neither an id nor a condition.
 */
export function owedWritesOf(content: BundleContent, catalogue: Catalogue): OwedWrite[] {
  const { steps } = content.plan
  const fromSafe = content.settlements.filter(({ account }) => account)
  const brickOf = ({ brick, version }: BundleStep) => findBrick(catalogue, brick, version)
  const isConditional = (node: string) =>
    steps.some((step) => brickOf(step)?.flow?.stopsRun) ||
    upstreamOf(steps, node).some((step) => step.kind === 'flow' || brickOf(step)?.stateful)
  return (scheduledOutputOf(content, catalogue) ? fromSafe : []).flatMap(({ node, slot }) => {
    const account = accountOf(content, catalogue, node)
    if (!account) return []
    const isDeclared = steps.some((step) => step.id === node && brickOf(step)?.settle?.paydayInput?.(step.config))
    const isInferred = account.ids
      ? isScheduledTimeAlone(paymentIdOf(content, catalogue, node))
      : account.allowances.length > 0 && !isConditional(node)
    return isDeclared || isInferred ? [{ node, slot: slot * 256, account, isDeclared }] : []
  })
}

function dependsOnTime(content: BundleContent, catalogue: Catalogue, step: string): boolean {
  const time = scheduledOutputOf(content, catalogue)
  const readsTime = ({ inputs }: BundleStep) => Object.values(inputs).some(({ node, port }) => node === time?.node && port === time.port)
  return upstreamOf(content.plan.steps, step).some(readsTime)
}

/** Whether a feed’s value depends on the scheduled time. A late run would then publish an old value as the newest. */
export const hasDatedFeed = (content: BundleContent, catalogue: Catalogue): boolean =>
  content.settlements.some(({ node, feed }) => feed && dependsOnTime(content, catalogue, node))

/** Whether a condition before the writes depends on the scheduled time. */
export const hasTimeCondition = (content: BundleContent, catalogue: Catalogue): boolean =>
  content.plan.steps.some(
    ({ id, kind }) =>
      kind === 'flow' &&
      dependsOnTime(content, catalogue, id) &&
      !upstreamOf(content.plan.steps, id).some((step) => step.kind === 'settle'),
  )

/**
 * Returns the keys under which the module records a payday’s payment. It evaluates only the steps that compute the id, without the
 * conditions and agreements on the way. Returns undefined if the payment has no id, or if that takes more than the scheduled time.
 */
export async function paydayKeysOf(
  content: BundleContent,
  catalogue: Catalogue,
  { node, account: { ids } }: OwedWrite,
  paydayMs: number,
): Promise<Hex[] | undefined> {
  const { steps } = content.plan
  const trigger = triggerOf(content, catalogue)
  if (!ids || !trigger) return undefined
  function originOf(ref: PortRef): PortRef {
    const step = steps.find(({ id }) => id === ref.node)
    const brick = step && step.kind !== 'transform' ? findBrick(catalogue, step.brick, step.version) : undefined
    const [passed, other] = step && brick ? passedInputs({ brick, config: step.config, from: step.inputs }, ref.port) : []
    return passed && !other ? originOf(passed) : ref
  }
  const rewired = steps.map((step) => {
    const wires = Object.entries(step.inputs).filter(([port]) => (step.id === node ? port === ids.input : port !== 'run'))
    return { ...step, inputs: Object.fromEntries(wires.map(([port, from]) => [port, originOf(from)])) }
  })
  const program = prepare(upstreamOf(rewired, node), content.types, catalogue, steps)
  const { traces } = await evaluate({ program, host: {}, nowMs: paydayMs, trigger: trigger.input(paydayMs) })
  const trace = ownEntryOf(traces, node)
  const keys = trace?.state === 'ok' ? listedKeysOf(content, catalogue, node, trace.inputs) : [undefined]
  return keys.every((key) => key !== undefined) ? keys : undefined
}
