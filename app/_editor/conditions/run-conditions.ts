import type { Brick, InputPort } from '@/bricks/kit'
import {
  bypass,
  type Catalogue,
  expandGraph,
  findBrick,
  type Graph,
  type GraphNode,
  innerOutput,
  type PortRef,
  runOrder,
} from '@/engine/core'
import { decisionsOf } from './brick-decisions'
import { ALWAYS, allOf, anyOf, clauseOf, type Requirement } from './requirement'

/** A built-in brick of a graph, with what must hold for it to run. */
export interface ConditionedBrick {
  node: GraphNode
  brick: Brick
  requirement: Requirement
  /** The inputs that have a wire. */
  wiredInputs: readonly string[]
}

/** When each brick of a graph runs. Custom bricks are expanded, so `bricks` has the bricks inside them. */
export interface RunConditions {
  bricks: ReadonlyMap<string, ConditionedBrick>
  /** Returns what must hold for an output to have a value, or for a signal to fire. */
  ofOutput: (output: PortRef) => Requirement
}

/** Returns when the bricks of a graph run. Disabled bricks are bypassed, as in a run. */
export const runConditionsOf = (graph: Graph, catalogue: Catalogue): RunConditions => trace(graph, catalogue, bypass)

/** Like {@link runConditionsOf}, as if every brick were enabled. */
export const drawnConditionsOf = (graph: Graph, catalogue: Catalogue): RunConditions => trace(graph, catalogue, (expanded) => expanded)

function trace(canvasGraph: Graph, catalogue: Catalogue, prepare: (expanded: Graph) => Graph): RunConditions {
  const expansion = expandGraph(canvasGraph)
  const graph = prepare(expansion.graph)
  const nodes = new Map(graph.nodes.map((node) => [node.id, node]))
  const entering = new Map(graph.nodes.map(({ id }) => [id, new Map<string, PortRef>()]))
  for (const { from, to } of graph.wires) entering.get(to.node)?.set(to.port, from)
  const bricks = new Map<string, ConditionedBrick>()

  function ofOutput(output: PortRef): Requirement {
    const { node: id, port } = innerOutput(expansion, output)
    const source = bricks.get(id)
    if (!source) return ALWAYS
    const { node, brick, requirement } = source
    const { branchOf, failsInstead } = decisionsOf(brick, node.config)
    const branch = branchOf(port)
    if (branch === undefined) return requirement
    // The branch for a failure is taken when a check before it does not pass.
    const before = brick.flow?.catchesFaults ? withoutFailingChecks(requirement) : requirement
    return allOf([before, [clauseOf([{ node: id, brick: brick.id, branch, failsInstead }])]])
  }

  const { order, cyclic } = runOrder(graph)
  for (const id of [...order, ...cyclic]) {
    const node = nodes.get(id)
    const brick = node && findBrick(catalogue, node.brick, node.version)
    if (!node || !brick) continue
    const { inputs } = decisionsOf(brick, node.config)
    const wires = [...(entering.get(id) ?? [])].map(([port, from]) => ({ port, input: inputs[port], requirement: ofOutput(from) }))
    const needed = wires.filter((wire) => !isJoined(wire)).map(({ requirement }) => requirement)
    // A brick that joins branches needs one of them. An input that it can do without altogether, such as a reset, asks for nothing.
    const joined = wires.filter(isJoined)
    if (joined.some(({ input }) => !input?.optional)) needed.push(anyOf(joined.map(({ requirement }) => requirement)))
    bricks.set(id, { node, brick, requirement: allOf(needed), wiredInputs: wires.map(({ port }) => port) })
  }
  return { bricks, ofOutput }
}

/** A brick that runs without its signal, as Answer does, then only reports a failure. So that signal is still its condition. */
const isJoined = ({ port, input }: { port: string; input: InputPort | undefined }): boolean => input?.absent === 'omit' && port !== 'run'

const withoutFailingChecks = (requirement: Requirement): Requirement =>
  requirement.map((clause) => clauseOf([...clause.values()].filter(({ failsInstead }) => !failsInstead)))

/** Whether a brick writes to a chain or sends a message. */
export const isWrite = ({ kind }: Brick): boolean => kind === 'settle' || kind === 'effect'
