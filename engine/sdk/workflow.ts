import { adoptDefinitions } from '../workflow/graph/custom/adopt'
import { allNodeIds, expandGraph } from '../workflow/graph/custom/expand'
import { emptyGraph, type GraphNode, graphNodeSchema, type Wire } from '../workflow/graph/graph'
import { INPUT_VALUES } from '../workflow/graph/input-values'
import { withParameters } from '../workflow/graph/parameters/apply-parameters'
import { explainMisfit, readBinding, sameJson } from '../workflow/graph/parameters/write-parameters'
import type { Brick } from './brick'
import type { Graph, Parameter, Position, Target } from './graph'
import { Output } from './ports'

/** The distance between automatically placed bricks. */
const COLUMN_WIDTH = 272
const ROW_HEIGHT = 224

/** A workflow under construction. */
export interface Workflow {
  /**
   * Adds a brick, and returns its outputs. The id is part of the bundle, so changing it changes the bundle id. A disabled brick is left out of
   * the bundle, and passes its input through, so its outputs are untyped. Without `position`, a brick is placed to the right of its sources.
   * `name` is shown instead of the brick’s title, has at most 60 characters, and is not part of the bundle.
   * @throws {TypeError} if the id is invalid or taken, the name is invalid, or an input is neither text nor an output of this workflow.
   *
   * @example
   * const oracle = flow.add('oracle', bricks.priceOracle.v6({ pair: 'ETH/USD' }, { run: trigger.run }))
   */
  add<Outputs, Disabled extends boolean = false>(
    id: string,
    brick: Brick<Outputs>,
    options?: { disabled?: Disabled; position?: Position; name?: string },
  ): [Disabled] extends [true] ? NonNullable<Brick['~outputs']> : Outputs
  /**
   * Sets where a settle brick writes. For a brick inside a custom brick, pass its id in the bundle.
   * @throws {TypeError} if the workflow has no such brick yet, or it is a custom brick.
   *
   * @example
   * flow.setTargets('feed', [{ chain: 'eip155:11155111', contract: 'feed' }])
   */
  setTargets(id: string, targets: readonly Target[]): void
  /**
   * Adds a field to the workflow’s form. Its default is written into its settings; without one, their current value becomes the default.
   * @throws {TypeError} if the name is taken, the default has the wrong type, or the workflow lacks one of the bricks.
   *
   * @example
   * flow.addParameter('pair', { label: 'Pair', type: 'text', settings: [{ node: 'oracle', path: ['pair'] }] })
   */
  addParameter(name: string, parameter: Omit<Parameter, 'name'>): void
  /** Returns a copy of the workflow as a plain graph. `JSON.stringify(flow)` is therefore a workflow file. */
  toJSON(): Graph
}

/**
 * Starts an empty workflow.
 *
 * @example
 * const flow = workflow('ETH/USD')
 * const trigger = flow.add('trigger', bricks.interval.v1({ everyMs: 60_000 }))
 */
export function workflow(name: string, { summary = '', tags = [] }: { summary?: string; tags?: readonly string[] } = {}): Workflow {
  let graph: Graph = { ...emptyGraph(name), meta: { summary, tags: [...tags], targets: {} } }
  const parameters: Parameter[] = []
  const ownOutputs = new WeakSet<Output>()

  function readInputs(id: string, inputs: object): { wires: Wire[]; values: [string, string][] } {
    const wires: Wire[] = []
    const values: [string, string][] = []
    for (const [port, input] of Object.entries(inputs)) {
      if (typeof input === 'string') values.push([port, input])
      else if (ownOutputs.has(input)) wires.push({ from: { node: input.node, port: input.port }, to: { node: id, port } })
      else if (input instanceof Output)
        throw new TypeError(`The input “${port}” of “${id}” comes from another workflow. Add “${input.node}” to this one.`)
      else if (input !== undefined)
        throw new TypeError(`The input “${port}” of “${id}” must be an output, such as fetch.body, or a value as text, such as '0.5'.`)
    }
    return { wires, values }
  }

  /** Port names can depend on settings, which only the compiler evaluates, so every property is an output. */
  function outputsOf(id: string) {
    return new Proxy(Object.create(null), {
      get(_, port) {
        if (typeof port !== 'string') return undefined
        const output = new Output(id, port)
        ownOutputs.add(output)
        return output
      },
    })
  }

  return {
    add(id, brick, { disabled, position, name: brickName } = {}) {
      const [issue] = graphNodeSchema.shape.id.safeParse(id).error?.issues ?? []
      if (issue) throw new TypeError(`“${id}” is not a valid brick id. ${issue.message}`)
      const [nameIssue] = brickName === undefined ? [] : (graphNodeSchema.shape.name.safeParse(brickName).error?.issues ?? [])
      if (nameIssue) throw new TypeError(`The name of “${id}” is not valid. ${nameIssue.message}`)
      if (graph.nodes.some((node) => node.id === id)) throw new TypeError(`The workflow already has a brick “${id}”. Choose another id.`)
      if (typeof brick?.id !== 'string') throw new TypeError(`“${id}” needs a brick with its settings, such as bricks.manual.v1().`)
      const { wires, values } = readInputs(id, brick.inputs)
      const adopted = brick.file && adoptDefinitions(graph, brick.file)
      const node: GraphNode = {
        id,
        brick: adopted?.nodes[0]?.brick ?? brick.id,
        version: brick.version,
        config: copyJson({ ...brick.settings, ...(values.length > 0 && { [INPUT_VALUES]: Object.fromEntries(values) }) }),
        position: position ? { x: position.x, y: position.y } : freePosition(graph.nodes, wires),
        ...(brickName !== undefined && { name: brickName }),
        ...(disabled && { disabled: true }),
      }
      graph = { ...(adopted?.graph ?? graph), nodes: [...graph.nodes, node], wires: [...graph.wires, ...wires] }
      return outputsOf(id)
    },

    setTargets(id, targets) {
      if (!allNodeIds(graph).has(id)) throw new TypeError(`The workflow has no brick “${id}”. Add it before you set its targets.`)
      const inside = expandGraph(graph)
        .instances.get(id)
        ?.nodes.map((node) => node.id)
      if (inside)
        throw new TypeError(`“${id}” is a custom brick. Set the targets of the brick inside it that writes: ${inside.join(', ')}.`)
      graph = { ...graph, meta: { ...graph.meta, targets: { ...graph.meta.targets, [id]: copyJson(targets) } } }
    },

    addParameter(name, definition) {
      if (parameters.some((other) => other.name === name))
        throw new TypeError(`The workflow already has a parameter “${name}”. List all its settings in one call.`)
      const missing = definition.settings.find(({ node }) => !graph.nodes.some(({ id }) => id === node))
      if (missing) throw new TypeError(`The workflow has no brick “${missing.node}”. Add it before the parameter “${name}”.`)
      const parameter: Parameter = copyJson({
        name,
        ...definition,
        default: definition.default === undefined ? currentValue(graph, definition) : definition.default,
      })
      const typeError = parameter.default !== undefined && explainMisfit(parameter, parameter.default)
      if (typeError) throw new TypeError(`The default of the parameter “${name}” does not fit its type: ${typeError}`)
      parameters.push(parameter)
    },

    toJSON: () => copyJson(withParameters(graph, parameters)),
  }
}

/** Copies a value as a file would hold it, without its undefined properties. */
const copyJson = (value: unknown) => JSON.parse(JSON.stringify(value))

/** The value that all of a parameter’s settings hold, if they are whole settings and agree. */
function currentValue({ nodes, meta: { targets } }: Graph, { settings }: Pick<Parameter, 'settings'>): Parameter['default'] {
  const [first, ...others] = settings.map((binding) => (binding.text === undefined ? readBinding({ nodes, targets }, binding) : undefined))
  return others.every((other) => sameJson(other, first)) ? first : undefined
}

/** The first free place in the column after a brick’s sources, from the height of the topmost source down. */
function freePosition(nodes: readonly GraphNode[], wires: readonly Wire[]): Position {
  const sources = nodes.filter(({ id }) => wires.some(({ from }) => from.node === id)).map(({ position }) => position)
  const x = Math.max(0, ...sources.map((source) => source.x + COLUMN_WIDTH))
  const column = nodes.filter(({ position }) => Math.abs(position.x - x) < COLUMN_WIDTH).map(({ position }) => position.y)
  let y = sources.length > 0 ? Math.min(...sources.map((source) => source.y)) : 0
  for (const taken of column.sort((a, b) => a - b)) if (Math.abs(taken - y) < ROW_HEIGHT) y = taken + ROW_HEIGHT
  return { x, y }
}
