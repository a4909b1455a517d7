import { autoWirePortsOf, definitionOf, inputsOf } from '@/app/_graph/custom-bricks'
import type { Point } from '@/app/_graph/geometry'
import { type Brick, type InputPort, mayAutoWire } from '@/bricks/kit'
import {
  type Catalogue,
  explainPortMismatch,
  findBrick,
  findDefinition,
  type Graph,
  type GraphNode,
  type NodeView,
  type PortRef,
  typeOf,
  type Wire,
} from '@/engine/core'
import { withoutExamplePorts } from '../catalogue/fixed-ports'
import { adaptAddedBrick, mayBeList } from './adapt-added-brick'
import { setNamed } from './config'
import { addNode, connect, type Edit } from './nodes'

type Settings = GraphNode['config']

/** A graph with the compiler’s views of its nodes, and the catalogue. */
export interface GraphContext {
  graph: Graph
  views: Readonly<Record<string, NodeView>>
  catalogue: Catalogue
}

/** A wire to a brick that is about to be added: the output that it comes from, and the input that it enters. */
export interface Join {
  from: PortRef
  port: string
}

/** The brick after which another is added, and the output that the user dragged a wire from, if any. */
export interface WireOrigin {
  node: string
  port?: string
}

/**
 * Returns the wires that connect a brick to the next: the value that it outputs or tests, and the signal that starts the next brick, if it
 * controls that. All code that adds a brick after another uses this.
 */
export function wiresToNext(
  { graph, views, catalogue }: GraphContext,
  { node, port: out }: WireOrigin,
  next: Brick,
  config: Settings = {},
): Join[] {
  const outputs = views[node]?.outputs
  const brick = brickOf(graph, catalogue, node)
  const ports = next.kind === 'trigger' ? undefined : portsOf(next, config)
  if (!outputs || !brick || !ports) return []
  const { values, asides, gate } = autoWirePortsOf(brick, outputs)
  const at = (port: string): PortRef => ({ node, port })
  const testedPort = brick.kind === 'flow' || brick.kind === 'state' ? testedWireOf(graph, views, node)?.from : undefined
  const isValueChosen = out !== undefined && outputs[out] !== 'signal'
  // A failed write has no transaction, so a brick that took it would never run.
  const chosen = isValueChosen ? out : brick.kind === 'settle' && out === 'failed' ? 'reason' : undefined
  const isMessageAfterCall = brick.kind === 'settle' && values[0] === 'transaction' && next.kind === 'effect'
  const written = isMessageAfterCall ? onlyValueInto(graph, views, node) : undefined
  const offered = [...(written ? [written] : []), ...values.map(at)]
  const sources = chosen !== undefined ? [at(chosen)] : offered.length > 0 ? offered : testedPort ? [testedPort] : asides.map(at)
  // A source fetches its own data. Unless the user chose the output, its optional inputs get only a value that a transform built for them,
  // such as a path.
  const isObserver = next.kind === 'observe' && !isValueChosen
  const acceptsForSource = (type: string, { optional, accepts }: InputPort) =>
    !optional || (brick.kind === 'transform' && accepts.includes(type))
  const value = firstFit(sources, ports, views, isObserver ? acceptsForSource : () => true)
  const starts = brick.kind === 'trigger' ? value === undefined : next.kind !== 'agree'
  const signalPort =
    out !== undefined && !isValueChosen ? out : isValueChosen && asides.includes(out) ? undefined : starts ? gate : undefined
  const run = signalPort === undefined ? undefined : at(signalPort)
  const runSource = run ?? (value === undefined && next.kind === 'observe' ? startOf(graph, catalogue, node) : undefined)
  const start = runPortOf(next)
  return [...(value ? [value] : []), ...(runSource && start !== undefined ? [{ from: runSource, port: start }] : [])]
}

/** Adds a brick after another, and wires the two. */
export function addAfter(
  graphContext: GraphContext,
  end: WireOrigin,
  brick: Brick,
  position: Point,
  config: Settings = {},
): Edit & { id: string } {
  const added = addNode(graphContext.graph, brick, position, config)
  return { ...added, graph: connectAfter({ ...graphContext, graph: added.graph }, end, brick, added.id) }
}

/**
 * Wires an existing brick after another. A value of the wrong type is wired anyway, so that the compiler suggests a brick to put between
 * them.
 */
export function connectAfter(graphContext: GraphContext, end: WireOrigin, brick: Brick, id: string): Graph {
  const config = graphContext.graph.nodes.find((node) => node.id === id)?.config ?? {}
  const joins = wiresToNext(graphContext, end, brick, config)
  const wired = (joins.length > 0 ? joins : mismatchedWire(graphContext, end.node, brick, config)).reduce(
    (graph, { from, port }) => connect(graph, from, { node: id, port }).graph,
    brick.data?.parsedFormat ? withUnparsedText(graphContext, end.node) : graphContext.graph,
  )
  return adaptAddedBrick(wired, graphContext.views, id)
}

/** Switches a source from JSON to text, unless other bricks already use its outputs. */
function withUnparsedText({ graph, catalogue }: GraphContext, id: string): Graph {
  const brick = brickOf(graph, catalogue, id)
  const config = brick?.config.safeParse(graph.nodes.find((node) => node.id === id)?.config).data
  const setting = config && brick?.source?.plainTextSetting?.(config)
  return setting && !graph.wires.some(({ from }) => from.node === id) ? setNamed(graph, id, setting.path, setting.value).graph : graph
}

/** Returns the wire that the user probably intended, although its types do not match. */
function mismatchedWire({ graph, views, catalogue }: GraphContext, node: string, next: Brick, config: Settings): Join[] {
  const brick = brickOf(graph, catalogue, node)
  const [port, input] = (next.kind !== 'trigger' && portsOf(next, config)?.find(([, { optional }]) => !optional)) || []
  const [value] = brick ? autoWirePortsOf(brick, views[node]?.outputs ?? {}).values : []
  if (port === undefined || value === undefined) return []
  // `adaptAddedBrick` moves a list to the input for lists.
  const isPayList = next.settle?.account && mayBeList(views[node]?.outputs[value])
  return isPayList || mayAutoWire(value, port, input) ? [{ from: { node, port: value }, port }] : []
}

/** Returns the first source that an input accepts, and prefers required inputs. */
function firstFit(
  sources: readonly PortRef[],
  ports: readonly (readonly [string, InputPort])[],
  views: GraphContext['views'],
  isAllowed: (type: string, port: InputPort) => boolean,
): Join | undefined {
  for (const from of sources) {
    const type = views[from.node]?.outputs[from.port]
    const fits =
      type === undefined
        ? []
        : ports.filter(
            ([name, port]) =>
              mayAutoWire(from.port, name, port) && isAllowed(type, port) && explainPortMismatch(typeOf(type), port) === undefined,
          )
    const found = fits.find(([, { optional }]) => !optional) ?? fits[0]
    if (found) return { from, port: found[0] }
  }
  return undefined
}

/** The inputs of a newly added brick, except the one that starts it. */
function portsOf(brick: Brick, config: Settings): [string, InputPort][] | undefined {
  const parsed = brick.config.safeParse(config)
  if (!parsed.success) return undefined
  const inputs = withoutExamplePorts(brick, config, 'inputs', inputsOf(brick, parsed.data))
  return Object.entries(inputs).filter(([port]) => port !== runPortOf(brick))
}

/** The input that starts a brick. A custom brick may have none, or give it another name. */
function runPortOf(brick: Brick): string | undefined {
  const definition = definitionOf(brick)
  return definition ? definition.inputs.find(({ type }) => type === 'signal')?.name : 'run'
}

const brickOf = ({ nodes }: Graph, catalogue: Catalogue, id: string): Brick | undefined => {
  const node = nodes.find((one) => one.id === id)
  return node && findBrick(catalogue, node.brick, node.version)
}

/** Returns the source of a brick’s value, if it gets exactly one. A message after a write is about that value. */
function onlyValueInto({ wires }: Graph, views: GraphContext['views'], id: string): PortRef | undefined {
  const [only, ...more] = wires.filter(({ from, to }) => to.node === id && views[from.node]?.outputs[from.port] !== 'signal')
  return more.length === 0 ? only?.from : undefined
}

/** The wire with the value that a brick tests, for a brick that outputs no value of its own. */
export function testedWireOf({ wires }: Graph, views: GraphContext['views'], id: string): Wire | undefined {
  const inputs = Object.keys(views[id]?.inputs ?? {})
  const entering = wires.filter(({ from, to }) => to.node === id && views[from.node]?.outputs[from.port] !== 'signal')
  return entering.sort((a, b) => inputs.indexOf(a.to.port) - inputs.indexOf(b.to.port))[0]
}

/** The signal that starts a brick, or else the workflow. */
export function startOf(graph: Graph, catalogue: Catalogue, id?: string): PortRef | undefined {
  const own = graph.wires.find(({ to }) => to.node === id && to.port === 'run')?.from
  const trigger = graph.nodes.find((node) => findBrick(catalogue, node.brick, node.version)?.kind === 'trigger')
  const definition = trigger && findDefinition(graph.meta.definitions, trigger)
  const port = definition ? definition.outputs.find(({ type }) => type === 'signal')?.name : 'run'
  return own ?? (trigger && port !== undefined ? { node: trigger.id, port } : undefined)
}
