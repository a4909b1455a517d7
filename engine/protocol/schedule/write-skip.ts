import { inputPorts } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import type { PortRef } from '../../workflow/graph/graph'

/**
 * Returns how long each write of a scheduled workflow may be skipped, in ms, by the id of its step: a brick’s heartbeat, or 0 if every run
 * writes. A write that happens only when a condition holds is left out.
 */
export function writeSkipsOf({ plan, types, settlements }: BundleContent, catalogue: Catalogue): Map<string, number> {
  const steps = new Map(plan.steps.map((step) => [step.id, step]))
  const brickOf = ({ brick, version }: BundleStep) => findBrick(catalogue, brick, version)
  const gateOf = ({ inputs }: BundleStep) => {
    const gate = steps.get(inputs.run?.node ?? '')
    return gate?.part === 'trigger' ? undefined : gate
  }
  const conditional = new Set<string>()
  function mayBeEmpty({ node, port }: PortRef): boolean {
    const source = steps.get(node)
    if (conditional.has(node)) return true
    return (
      source?.kind === 'state' && (types[`${node}.${port}`] === 'signal' || brickOf(source)?.flow?.withheldOutputs?.includes(port) === true)
    )
  }
  function isConditional(step: BundleStep): boolean {
    const brick = brickOf(step)
    // A stateful brick runs without its optional inputs, such as a reset. Other bricks need one of theirs.
    const ports = brick?.stateful ? inputPorts(brick, step.config) : {}
    return (
      gateOf(step) !== undefined || Object.entries(step.inputs).some(([port, from]) => ports[port]?.absent !== 'omit' && mayBeEmpty(from))
    )
  }
  for (const step of plan.steps) if (step.part === 'tail' && isConditional(step)) conditional.add(step.id)
  const waiting = new Set<string>()
  for (const step of plan.steps)
    if (brickOf(step)?.flow?.suspendsHeartbeat || Object.values(step.inputs).some(({ node }) => waiting.has(node))) waiting.add(step.id)
  const canStop = plan.steps.some((step) => brickOf(step)?.flow?.stopsRun)

  const skips = new Map<string, number>()
  for (const { node, feed, account } of settlements) {
    // A Safe’s list may be empty, or paid already.
    if (waiting.has(node) || account) continue
    const write = steps.get(node)
    const gate = write && gateOf(write)
    const heartbeat = gate && brickOf(gate)?.flow?.heartbeat?.(gate.config)
    if (heartbeat) skips.set(node, heartbeat.everyMs)
    // A stopped run leaves a feed stale, whereas a keeper stops whenever its contract needs no call.
    else if (!conditional.has(node) && (feed || !canStop)) skips.set(node, 0)
  }
  return skips
}

/** Returns the writes that have a heartbeat, by the id of their step, each with the time that it is allowed to land, in ms. */
export function landingTimesOf({ plan, settlements }: BundleContent, catalogue: Catalogue): Map<string, number> {
  const steps = new Map(plan.steps.map((step) => [step.id, step]))
  return new Map(
    settlements.flatMap(({ node }): [string, number][] => {
      const gate = steps.get(steps.get(node)?.inputs.run?.node ?? '')
      const landingMs = gate && findBrick(catalogue, gate.brick, gate.version)?.flow?.heartbeat?.(gate.config).landingMs
      return landingMs === undefined ? [] : [[node, landingMs]]
    }),
  )
}
