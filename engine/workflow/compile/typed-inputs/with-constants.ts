import { type Diagnostic, type Fix, fixesOf } from '../../graph/diagnostic'
import type { Graph, GraphNode, PortRef } from '../../graph/graph'
import { INPUT_VALUES, inputTextOf, rawInputValues } from '../../graph/input-values'
import { type Catalogue, findBrick } from '../catalogue'
import { constantIdOf } from './constants'
import { pathOfInput, portsOf, readInput, type TypedInput } from './read-input'

/** A graph in which typed-in values have become Constant bricks, or settings where their port says so. */
export interface WithConstants {
  graph: Graph
  /** Maps each Constant’s id to the input that it supplies. */
  feeds: ReadonlyMap<string, PortRef>
  /** The inputs whose value has become a setting. */
  settings: readonly (PortRef & { setting: string })[]
  diagnostics: readonly Diagnostic[]
}

/** Inserts a Constant before each unwired input that has a typed-in value, so that later stages need no special case. */
export function withConstants(graph: Graph, catalogue: Catalogue): WithConstants {
  const feeds = new Map<string, PortRef>()
  const settings: (PortRef & { setting: string })[] = []
  const diagnostics: Diagnostic[] = []
  if (!graph.nodes.some(({ config }) => Object.hasOwn(config, INPUT_VALUES))) return { graph, feeds, settings, diagnostics }
  const taken = new Set(graph.nodes.map(({ id }) => id))
  const constants: GraphNode[] = []
  const configs = new Map(graph.nodes.map((node) => [node.id, withoutValues(node).config]))
  for (const input of typedInputsOf(graph, catalogue)) {
    const { node, port, spec, raw } = input
    if (spec.setting !== undefined) {
      configs.set(node.id, { ...configs.get(node.id), [spec.setting]: inputTextOf(raw) })
      settings.push({ node: node.id, port, setting: spec.setting })
      continue
    }
    const { constant, diagnostic } = readInput(input)
    if (diagnostic) diagnostics.push(diagnostic)
    if (!constant) continue
    const id = freeId(constantIdOf(node.id, port), taken)
    constants.push({ id, ...constant, position: node.position })
    feeds.set(id, { node: node.id, port })
  }
  const nodes = graph.nodes.map((node) => ({ ...node, config: configs.get(node.id) ?? node.config }))
  const wires = [...feeds].map(([node, to]) => ({ from: { node, port: 'value' }, to }))
  return { graph: { ...graph, nodes: [...nodes, ...constants], wires: [...graph.wires, ...wires] }, feeds, settings, diagnostics }
}

/** Lists the values by node id and port, so that array order never matters. */
export function typedInputsOf(graph: Graph, catalogue: Catalogue): TypedInput[] {
  const wired = new Set(graph.wires.map(({ to }) => `${to.node}.${to.port}`))
  return graph.nodes
    .toSorted((a, b) => (a.id < b.id ? -1 : 1))
    .flatMap((typed) => {
      const values = Object.entries(rawInputValues(typed)).sort(([a], [b]) => (a < b ? -1 : 1))
      const brick = values.length > 0 ? findBrick(catalogue, typed.brick, typed.version) : undefined
      if (!brick) return []
      const node = withoutValues(typed)
      const ports = portsOf(brick, node.config)
      // A wire takes precedence over a typed-in value, and an input that the settings have removed needs none.
      return values.flatMap(([port, raw]) => {
        const spec = Object.hasOwn(ports, port) && !wired.has(`${node.id}.${port}`) ? ports[port] : undefined
        return spec ? [{ node, port, spec, raw }] : []
      })
    })
}

function withoutValues(node: GraphNode): GraphNode {
  const { [INPUT_VALUES]: _, ...config } = node.config
  return { ...node, config }
}

function freeId(base: string, taken: Set<string>): string {
  let id = base
  for (let n = 2; taken.has(id); n++) id = `${base}-${n}`
  taken.add(id)
  return id
}

/** Moves each diagnostic about an inserted Constant or setting to the input where the value was typed. */
export function moveDiagnosticsToInputs(all: readonly Diagnostic[], { feeds, settings, diagnostics }: WithConstants): Diagnostic[] {
  const fed = new Set([...feeds.values()].map(({ node, port }) => `${node}.${port}`))
  const refused = new Set(diagnostics.map(({ node, path }) => `${node}.${path}`))
  return all.flatMap((one): Diagnostic | [] => {
    // An input whose value was refused is not also reported as empty.
    if (one.code === 'unwired_input' && refused.has(`${one.node}.${pathOfInput(one.port ?? '')}`)) return []
    const moved = settings.find(({ node, setting }) => node === one.node && setting === one.path)
    if (moved) return atInput(one, pathOfInput(moved.port))
    const feed = one.node === undefined ? undefined : feeds.get(one.node)
    const { fix: _fix, choices: _choices, ...withoutFixes } = one
    if (feed) {
      const { path: _path, ...rest } = withoutFixes
      return { ...rest, ...feed }
    }
    // A typed value has no wire that a fix could change.
    const changesWire = fixesOf(one).some(({ kind }) => kind !== 'set-config')
    return changesWire && fed.has(`${one.node}.${one.port}`) ? withoutFixes : one
  })
}

function atInput({ fix, choices, ...diagnostic }: Diagnostic, path: string): Diagnostic {
  const moveFix = (one: Fix): Fix => (one.kind === 'set-config' && one.path === diagnostic.path ? { ...one, path } : one)
  return { ...diagnostic, path, ...(fix && { fix: moveFix(fix) }), ...(choices && { choices: choices.map(moveFix) }) }
}
