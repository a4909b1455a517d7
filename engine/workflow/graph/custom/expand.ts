import { truncate } from '../../../../bricks/kit'
import type { Diagnostic } from '../diagnostic'
import { type BrickDefinition, type Graph, type PortRef, withReusables } from '../graph'
import { checkBindings, diagnosticOf } from '../parameters/apply-parameters'
import { checkNesting, findDefinition } from './definitions'
import { duplicateId, type Instance, inline } from './inline'

/** A graph of built-in bricks only, and where each came from. */
export interface Expansion {
  /** The graph that compiles and runs. If the expansion was refused, its instances are still there. */
  graph: Graph
  /** Every instance by its id in the workflow, outer ones first. */
  instances: ReadonlyMap<string, Instance>
  /** For each brick inside an instance, the instance that directly contains it. */
  parents: ReadonlyMap<string, Instance>
  diagnostics: Diagnostic[]
}

const expansions = new WeakMap<Graph, Expansion>()

/**
 * Expands a graph’s custom bricks, and checks its parameters. A graph with neither is returned as it is. The result is cached by the graph’s
 * identity. Codes: `custom_cycle`, `custom_too_deep`, `bad_definition`, `parameter_mismatch`, and those of {@link inline}.
 */
export function expandGraph(graph: Graph): Expansion {
  const expansion = expansions.get(graph) ?? expand(graph)
  expansions.set(graph, expansion)
  return expansion
}

function expand(original: Graph): Expansion {
  const instances = new Map<string, Instance>()
  const parents = new Map<string, Instance>()
  const { definitions = [], parameters } = original.meta
  if (definitions.length === 0 && !parameters) return { graph: original, instances, parents, diagnostics: [] }
  let culprit: string | undefined
  try {
    const diagnostics = checkBindings(original)
    const depths = new Map<BrickDefinition, number>()
    for (const node of original.nodes.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
      culprit = node.id
      checkNesting(node, definitions, depths)
    }
    culprit = undefined
    let graph = original
    while (graph.nodes.some((node) => findDefinition(definitions, node))) {
      const level = inline(graph, () => true)
      for (const instance of level.instances) {
        instances.set(instance.node.id, instance)
        for (const { id } of instance.nodes) {
          if (instances.has(id)) throw duplicateId(id, instance.node)
          parents.set(id, instance)
        }
      }
      diagnostics.push(...level.diagnostics)
      graph = level.graph
    }
    return { graph: withReusables(graph, { parameters: [], definitions: [] }), instances, parents, diagnostics }
  } catch (error) {
    const refusal = { ...diagnosticOf(error), ...(culprit === undefined ? {} : { node: culprit }) }
    return { graph: original, instances: new Map(), parents: new Map(), diagnostics: [refusal] }
  }
}

/** Returns the instances that contain a brick, from the outermost to the innermost. */
export function instancesAround({ parents }: Pick<Expansion, 'parents'>, id: string): Instance[] {
  const parent = parents.get(id)
  return parent ? [...instancesAround({ parents }, parent.node.id), parent] : []
}

/** Names an instance in a path such as “Price feeds › ETH/USD › Median”: a row by its key, and any other by its label. */
export const instanceName = ({ parents }: Pick<Expansion, 'parents'>, { node, definition }: Instance): string =>
  truncate(parents.get(node.id)?.rows?.get(node.id)?.key ?? node.name ?? definition.name, 60)

/** Returns the key of the row that contains a brick, or undefined if the brick is in no table. */
export const rowKeyOf = (expansion: Pick<Expansion, 'parents'>, id: string): string | undefined =>
  instancesAround(expansion, id).flatMap(({ node }) => expansion.parents.get(node.id)?.rows?.get(node.id)?.key ?? [])[0]

/** Returns the id of the brick on the canvas that is, or contains, a brick of the bundle. */
export const outermostId = (expansion: Pick<Expansion, 'parents'>, id: string): string => instancesAround(expansion, id)[0]?.node.id ?? id

/** Follows an output of an instance to the built-in brick that gives its value. Any other output is returned as it is. */
export function innerOutput(expansion: Pick<Expansion, 'instances'>, ref: PortRef): PortRef {
  const inner = expansion.instances.get(ref.node)?.outputs.get(ref.port)
  return inner ? innerOutput(expansion, inner) : ref
}

/** Returns every id that a graph uses, including those inside its custom bricks. A new brick must not take any of them. */
export const allNodeIds = (graph: Graph): Set<string> => new Set([...graph.nodes.map(({ id }) => id), ...expandGraph(graph).parents.keys()])
