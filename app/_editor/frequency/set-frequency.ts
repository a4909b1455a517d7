import {
  type Catalogue,
  expandGraph,
  type Frequency,
  findBrick,
  frequenciesOf,
  type Graph,
  type GraphNode,
  newestBrick,
  outermostId,
  type PortRef,
  type Wire,
} from '@/engine/core'
import { startOf } from '../edit/add-after'
import { avoidOverlap } from '../edit/layout/avoid-overlap'
import { addNode, connect, moveNodes, removeNodes, samePort } from '../edit/nodes'
import { keyBeforeGates, withKeyGates, withoutKeyGates } from './key-gates'
import { mayBeWithheld } from './key-values'
import { withUnanswered } from './unanswered'

/** The answers that the user can choose. `every_run` leaves other bricks, such as Rate limit, to decide. */
export type Choice = Exclude<Frequency['kind'], 'governed'>

const [ONLY_ONCE, DEDUPE] = ['once', 'dedupe']
/** The bricks that limit a call, which are called its guards here. Their definitions must have loaded. */
export const GUARD_BRICKS = [ONLY_ONCE, DEDUPE]
/** The most values that Dedupe can remember. */
const MAX_HISTORY = 500
/** The distance from the top of a guard to the top of its call, with room for the wire and a zone’s caption, px. */
const GUARD_STEP = 184

/**
 * Builds, changes or removes the Only once or Dedupe before a call, and closes its question. The guard keeps its id, under which its state is stored.
 * Returns undefined if that would drop a condition, change another call, or not give the answer. `per_value` needs the `key` that must be new.
 */
export function setFrequency(graph: Graph, catalogue: Catalogue, call: string, choice: Choice, key?: PortRef): Graph | undefined {
  const before = frequenciesOf(graph, catalogue)
  const wasPerValue = before.get(call)?.kind === 'per_value'
  function givesAnswer(candidate: Graph): boolean {
    const after = frequenciesOf(candidate, catalogue)
    const keepsOthers = [...before].every(([id, { kind }]) => id === call || kind === 'governed' || after.get(id)?.kind === kind)
    const answer = after.get(call)
    if (!keepsOthers || !answer) return false
    if (choice === 'per_value')
      return answer.key !== undefined && key !== undefined && samePort(keyBeforeGates(candidate, answer.key.from, call), key)
    if (choice !== 'every_run') return answer.kind === choice
    return !answer.hasGuard && !(wasPerValue && answer.key)
  }

  // A Dedupe that is not the answer may filter something else, so only an answer about values replaces it.
  const isReplaceable = (node: GraphNode) =>
    isGuard(node, catalogue) && (node.brick !== DEDUPE || wasPerValue || hasKey(graph, node, call, key))
  const guards = graph.nodes.filter((node) => before.get(call)?.governors.includes(node.id) && isReplaceable(node))
  const own = guards.find((guard) => guard.brick === guardFor(choice) && outputsBehind(graph, catalogue, guard.id).length === 1)
  function* candidates(): Generator<Graph | undefined> {
    yield graph
    if (own && (choice === 'once' || choice === 'on_change')) yield withSettings(graph, catalogue, own, choice)
    const unguarded = guards.reduce<Graph | undefined>(
      (now, guard) => now && withoutGuard(withoutKeyGates(now, guard.id, call), catalogue, guard.id, call),
      graph,
    )
    const config = own && hasKey(graph, own, call, key) ? own.config : settingsFor(choice)
    const guard = { brick: guardFor(choice), config, key, former: own }
    const guarded = unguarded && choice !== 'every_run' ? withGuard(unguarded, catalogue, call, guard) : unguarded
    const dedupe = guarded && choice === 'per_value' ? sourceOf(guarded, call, 'run') : undefined
    yield guarded && dedupe ? withKeyGates(guarded, catalogue, dedupe.node, call) : guarded
  }
  for (const candidate of candidates())
    if (candidate && givesAnswer(candidate)) return withUnanswered(candidate, graph.meta.unanswered?.filter((id) => id !== call) ?? [])
  return undefined
}

/**
 * Moves a guard back to the end of its call’s conditions, if an edit has put a condition behind it. That condition could not re-arm the
 * guard, so the call would no longer happen each time its conditions become true. Behind Dedupe, it would use up the values that it rejects.
 */
export function keepGuardsLast(before: Graph, after: Graph, catalogue: Catalogue): Graph {
  if (before.wires === after.wires || !after.nodes.some((node) => isGuard(node, catalogue))) return after
  const [was, is] = [frequenciesOf(before, catalogue), frequenciesOf(after, catalogue)]
  const usesOtherOutput = (guard: string) =>
    after.wires.some(({ from }) => from.node === guard && !before.wires.some((wire) => samePort(wire.from, from)))
  return [...was].reduce((graph, [id, { kind, key }]) => {
    if (is.get(id)?.kind !== 'governed') return graph
    if (kind === 'on_change') return setFrequency(graph, catalogue, id, kind) ?? graph
    if (!key || usesOtherOutput(key.node)) return graph
    const value = sourceOf(graph, key.node, 'value')
    return setFrequency(graph, catalogue, id, 'per_value', value && keyBeforeGates(graph, value, id)) ?? graph
  }, after)
}

const isGuard = ({ brick, version }: GraphNode, catalogue: Catalogue): boolean =>
  brick === DEDUPE || findBrick(catalogue, brick, version)?.state?.writesOnce === true

const guardFor = (choice: Choice): string => (choice === 'per_value' ? DEDUPE : ONLY_ONCE)

function hasKey(graph: Graph, guard: GraphNode, call: string, key: PortRef | undefined): boolean {
  const value = sourceOf(graph, guard.id, 'value')
  return key !== undefined && value !== undefined && samePort(keyBeforeGates(graph, value, call), key)
}

function settingsFor(choice: Choice): GraphNode['config'] {
  if (choice === 'per_value') return { keep: MAX_HISTORY }
  return choice === 'on_change' ? { rearm: true } : {}
}

function withSettings(graph: Graph, catalogue: Catalogue, guard: GraphNode, choice: Choice): Graph {
  const version = newestBrick(catalogue, guard.brick)?.version ?? guard.version
  return { ...graph, nodes: graph.nodes.map((node) => (node === guard ? { ...node, version, config: settingsFor(choice) } : node)) }
}

/** Returns a brick and all that follow it. */
function downstreamOf({ wires }: Graph, id: string): Set<string> {
  const found = new Set([id])
  for (const source of found) for (const { from, to } of wires) if (from.node === source) found.add(to.node)
  return found
}

/** Returns the writes, messages and custom bricks that follow a brick, without the steps that only wait for such a write. */
function outputsBehind(graph: Graph, catalogue: Catalogue, id: string): string[] {
  const behind = downstreamOf(graph, id)
  const outputs = expandGraph(graph).graph.nodes.filter(({ brick, version }) => {
    const kind = findBrick(catalogue, brick, version)?.kind
    return kind === 'settle' || kind === 'effect'
  })
  const ids = outputs.map((node) => outermostId(expandGraph(graph), node.id)).filter((output) => behind.has(output))
  return ids.filter((output) => !ids.some((other) => other !== output && downstreamOf(graph, other).has(output)))
}

const sourceOf = ({ wires }: Graph, node: string, port: string): PortRef | undefined =>
  wires.find(({ to }) => samePort(to, { node, port }))?.from

const isTrigger = (graph: Graph, catalogue: Catalogue, { node }: PortRef): boolean =>
  graph.nodes.some(({ id, brick, version }) => id === node && findBrick(catalogue, brick, version)?.kind === 'trigger')

/** Leads a call’s wires around a guard, which is removed unless others need it. Undefined if the call would lose one of the guard’s inputs. */
function withoutGuard(graph: Graph, catalogue: Catalogue, guard: string, call: string): Graph | undefined {
  const isShared = outputsBehind(graph, catalogue, guard).length > 1
  const [run, value] = [sourceOf(graph, guard, 'run'), sourceOf(graph, guard, 'value')]
  const wires = graph.wires.flatMap((wire): Wire[] => {
    if (wire.from.node !== guard || (isShared && wire.to.node !== call)) return [wire]
    const from = wire.from.port === 'value' ? value : run
    return from ? [{ from, to: wire.to }] : []
  })
  let bypassed = isShared ? { ...graph, wires } : removeNodes({ ...graph, wires }, new Set([guard])).graph
  const reachesCall = (output: PortRef) =>
    bypassed.wires.some(({ from, to }) => samePort(from, output) && downstreamOf(bypassed, to.node).has(call))
  if (run && !reachesCall(run) && !sourceOf(bypassed, call, 'run')) bypassed = connect(bypassed, run, { node: call, port: 'run' }).graph
  // A value that the guard only looked at is no loss, unless its absence could skip the call.
  const isValueNeeded = value && (!run || mayBeWithheld(value, graph, catalogue))
  const keepsInputs = [run, isValueNeeded ? value : undefined].every(
    (input) => !input || reachesCall(input) || isTrigger(graph, catalogue, input),
  )
  return keepsInputs ? bypassed : undefined
}

interface NewGuard {
  brick: string
  config: GraphNode['config']
  key: PortRef | undefined
  /** The guard whose id and name it takes. */
  former: GraphNode | undefined
}

/** Puts a guard directly before a call, in the wire that starts it. */
function withGuard(graph: Graph, catalogue: Catalogue, call: string, guard: NewGuard): Graph | undefined {
  const { config, key, former } = guard
  const brick = newestBrick(catalogue, guard.brick)
  const start = sourceOf(graph, call, 'run') ?? startOf(graph, catalogue, undefined)
  const target = graph.nodes.find(({ id }) => id === call)
  if (!brick || !start || !target) return undefined
  const { x, y } = target.position
  const added = addNode(graph, brick, { x, y: y - GUARD_STEP }, config)
  const id = former?.id ?? added.id
  const nodes = added.graph.nodes.map((node) => (node.id === added.id ? { ...node, id, ...(former?.name && { name: former.name }) } : node))
  const started = connect({ ...added.graph, nodes }, start, { node: id, port: 'run' }).graph
  const keyed = key ? connect(started, key, { node: id, port: 'value' }).graph : started
  const above = { graph: connect(keyed, { node: id, port: 'pass' }, { node: call, port: 'run' }).graph }
  const isBelowStart = graph.nodes.some((node) => node.id === start.node && node.position.y + GUARD_STEP <= y - GUARD_STEP)
  if (isBelowStart && avoidOverlap(graph, above, catalogue) === above) return above.graph
  // Signals run downwards, so the guard takes the place of the call, which moves below it.
  const positions = new Map([
    [id, { x, y }],
    [call, { x, y: y + GUARD_STEP }],
  ])
  return avoidOverlap(graph, { ...moveNodes(above.graph, positions), selection: [call] }, catalogue).graph
}
