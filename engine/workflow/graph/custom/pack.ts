import { Fault } from '../../../../bricks/kit'
import { describeFileIssue } from '../describe-file-issue'
import { type BrickDefinition, definitionSchema, type Graph, type GraphNode, type Parameter, type PortRef, withReusables } from '../graph'
import { ownEntryOf } from '../of-node'
import { checkBindings, diagnosticOf } from '../parameters/apply-parameters'
import { freeName } from '../parameters/edit-parameters'
import type { ParsedGraph } from '../parse-graph'
import { findDefinition } from './definitions'
import { expandGraph } from './expand'
import { ID_PREFIX } from './inline'
import { freeInstanceId } from './instance-id'

/** The ports of a custom brick. */
export type CustomPorts = Pick<BrickDefinition, 'inputs' | 'outputs'>
/** What describes a custom brick, apart from its contents. */
export type BrickHeader = Pick<BrickDefinition, 'id' | 'version' | 'name' | 'icon' | 'help'>
/** The ports of each brick, as in the `nodes` of a compile result. */
type Views = Readonly<
  Record<string, { inputs: Record<string, { title: string; accepts: readonly string[]; wired?: string }>; outputs: Record<string, string> }>
>

const keyOf = ({ node, port }: PortRef): string => `${node}/${port}`

/**
 * Proposes the ports for some bricks. Wires that enter from the same output share an input, and each output that a wire leaves is an output.
 * If no wire starts the bricks, the first ones get a `run` input. If no wire leaves them, the last ones show all their outputs.
 */
export function proposePorts(graph: Graph, ids: ReadonlySet<string>, views: Views): CustomPorts {
  const inputAt = ({ node, port }: PortRef) => ownEntryOf(ownEntryOf(views, node)?.inputs ?? {}, port)
  const wires = graph.wires.toSorted((a, b) => (keyOf(a.to) < keyOf(b.to) ? -1 : 1))
  const within = wires.filter(({ from, to }) => ids.has(from.node) && ids.has(to.node))
  const entering = new Map<string, PortRef[]>()
  for (const { from, to } of wires.filter((wire) => ids.has(wire.to.node) && !ids.has(wire.from.node))) {
    const key = `${keyOf(from)}/${to.port === 'run'}`
    entering.set(key, [...(entering.get(key) ?? []), to])
  }
  const groups = [...entering.values()]
  const first = [...ids]
    .map((node) => ({ node, port: 'run' }))
    .filter((ref) => inputAt(ref) && !within.some(({ to }) => to.node === ref.node))
  if (first.length > 0 && !groups.some(([to]) => to?.port === 'run')) groups.push(first)
  const leaving = wires.filter(({ from, to }) => ids.has(from.node) && !ids.has(to.node)).map(({ from }) => from)
  const last = [...ids]
    .filter((node) => !within.some(({ from }) => from.node === node))
    .flatMap((node) => Object.keys(ownEntryOf(views, node)?.outputs ?? {}).map((port) => ({ node, port })))

  const ports: CustomPorts = { inputs: [], outputs: [] }
  const nameFor = (side: keyof CustomPorts, port: string) =>
    freeName(
      port,
      ports[side].map(({ name }) => name),
    )
  for (const to of groups) {
    const port = to[0]?.port ?? ''
    const view = to[0] && inputAt(to[0])
    const name = nameFor('inputs', port)
    const label = (name === port && view?.title) || labelOf(name)
    ports.inputs.push({ name, label: label.slice(0, 80), type: view?.wired ?? view?.accepts[0] ?? 'any', to })
  }
  for (const from of new Map((leaving.length > 0 ? leaving : last).map((ref) => [keyOf(ref), ref])).values()) {
    const name = nameFor('outputs', from.port)
    ports.outputs.push({
      name,
      label: labelOf(name),
      type: ownEntryOf(ownEntryOf(views, from.node)?.outputs ?? {}, from.port) ?? 'any',
      from,
    })
  }
  return ports
}

const labelOf = (name: string): string =>
  name.charAt(0).toUpperCase() + name.slice(1).replace(/[A-Z]|\d+/g, (start) => ` ${start.toLowerCase()}`)

/**
 * Replaces some bricks with one instance of a new custom brick, without changing the bundle id. Their parameters become the brick’s settings,
 * and stay parameters of the workflow. `ports` must cover every wire that crosses the selection.
 * Codes: `bad_definition`, `parameter_mismatch`, and the refusals of {@link expandGraph}.
 */
export function packBrick(
  graph: Graph,
  ids: ReadonlySet<string>,
  description: BrickHeader & CustomPorts,
): { ok: true; graph: Graph; definition: BrickDefinition; node: string } | Extract<ParsedGraph, { ok: false }> {
  try {
    const packed = pack(graph, ids, description)
    const { instances, diagnostics } = expandGraph(packed.graph)
    return instances.has(packed.node) ? { ok: true, ...packed } : { ok: false, diagnostics }
  } catch (error) {
    return { ok: false, diagnostics: [diagnosticOf(error)] }
  }
}

function pack(graph: Graph, ids: ReadonlySet<string>, description: BrickHeader & CustomPorts) {
  const stale = checkBindings(graph).find(({ node }) => node !== undefined && ids.has(node))
  if (stale)
    throw new Fault('parameter_mismatch', `The setting “${stale.path}” of ${stale.node} differs from its parameter.`, {
      remedy: 'Give both the same value, and save the brick again.',
    })
  const { definitions = [], parameters = [] } = graph.meta
  const inner = graph.nodes.filter(({ id }) => ids.has(id))
  const position = { x: Math.min(...inner.map((node) => node.position.x)), y: Math.min(...inner.map((node) => node.position.y)) }
  const own = parameters.flatMap((parameter): Parameter[] => {
    const settings = parameter.settings.filter(({ node }) => ids.has(node))
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  const targets = Object.entries(graph.meta.targets)
  const definition = parseDefinition({
    ...description,
    parameters: own,
    nodes: inner.map((node) => ({ ...node, position: { x: node.position.x - position.x, y: node.position.y - position.y } })),
    wires: graph.wires.filter(({ from, to }) => ids.has(from.node) && ids.has(to.node)),
    targets: Object.fromEntries(targets.filter(([node]) => ids.has(node))),
  })
  const ref = { brick: definition.id, version: definition.version }
  if (findDefinition(definitions, ref))
    throw badDefinition(`The workflow already has version ${ref.version} of ${ref.brick}.`, 'Use another id or version.')

  const id = freeInstanceId(graph, definition)
  const values = Object.fromEntries(
    own.flatMap((parameter) => (parameter.default === undefined ? [] : [[parameter.name, parameter.default]])),
  )
  const instance: GraphNode = { id, ...ref, config: { ...values, [ID_PREFIX]: '' }, position }
  const rebound = parameters.map((parameter): Parameter => {
    const settings = parameter.settings.filter(({ node }) => !ids.has(node))
    return settings.length === parameter.settings.length
      ? parameter
      : { ...parameter, settings: [...settings, { node: id, path: [parameter.name] }] }
  })
  const { groups: oldGroups = [], ...meta } = graph.meta
  const groups = oldGroups
    .map((group) => ({ ...group, nodes: group.nodes.filter((node) => !ids.has(node)) }))
    .filter(({ nodes }) => nodes.length > 0)
  const packed: Graph = {
    ...graph,
    nodes: [...graph.nodes.filter((node) => !ids.has(node.id)), instance],
    wires: rewire(graph, ids, id, definition),
    meta: { ...meta, targets: Object.fromEntries(targets.filter(([node]) => !ids.has(node))), ...(groups.length > 0 ? { groups } : {}) },
  }
  return { graph: withReusables(packed, { parameters: rebound, definitions: [...definitions, definition] }), definition, node: id }
}

/** Moves the wires that cross the selection to the instance’s ports. A wired input must reach exactly the ports that its wire reached. */
function rewire(graph: Graph, ids: ReadonlySet<string>, node: string, { inputs, outputs }: CustomPorts): Graph['wires'] {
  const existingWires = new Set(graph.wires.map(({ from, to }) => `${keyOf(from)}/${keyOf(to)}`))
  const noPort = (ref: PortRef) =>
    badDefinition(`The wire at ${ref.node}.${ref.port} crosses the selection, but no port matches it.`, 'Add a port for it.')
  return graph.wires.flatMap(({ from, to }) => {
    if (ids.has(from.node) === ids.has(to.node)) return ids.has(to.node) ? [] : [{ from, to }]
    if (ids.has(from.node)) {
      const output = outputs.find((one) => keyOf(one.from) === keyOf(from))
      if (!output) throw noPort(from)
      return [{ from: { node, port: output.name }, to }]
    }
    const input = inputs.find(
      (one) => one.to.some((end) => keyOf(end) === keyOf(to)) && one.to.every((end) => existingWires.has(`${keyOf(from)}/${keyOf(end)}`)),
    )
    if (!input) throw noPort(to)
    return input.to.findIndex((end) => keyOf(end) === keyOf(to)) === 0 ? [{ from, to: { node, port: input.name } }] : []
  })
}

const badDefinition = (message: string, remedy: string): Fault => new Fault('bad_definition', message, { remedy })

/** @throws {Fault} `bad_definition`. */
export function parseDefinition(definition: BrickDefinition): BrickDefinition {
  const parsed = definitionSchema.safeParse(definition)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  const message = issue ? describeFileIssue(issue, definitionSchema, definition, 'the custom brick') : 'The custom brick is not valid.'
  throw badDefinition(message, 'Correct it, and save the brick again.')
}
