import { Fault } from '../../../../bricks/kit'
import { type BrickDefinition, CUSTOM_PREFIX, type Graph, type GraphNode, withReusables } from '../graph'

/** The maximum nesting of custom bricks. A custom brick that contains only built-in bricks has depth 1. */
export const MAX_CUSTOM_DEPTH = 5

type BrickRef = Pick<GraphNode, 'brick' | 'version'>

/** Whether a node is an instance of a custom brick. */
export const isCustom = ({ brick }: Pick<GraphNode, 'brick'>): boolean => brick.startsWith(CUSTOM_PREFIX)

/** Finds the definition that a node is an instance of. */
export const findDefinition = (definitions: readonly BrickDefinition[] | undefined, node: BrickRef): BrickDefinition | undefined =>
  isCustom(node) ? definitions?.find(({ id, version }) => id === node.brick && version === node.version) : undefined

/** Returns the definitions that some nodes use, nested ones included, in their given order. */
export function definitionsUsed(nodes: readonly BrickRef[], definitions: readonly BrickDefinition[] = []): BrickDefinition[] {
  const used = new Set(nodes.map((node) => findDefinition(definitions, node)))
  // A Set’s iterator also visits what is added during the loop.
  for (const definition of used) for (const node of definition?.nodes ?? []) used.add(findDefinition(definitions, node))
  return definitions.filter((definition) => used.has(definition))
}

/** Removes the definitions that no brick uses. Returns the same graph if there are none. */
export function pruneDefinitions(graph: Graph): Graph {
  const definitions = definitionsUsed(graph.nodes, graph.meta.definitions)
  return definitions.length === (graph.meta.definitions?.length ?? 0) ? graph : withReusables(graph, { definitions })
}

/**
 * Checks the definitions that a node uses, without expanding them. `depths` caches the results.
 * @throws {Fault} `custom_cycle`, `custom_too_deep`, `bad_definition`.
 */
export function checkNesting(
  node: BrickRef,
  definitions: readonly BrickDefinition[],
  depths: Map<BrickDefinition, number>,
  outer: readonly BrickDefinition[] = [],
): number {
  const definition = findDefinition(definitions, node)
  if (!definition) return 0
  const chain = [...outer, definition]
  const names = () => chain.map(({ name }) => `“${name}”`).join(' → ')
  if (outer.includes(definition))
    throw new Fault('custom_cycle', `A custom brick contains itself: ${names()}.`, { remedy: 'Remove the inner copy.' })
  const known = depths.get(definition)
  if (outer.length + (known ?? 1) > MAX_CUSTOM_DEPTH)
    throw new Fault('custom_too_deep', `Custom bricks are nested more than ${MAX_CUSTOM_DEPTH} deep: ${names()}.`, {
      remedy: 'Unpack one of them.',
    })
  if (known !== undefined) return known
  const problem = findDefinitionProblem(definition, definitions)
  if (problem)
    throw new Fault('bad_definition', `The custom brick “${definition.name}” ${problem}.`, {
      remedy: 'Correct its definition in the file, or save the brick again.',
    })
  const depth = 1 + Math.max(...definition.nodes.map((inner) => checkNesting(inner, definitions, depths, chain)))
  depths.set(definition, depth)
  return depth
}

/** A definition refers only to its own bricks. Otherwise a shared brick could read or rewire the workflow around it. */
function findDefinitionProblem(definition: BrickDefinition, all: readonly BrickDefinition[]): string | undefined {
  const { id, version, nodes, wires, inputs, outputs, parameters, targets, repeat } = definition
  const ids = new Set(nodes.map((node) => node.id))
  const refs = [
    ...wires.flatMap(({ from, to }) => [from, to]),
    ...inputs.flatMap(({ to }) => to),
    ...outputs.map(({ from }) => from),
    ...parameters.flatMap(({ settings }) => settings),
  ]
  const missing = [...refs.map(({ node }) => node), ...Object.keys(targets)].find((node) => !ids.has(node))
  if (missing !== undefined) return `refers to ${missing}, which is not inside it`
  if (ids.size < nodes.length) return 'has two bricks with the same id'
  if ([inputs, outputs, parameters].some((list) => new Set(list.map(({ name }) => name)).size < list.length))
    return 'has two ports or parameters with the same name'
  if (repeat) {
    const columns = [repeat.key, ...repeat.overrides]
    const [key, ...others] = columns.map((column) => parameters.find(({ name }) => name === column))
    if (outputs.length > 0) return 'is repeated for each row, so it cannot have outputs'
    if (!key || !['text', 'choice', 'chain'].includes(key.type))
      return `needs the text parameter “${repeat.key}”, which identifies its rows`
    if (others.includes(undefined) || new Set(columns).size < columns.length)
      return 'lets its rows set a parameter that it lacks, or one twice'
  }
  return all.filter((other) => other.id === id && other.version === version).length > 1 ? 'is defined twice' : undefined
}
