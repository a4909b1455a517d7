import { Fault } from '../../../../bricks/kit'
import { type BrickDefinition, emptyGraph, type Graph, type GraphNode, withReusables } from '../graph'
import { withParameters } from '../parameters/apply-parameters'
import { ROWS } from '../rows'
import { adoptDefinitions } from './adopt'
import { definitionsUsed, findDefinition, pruneDefinitions } from './definitions'
import { expandGraph } from './expand'
import { freeInstanceId, slugOf } from './instance-id'
import { type BrickHeader, type CustomPorts, parseDefinition } from './pack'

/**
 * Returns a custom brick as a brick file: a graph with one instance and the definitions that it needs. Files, share links and the library all
 * hold a custom brick in this form.
 */
export function brickFile(definition: BrickDefinition, available: readonly BrickDefinition[] = []): Graph {
  const node = { id: slugOf(definition.name), brick: definition.id, version: definition.version, config: {}, position: { x: 0, y: 0 } }
  const others = available.filter(({ id, version }) => id !== definition.id || version !== definition.version)
  return withReusables({ ...emptyGraph(definition.name), nodes: [node] }, { definitions: definitionsUsed([node], [definition, ...others]) })
}

/** Returns the custom brick of a brick file, or undefined for any other graph. */
export const brickOfFile = ({ nodes: [node, ...others], wires, meta }: Graph): BrickDefinition | undefined =>
  node && others.length + wires.length === 0 ? findDefinition(meta.definitions, node) : undefined

/** Returns the inside of a custom brick as a graph, for showing or editing it. */
export function graphOfDefinition(definition: BrickDefinition, available: readonly BrickDefinition[] = []): Graph {
  const { name, nodes, wires, targets, parameters } = definition
  const graph = { ...emptyGraph(name), nodes, wires, meta: { summary: '', tags: [], targets } }
  return withParameters(withReusables(graph, { definitions: definitionsUsed(nodes, available) }), parameters)
}

/** Makes a custom brick of a whole graph: the reverse of {@link graphOfDefinition}. @throws {Fault} `bad_definition`. */
export function definitionOfGraph(graph: Graph, description: BrickHeader & CustomPorts): BrickDefinition {
  const { nodes, wires, meta } = graph
  const { parents } = expandGraph(graph)
  // A definition holds only its own bricks’ targets, so this one would be lost.
  const [nested] = Object.entries(meta.targets).flatMap(([id, list]) => (list.length > 0 && parents.get(id)) || [])
  if (nested)
    throw new Fault('bad_definition', `A custom brick cannot store a target for a brick inside “${nested.definition.name}”.`, {
      remedy: 'Unpack that custom brick here, or remove the target and choose it in each workflow.',
    })
  const targets = Object.fromEntries(Object.entries(meta.targets).filter(([id]) => nodes.some((node) => node.id === id)))
  return parseDefinition({ ...description, parameters: meta.parameters ?? [], nodes, wires, targets })
}

/** Adds an instance of a brick file’s custom brick to a graph. Returns undefined if `file` is no brick file. */
export function addInstance(graph: Graph, file: Graph, position: GraphNode['position']): { graph: Graph; node: string } | undefined {
  const definition = brickOfFile(file)
  const { graph: adopted, nodes } = adoptDefinitions(graph, file)
  const [node] = nodes
  if (!definition || !node) return undefined
  const id = freeInstanceId(graph, definition)
  const config = definition.repeat ? { [ROWS]: [] } : {}
  return {
    graph: { ...adopted, nodes: [...graph.nodes, { id, brick: node.brick, version: node.version, config, position }] },
    node: id,
  }
}

/**
 * Moves the older instances of a brick file’s custom brick to its version. Their values and wires are kept, also those that the new version
 * lacks: the compiler reports them. Instances inside other custom bricks are not changed.
 */
export function updateInstances(graph: Graph, file: Graph): Graph {
  const definition = brickOfFile(file)
  const { graph: adopted, nodes: incoming } = adoptDefinitions(graph, file)
  const [next] = incoming
  if (!definition || !next) return graph
  const nodes = graph.nodes.map((node) =>
    node.brick === definition.id && node.version < next.version ? { ...node, brick: next.brick, version: next.version } : node,
  )
  return pruneDefinitions({ ...adopted, nodes })
}
