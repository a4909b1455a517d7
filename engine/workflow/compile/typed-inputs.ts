import { describeBadHex, type InputPort, inputPorts, readSettings, readValue, truncate } from '../../../bricks/kit'
import { definitionsUsed, isCustom } from '../graph/custom/definitions'
import type { Diagnostic } from '../graph/diagnostic'
import type { Graph, GraphNode, PortRef, Wire } from '../graph/graph'
import { INPUT_VALUES, inputValues } from '../graph/input-values'
import { type Catalogue, findBrick } from './catalogue'
import { typeOf } from './port-fit'

/** The brick that represents a value typed into an input, in the plan and the bundle. */
const CONSTANT = { brick: 'constant', version: 1 } as const

/** Returns the built-in bricks that compiling a graph needs, including those inside its custom bricks. */
export function bricksNeeded(graph: Pick<Graph, 'nodes'> & Partial<Pick<Graph, 'meta'>>): Pick<GraphNode, 'brick' | 'version'>[] {
  const definitions = definitionsUsed(graph.nodes, graph.meta?.definitions)
  const all = [graph, ...definitions].flatMap(({ nodes }) => nodes)
  const nodes = all.filter((node) => !isCustom(node))
  const fillsInput = definitions.some(({ parameters }) =>
    parameters.some(({ settings }) => settings.some(({ path }) => path[0] === INPUT_VALUES)),
  )
  return fillsInput || all.some((node) => Object.keys(inputValues(node)).length > 0) ? [...nodes, CONSTANT] : nodes
}

/** A graph in which typed-in values have become Constant bricks. `feeds` maps each Constant’s id to the input that it supplies. */
export interface WithConstants {
  graph: Graph
  feeds: ReadonlyMap<string, PortRef>
  diagnostics: Diagnostic[]
}

/**
 * Inserts a Constant before each unwired input that has a typed-in value, so that later stages need no special case. Returns the same graph
 * if there are none. Code: `bad_value`.
 */
export function withConstants(graph: Graph, catalogue: Catalogue): WithConstants {
  const feeds = new Map<string, PortRef>()
  const diagnostics: Diagnostic[] = []
  if (!graph.nodes.some(({ config }) => Object.hasOwn(config, INPUT_VALUES))) return { graph, feeds, diagnostics }
  const taken = new Set(graph.nodes.map(({ id }) => id))
  const wired = new Set(graph.wires.map(({ to }) => `${to.node}.${to.port}`))
  const constants: GraphNode[] = []
  const nodes = graph.nodes.map((node) => (Object.hasOwn(node.config, INPUT_VALUES) ? withoutValues(node) : node))
  // Nodes are sorted by id, so that array order never matters.
  for (const node of graph.nodes.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    const ports = portsOf(withoutValues(node), catalogue)
    for (const [port, text] of Object.entries(inputValues(node)).sort(([a], [b]) => (a < b ? -1 : 1))) {
      const spec = Object.hasOwn(ports, port) ? ports[port] : undefined
      // A wire takes precedence over a typed-in value, and an input that the settings have removed needs none.
      if (!spec || wired.has(`${node.id}.${port}`)) continue
      const type = typeAt(spec, text)
      if (type === undefined) {
        const size = /^bytes\((\d+)\)$/.exec(spec.accepts.join())?.[1]
        const cause = size && describeBadHex(text.trim(), Number(size))
        const message = `The value “${truncate(text, 60)}” of “${spec.title}” is not ${spec.accepts.join(' or ')}${cause ? `: ${cause}` : ''}.`
        diagnostics.push({ severity: 'error', code: 'bad_value', node: node.id, path: `${INPUT_VALUES}.${port}`, message })
        continue
      }
      const id = freeId(`${node.id}-${port}`, taken)
      constants.push({ id, ...CONSTANT, config: { value: text, type }, position: node.position })
      feeds.set(id, { node: node.id, port })
    }
  }
  const wires = [...feeds].map(([node, to]) => ({ from: { node, port: 'value' }, to }))
  return { graph: { ...graph, nodes: [...nodes, ...constants], wires: [...graph.wires, ...wires] }, feeds, diagnostics }
}

/** Returns the text of each input that these wires feed from a Constant, which includes the typed values. */
export const constantsAt = (
  wires: readonly Wire[],
  nodes: ReadonlyMap<string, { brick: string; config: Readonly<Record<string, unknown>> }>,
): Record<string, string> =>
  Object.fromEntries(
    wires.flatMap(({ from, to }) => {
      const source = nodes.get(from.node)
      return source?.brick === CONSTANT.brick && typeof source.config.value === 'string' ? [[to.port, source.config.value]] : []
    }),
  )

/** Returns the types of an input that a user can type in. Signals have no value, and prices belong to a point in time. */
export const typeableTypes = ({ accepts }: Pick<InputPort, 'accepts'>): string[] =>
  accepts.filter((type) => !/^(?:signal|price)|\?$/.test(type))

const PLAIN_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/

/** Returns the type that an input parses a text as, or undefined if the text fits none of its types. */
function typeAt(port: InputPort, text: string): string | undefined {
  // Every value is valid text, so an `any` input tries text last. 007 and phone numbers are not numbers, because their zeros and signs
  // matter.
  const types = port.accepts.includes('any') ? [...(PLAIN_NUMBER.test(text) ? ['decimal'] : []), 'bool', 'text'] : typeableTypes(port)
  return types.find((type) => {
    // The Constant verifies an SS58 address’s checksum, which keeps BLAKE2 out of the editor’s first load.
    if (type === 'address(substrate)' && /^\s*[1-9A-HJ-NP-Za-km-z]{40,60}\s*$/.test(text)) return true
    try {
      readValue(typeOf(type), text, 0)
      return true
    } catch {
      return false
    }
  })
}

function withoutValues(node: GraphNode): GraphNode {
  const { [INPUT_VALUES]: _, ...config } = node.config
  return { ...node, config }
}

function portsOf(node: GraphNode, catalogue: Catalogue): Record<string, InputPort> {
  const brick = findBrick(catalogue, node.brick, node.version)
  if (!brick) return {}
  const parsed = readSettings(brick, node.config)
  try {
    return parsed.success ? inputPorts(brick, parsed.data) : {}
  } catch {
    // If the settings are too broken to determine the ports, that is reported at the brick.
    return {}
  }
}

function freeId(wanted: string, taken: Set<string>): string {
  const base = wanted.replace(/[^A-Za-z0-9_-]/g, '-').slice(0, 56)
  let id = base
  for (let n = 2; taken.has(id); n++) id = `${base}-${n}`
  taken.add(id)
  return id
}

/** Moves the diagnostics of an inserted Constant to the input that it feeds. Fixes for a wire do not apply there, and are dropped. */
export function moveDiagnosticsToInputs(diagnostics: readonly Diagnostic[], feeds: ReadonlyMap<string, PortRef>): Diagnostic[] {
  if (feeds.size === 0) return [...diagnostics]
  const fed = new Set([...feeds.values()].map(({ node, port }) => `${node}.${port}`))
  return diagnostics.map((one): Diagnostic => {
    const feed = one.node === undefined ? undefined : feeds.get(one.node)
    if (!feed && !fed.has(`${one.node}.${one.port}`)) return one
    const { fix: _, choices: __, path, ...rest } = one
    return feed ? { ...rest, ...feed } : { ...rest, ...(path === undefined ? {} : { path }) }
  })
}
