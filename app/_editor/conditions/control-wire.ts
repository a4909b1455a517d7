import { definitionOf } from '@/app/_graph/custom-bricks'
import type { Brick } from '@/bricks/kit'
import { type Catalogue, expandGraph, findBrick, type Graph, outermostId, type PortRef, type Wire } from '@/engine/core'
import { reaches } from '../edit/compatible'
import { connect, samePort } from '../edit/nodes'
import { allOf, canHold, implies, type Requirement } from './requirement'
import { drawnConditionsOf, isWrite, type RunConditions } from './run-conditions'

/** A graph in which a brick waits for two signals, because one of the deciding bricks waits for the other. */
export interface Chaining {
  graph: Graph
  /** The other bricks on the canvas that then run less often. */
  affected: string[]
}

/** A second control wire that the user has to decide on. `old` is the signal that the input has. */
export interface ControlQuestion {
  kind: 'ask'
  /** The brick that the user drew the wire to. `wire` ends at its Only once, if it has one. */
  target: string
  wire: Wire
  old: PortRef
  isExclusive: boolean
  /** The best way to make both hold, if there is one. */
  both: Chaining | undefined
}

/** What drawing a wire comes to. `implied` changes nothing, because the input’s signal fires only when the new one does. */
export type WirePlan = { kind: 'connect'; graph: Graph } | { kind: 'chain' | 'implied'; graph: Graph; old: PortRef } | ControlQuestion

/**
 * Decides how to draw a wire. A second wire into the input that starts a brick adds its condition to the first. Any other input takes one
 * wire, so the new one replaces the old.
 *
 * @example
 * // Feed write waits for a Condition. The Condition’s wire moves to Deviation, and Feed write waits for that.
 * planWire(graph, catalogue, { from: { node: 'deviation', port: 'pass' }, to: { node: 'feed', port: 'run' } }) // { kind: 'chain', … }
 */
export function planWire(graph: Graph, catalogue: Catalogue, wire: Wire): WirePlan {
  const { from, to } = wire
  const old = sourceAt(graph, to)
  const replaced: WirePlan = { kind: 'connect', graph: connect(graph, from, to).graph }
  if (!old || controlInputOf(graph, catalogue, to.node)?.port !== to.port) return replaced
  // Disabled bricks count, so that their conditions hold again once they are enabled.
  const before = drawnConditionsOf(graph, catalogue)
  const [existing, added] = [before.ofOutput(old), before.ofOutput(from)]
  if (implies(added, existing)) return replaced
  if (implies(existing, added)) return { kind: 'implied', graph, old }
  const wanted = allOf([existing, added])
  const isExclusive = !wanted.some(canHold)
  const both = isExclusive ? undefined : bestChaining({ graph, catalogue, before, wanted }, wire, old)
  if (both?.affected.length === 0) return { kind: 'chain', graph: both.graph, old }
  // No answer may let a call bypass its own Only once or Dedupe, so the question is about the signal before that brick.
  const { writesOnce, storedKeys } = before.bricks.get(old.node)?.brick.state ?? {}
  const limitsRepeats = writesOnce === true || storedKeys !== undefined
  const isOwn = graph.wires.every((other) => other.from.node !== old.node || other.to.node === to.node)
  const asksEarlier = limitsRepeats && isOwn && !reaches(graph, old.node, from.node)
  const earlier = asksEarlier ? planWire(graph, catalogue, { from, to: { node: old.node, port: 'run' } }) : undefined
  if (earlier?.kind === 'ask') return { ...earlier, target: to.node }
  return { kind: 'ask', target: to.node, wire, old, isExclusive, both }
}

const sourceAt = ({ wires }: Graph, input: PortRef): PortRef | undefined => wires.find(({ to }) => samePort(to, input))?.from

/** Returns the input that starts a brick. A trigger has none, and a custom brick may have none or give it another name. */
export function controlInputOf({ nodes }: Graph, catalogue: Catalogue, id: string): PortRef | undefined {
  const node = nodes.find((one) => one.id === id)
  const brick = node && findBrick(catalogue, node.brick, node.version)
  const definition = definitionOf(brick)
  if (!definition) return brick?.kind === 'trigger' ? undefined : { node: id, port: 'run' }
  const signals = definition.inputs.filter(({ type }) => type === 'signal')
  const input = signals.find(({ name }) => name === 'run') ?? signals[0]
  return input && { node: id, port: input.name }
}

interface ChainingTask {
  graph: Graph
  catalogue: Catalogue
  before: RunConditions
  /** The conditions of both signals together. */
  wanted: Requirement
}

/** Tries each way to put one signal’s chain of deciding bricks into the other’s, and returns the one with the fewest drawbacks. */
function bestChaining(task: ChainingTask, { from, to }: Wire, old: PortRef): Chaining | undefined {
  const candidates = [...chainings(task, to, from, old), ...chainings(task, to, old, from)].flatMap(({ graph, last }) => {
    const after = drawnConditionsOf(graph, task.catalogue)
    const keepsAll = [...after.bricks].every(([id, { requirement }]) => implies(requirement, task.before.bricks.get(id)?.requirement ?? []))
    if (!keepsAll || !implies(after.ofOutput(last), task.wanted)) return []
    return [{ graph, affected: affectedBricks(graph, task.before, after, to.node), misordered: countMisordered(after, task.wanted) }]
  })
  const [best] = candidates.sort((a, b) => a.misordered - b.misordered || a.affected.length - b.affected.length)
  return best && { graph: best.graph, affected: best.affected }
}

/**
 * Returns the graphs in which `last` starts the target, and `earlier` enters the chain that leads to `last`. The signal that it displaces
 * there moves to the chain of `earlier`, or is dropped.
 */
function chainings({ graph, catalogue }: ChainingTask, target: PortRef, last: PortRef, earlier: PortRef) {
  const started = connect(graph, last, target).graph
  const withWire = (base: Graph, from: PortRef, to: PortRef) => (reaches(base, to.node, from.node) ? [] : [connect(base, from, to).graph])
  const graphs = chainInputs(graph, catalogue, last).flatMap((input) => {
    const displaced = sourceAt(graph, input)
    return withWire(started, earlier, input).flatMap((entered) => [
      entered,
      ...(displaced ? chainInputs(graph, catalogue, earlier).flatMap((head) => withWire(entered, displaced, head)) : []),
    ])
  })
  return graphs.map((chained) => ({ graph: chained, last }))
}

/** The control inputs of the brick that gives a signal, of the brick that starts that one, and so on. */
function chainInputs(graph: Graph, catalogue: Catalogue, signal: PortRef): PortRef[] {
  const inputs: PortRef[] = []
  let source: PortRef | undefined = signal
  while (source) {
    const input = controlInputOf(graph, catalogue, source.node)
    if (!input || inputs.some((known) => samePort(known, input))) break
    inputs.push(input)
    source = sourceAt(graph, input)
  }
  return inputs
}

/** Returns the bricks that now run less often, except the target, what follows it, and the bricks that only work for it. */
function affectedBricks(graph: Graph, before: RunConditions, after: RunConditions, target: string): string[] {
  const expansion = expandGraph(graph)
  const affected = [...after.bricks].flatMap(([innerId, { brick, requirement }]) => {
    if (implies(before.bricks.get(innerId)?.requirement ?? [], requirement)) return []
    const id = outermostId(expansion, innerId)
    const worksForTarget = reaches(graph, id, target) && !mattersByItself(brick)
    return worksForTarget || reaches(graph, target, id) ? [] : [id]
  })
  return [...new Set(affected)]
}

const mattersByItself = (brick: Brick): boolean =>
  isWrite(brick) || brick.kind === 'observe' || brick.kind === 'agree' || watchesEveryRun(brick)

/** Whether a brick follows a value from run to run, as Hysteresis does, and so gives other results if it misses some. */
const watchesEveryRun = ({ stateful, state }: Brick): boolean =>
  stateful === true && !state?.preventsRepeats && state?.accumulatingOutputs?.length !== 0

/**
 * How late in a chain a brick belongs. One that remembers what it let through, such as Rate limit, must not count a run that a later
 * condition drops. One that says how often a call happens comes last of all.
 */
function rankOf(brick: Brick): number {
  if (brick.state?.writesOnce || brick.state?.preventsRepeats) return 2
  return brick.stateful && !watchesEveryRun(brick) ? 1 : 0
}

/** Counts the pairs of deciding bricks in which the one that belongs later does not wait for the other. */
function countMisordered({ bricks }: RunConditions, wanted: Requirement): number {
  const ids = new Set(wanted.flatMap((clause) => [...clause.values()].map(({ node }) => node)))
  const deciders = [...ids].flatMap((id) => bricks.get(id) ?? []).filter(({ brick }) => !isWrite(brick))
  const waitsFor = (requirement: Requirement, id: string) =>
    requirement.some((clause) => [...clause.values()].some(({ node }) => node === id))
  return deciders.flatMap((late) =>
    deciders.filter((early) => rankOf(late.brick) > rankOf(early.brick) && !waitsFor(late.requirement, early.node.id)),
  ).length
}
