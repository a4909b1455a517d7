import { describeNearest, Fault } from '../../../../bricks/kit'
import type { Diagnostic } from '../diagnostic'
import {
  type BrickDefinition,
  type Graph,
  type GraphNode,
  MAX_GRAPH_BYTES,
  MAX_NODES,
  type Parameter,
  type PortRef,
  type Wire,
} from '../graph'
import { INPUT_VALUES, rawInputValues } from '../input-values'
import { ownEntryOf } from '../of-node'
import { checkValues, createMatcher } from '../parameters/apply-parameters'
import { type Bindable, type Budget, createBudget, sameJson, tooLarge, withDefaults, writeParameters } from '../parameters/write-parameters'
import { type Repeat, ROWS, repeatOf } from '../rows'
import { findDefinition, isCustom } from './definitions'
import { idOfKey, type Row, readRows } from './read-rows'

/**
 * The setting of an instance that holds the prefix of its inner bricks’ ids. The default is the instance’s id and a hyphen. Packing sets it to
 * the empty string, because those ids are part of the bundle.
 */
export const ID_PREFIX = '$prefix'

/** An instance of a custom brick, with its inner bricks under their ids in the workflow. These may be instances in turn. */
export interface Instance {
  node: GraphNode
  definition: BrickDefinition
  nodes: GraphNode[]
  /** The wires between those bricks. */
  wires: Wire[]
  /** Set if the instance has a table. Its bricks are then one instance of the same custom brick for each row, and this has their rows by id. */
  rows?: ReadonlyMap<string, Row>
  inputs: ReadonlyMap<string, PortRef[]>
  outputs: ReadonlyMap<string, PortRef>
  /** The definition’s parameters, with the instance’s values as defaults. */
  parameters: Parameter[]
}

/** How much one level of instances may copy and write, counting each definition once per instance. It bounds time and memory. */
export const MAX_COPIED_BYTES = 5 * MAX_GRAPH_BYTES

const prefixOf = ({ id, config }: GraphNode): string => {
  const prefix = config[ID_PREFIX]
  return typeof prefix === 'string' && /^[\w-]{0,1000}$/.test(prefix) ? prefix : `${id}-`
}

/** Returns the id in the workflow of a brick inside an instance. An id over 64 characters is shortened with its FNV-1a hash. */
export function innerId(instance: GraphNode, id: string): string {
  const whole = prefixOf(instance) + id
  if (whole.length <= 64 && whole !== '__proto__') return whole
  let hash = 0x811c9dc5
  for (const char of whole) hash = Math.imul(hash ^ char.charCodeAt(0), 0x01000193)
  return `${whole.slice(0, 24)}-${(hash >>> 0).toString(36)}-${whole.slice(-30)}`
}

/**
 * Replaces the chosen instances with the bricks inside them, one level deep. Compiling and unpacking share it, so they cannot disagree.
 * Codes: `bad_parameter`, `bad_rows`, `unknown_port`, `dangling_wire`, `parameter_mismatch`, `target_unfit`.
 * @throws {Fault} `expansion_too_large`, `duplicate_node`.
 */
export function inline(
  graph: Graph,
  isChosen: (node: GraphNode) => boolean,
): { graph: Graph; instances: Instance[]; diagnostics: Diagnostic[] } {
  const diagnostics: Diagnostic[] = []
  const instances = new Map<string, Instance>()
  const nodes: GraphNode[] = []
  const wires: Wire[] = []
  const targets = { ...graph.meta.targets }
  const chargeBudget = createBudget(MAX_COPIED_BYTES)
  let bytes = 0
  const checkSize = () => {
    if (bytes > MAX_GRAPH_BYTES) throw tooLarge()
    if (nodes.length <= MAX_NODES && wires.length <= 4 * MAX_NODES) return
    const message = `With its custom bricks expanded, the workflow has more than ${MAX_NODES} bricks or ${4 * MAX_NODES} wires.`
    throw new Fault('expansion_too_large', message, { remedy: 'Use fewer copies, or split the workflow.' })
  }
  for (const node of graph.nodes) {
    const definition = isChosen(node) ? findDefinition(graph.meta.definitions, node) : undefined
    const repeat = definition && repeatOf(node, definition)
    const instantiated =
      definition &&
      (repeat
        ? instantiateRows(node, definition, repeat, graph.meta.targets, diagnostics)
        : instantiate(node, definition, graph.meta.targets, diagnostics, chargeBudget))
    if (instantiated) instances.set(node.id, instantiated.instance)
    Object.assign(targets, instantiated?.targets)
    wires.push(...(instantiated?.instance.wires ?? []))
    for (const one of instantiated?.instance.nodes ?? [node]) {
      nodes.push(one)
      bytes += JSON.stringify(one.config).length
      checkSize()
    }
  }

  const outer = new Set(graph.nodes.map(({ id }) => id))
  const inner = new Set<string>()
  for (const instance of instances.values())
    for (const { id } of instance.nodes) {
      if (outer.has(id) || inner.has(id)) throw duplicateId(id, instance.node)
      inner.add(id)
    }
  for (const wire of graph.wires) {
    const [source, sink] = [instances.get(wire.from.node), instances.get(wire.to.node)]
    const from = source ? source.outputs.get(wire.from.port) : wire.from
    const ends = sink ? sink.inputs.get(wire.to.port) : [wire.to]
    const hidden = [wire.from, wire.to].find(({ node }) => inner.has(node))
    const report = (code: string, message: string) =>
      diagnostics.push({
        severity: 'error',
        code,
        ...wire.to,
        message,
        fix: { kind: 'remove-wire', title: 'Remove the wire', to: wire.to },
      })
    if (hidden)
      report('dangling_wire', `A wire ends at “${hidden.node}”, which is inside a custom brick. Use one of the custom brick’s ports.`)
    else if (source && !from) report('unknown_port', noPort(source, 'outputs', wire.from.port))
    else if (sink && !ends) report('unknown_port', noPort(sink, 'inputs', wire.to.port))
    else if (from && ends) wires.push(...ends.map((to) => ({ from, to })))
    checkSize()
  }
  return { graph: { ...graph, nodes, wires, meta: { ...graph.meta, targets } }, instances: [...instances.values()], diagnostics }
}

/** The fault of a brick inside an instance whose id another brick has. */
export const duplicateId = (id: string, instance: GraphNode): Fault =>
  new Fault('duplicate_node', `A brick inside ${instance.id} has the id “${id}”, which another brick has too.`, {
    remedy: 'Remove one of the two, and add it again.',
  })

const noPort = (instance: Instance, side: 'inputs' | 'outputs', port: string): string =>
  `${instance.definition.name} has no ${side.slice(0, -1)} “${port}”.${describeNearest(port, [...instance[side].keys()])}`

/** Warns of each parameter whose value is missing from a text, or did not reach a setting, such as an item beyond the end of a list. */
function checkWritten({ id }: GraphNode, written: Bindable, parameters: readonly Parameter[]): Diagnostic[] {
  const isWritten = createMatcher(written, parameters)
  return parameters.flatMap((parameter): Diagnostic[] => {
    const { name, label, settings } = parameter
    const isUnset = parameter.default === undefined
    const missed = settings.find((binding) => (isUnset ? binding.text !== undefined : !isWritten(parameter, binding)))
    if (!missed) return []
    const place = `the setting “${missed.path.join('.')}” of ${missed.node}`
    const message = isUnset
      ? `“${label}” has no value, so its part of ${place} is empty. Enter a value.`
      : `The value of “${label}” cannot be written to ${place}, which keeps another. Change the value, or edit the custom brick.`
    return [{ severity: 'warning', code: 'parameter_mismatch', node: id, path: name, message }]
  })
}

/** Warns of the workflow’s targets that have no effect: one for the instance itself, and those that a parameter replaces. */
function checkTargets({ id }: GraphNode, written: Bindable, chosen: Graph['meta']['targets']): Diagnostic[] {
  const replaced = Object.entries(written.targets).filter(
    ([inner, list]) => ownEntryOf(chosen, inner)?.length && !sameJson(chosen[inner], list),
  )
  return [
    ...(ownEntryOf(chosen, id)?.length ? ['A custom brick has no target of its own. Set it for the brick inside that writes.'] : []),
    ...replaced.map(([inner]) => `The workflow’s target for ${inner} is replaced by a setting of this custom brick. Change that setting.`),
  ].map((message) => ({ severity: 'warning', code: 'target_unfit', node: id, message }))
}

/** Reports the values of an instance that fit no parameter. */
const checkOwnValues = ({ id }: GraphNode, { parameters }: BrickDefinition, values: GraphNode['config']): Diagnostic[] =>
  checkValues(parameters, values).map((problem) => ({
    ...problem,
    node: id,
    fix: { kind: 'remove-setting', title: 'Remove the value', node: id, path: problem.path ?? '' },
  }))

/** How the rows of a table are laid out when it is opened or unpacked: their number in each line, and their distance in px. */
const ROW_GRID = { columns: 5, x: 272, y: 224 }

/** Replaces a table with a single instance for each row. A row’s id depends only on the table’s id and the row’s key. */
function instantiateRows(
  node: GraphNode,
  definition: BrickDefinition,
  repeat: Repeat,
  chosenTargets: Graph['meta']['targets'],
  diagnostics: Diagnostic[],
) {
  const { [ID_PREFIX]: _prefix, [ROWS]: _rows, [INPUT_VALUES]: typed, ...values } = node.config
  const table = readRows(node, definition, repeat)
  const misfits = checkOwnValues(node, definition, values)
  if (!node.disabled) diagnostics.push(...misfits, ...table.diagnostics, ...checkTargets(node, { nodes: [], targets: {} }, chosenTargets))
  const fitting = Object.fromEntries(Object.entries(values).filter(([name]) => !misfits.some(({ path }) => path === name)))
  const filled = withDefaults(definition.parameters, fitting)
  // Defaults are written too, because unpacking turns them into parameters of the workflow, which must match their settings.
  const shared = Object.fromEntries(filled.flatMap(({ name, default: value }) => (value === undefined ? [] : [[name, value] as const])))
  const rows = new Map<string, Row>()
  // A row is called by its key, so it does not inherit the table’s name.
  const { name: _name, ...unnamed } = node
  const nodes = table.rows.map((row): GraphNode => {
    const id = innerId(node, idOfKey(row.key))
    rows.set(id, row)
    const [column, line] = [row.at % ROW_GRID.columns, Math.floor(row.at / ROW_GRID.columns)]
    const position = { x: node.position.x + column * ROW_GRID.x, y: node.position.y + line * ROW_GRID.y }
    return { ...unnamed, id, config: { ...shared, ...row.values, ...(typed === undefined ? {} : { [INPUT_VALUES]: typed }) }, position }
  })
  const parameters = filled.map(({ name, ...parameter }) => ({
    ...parameter,
    name,
    settings: [...rows].flatMap(([id, row]) => (Object.hasOwn(row.values, name) ? [] : [{ node: id, path: [name] }])),
  }))
  const inputs = new Map(definition.inputs.map(({ name }) => [name, nodes.map(({ id }) => ({ node: id, port: name }))]))
  const instance: Instance = { node, definition, nodes, wires: [], rows, inputs, outputs: new Map(), parameters }
  return { instance, targets: {} }
}

function instantiate(
  node: GraphNode,
  definition: BrickDefinition,
  chosenTargets: Graph['meta']['targets'],
  diagnostics: Diagnostic[],
  chargeBudget: Budget,
) {
  // The help text is not copied, so it does not count against the budget.
  chargeBudget(JSON.stringify({ ...definition, help: '' }).length)
  const { [ID_PREFIX]: _prefix, [INPUT_VALUES]: _inputs, ...values } = node.config
  if (!node.disabled) diagnostics.push(...checkOwnValues(node, definition, values))
  const rename = <Ref extends { node: string }>(ref: Ref): Ref => ({ ...ref, node: innerId(node, ref.node) })
  const parameters = withDefaults(definition.parameters, values).map((one) => ({ ...one, settings: one.settings.map(rename) }))
  const inputs = new Map(definition.inputs.map(({ name, to }) => [name, to.map(rename)]))
  const outputs = new Map(definition.outputs.map(({ name, from }) => [name, rename(from)]))

  const left = Math.min(...definition.nodes.map(({ position }) => position.x))
  const top = Math.min(...definition.nodes.map(({ position }) => position.y))
  const placed = new Map<string, GraphNode>()
  const targets: Graph['meta']['targets'] = {}
  for (const inner of definition.nodes) {
    const id = innerId(node, inner.id)
    if (placed.has(id)) throw duplicateId(id, node)
    const config = isCustom(inner) ? { ...inner.config, [ID_PREFIX]: prefixOf(node) + prefixOf(inner) } : inner.config
    const position = { x: inner.position.x - left + node.position.x, y: inner.position.y - top + node.position.y }
    placed.set(id, { ...inner, id, config, position })
    const list = ownEntryOf(chosenTargets, id) ?? ownEntryOf(definition.targets, inner.id)
    if (list) targets[id] = list
  }
  const written = writeParameters({ nodes: [...placed.values()], targets }, parameters, chargeBudget)
  if (!node.disabled) diagnostics.push(...checkTargets(node, written, chosenTargets), ...checkWritten(node, written, parameters))
  const typed = Object.entries(rawInputValues(node)).map(([name, raw]): Parameter => {
    const settings = (inputs.get(name) ?? []).map((to) => ({ node: to.node, path: [INPUT_VALUES, to.port] }))
    return { name, label: name, type: 'text', default: raw, settings }
  })
  // A disabled instance overrides a parameter that enables one of its bricks.
  const nodes = writeParameters(written, typed, chargeBudget).nodes.map(
    (inner): GraphNode => (node.disabled ? { ...inner, disabled: true } : inner),
  )
  const wires = definition.wires.map(({ from, to }) => ({ from: rename(from), to: rename(to) }))
  const instance: Instance = { node, definition, nodes, wires, inputs, outputs, parameters }
  return { instance, targets: written.targets }
}
