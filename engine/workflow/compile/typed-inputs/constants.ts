import { Fault, parseType, TypeSyntaxError } from '../../../../bricks/kit'
import { readTypedText, storedTextOf } from '../../../../bricks/kit/typed-text'
import { definitionsUsed, isCustom } from '../../graph/custom/definitions'
import type { Graph, GraphNode, Wire } from '../../graph/graph'
import { INPUT_VALUES, rawInputValues } from '../../graph/input-values'

/** The brick that represents a value typed into an input, in the plan and the bundle. */
export const CONSTANT = { brick: 'constant', version: 2 } as const

/** The id of the Constant for an input, unless another brick has that id already. */
export const constantIdOf = (node: string, port: string): string => `${node}-${port}`.replace(/[^A-Za-z0-9_-]/g, '-').slice(0, 56)

/** Returns the built-in bricks that compiling a graph needs, including those inside its custom bricks. */
export function bricksNeeded(graph: Pick<Graph, 'nodes'> & Partial<Pick<Graph, 'meta'>>): Pick<GraphNode, 'brick' | 'version'>[] {
  const definitions = definitionsUsed(graph.nodes, graph.meta?.definitions)
  const all = [graph, ...definitions].flatMap(({ nodes }) => nodes)
  const nodes = all.filter((node) => !isCustom(node))
  const fillsInput = definitions.some(({ parameters }) =>
    parameters.some(({ settings }) => settings.some(({ path }) => path[0] === INPUT_VALUES)),
  )
  return fillsInput || all.some((node) => Object.keys(rawInputValues(node)).length > 0) ? [...nodes, CONSTANT] : nodes
}

interface Source {
  brick: string
  config: Readonly<Record<string, unknown>>
}

/** Returns the text of each input that these wires feed from a Constant, which includes the typed values. `readValue` reads each text. */
export const constantsAt = (wires: readonly Wire[], nodes: ReadonlyMap<string, Source>): Record<string, string> =>
  Object.fromEntries(
    wires.flatMap(({ from, to }) => {
      const source = nodes.get(from.node)
      const text = source?.brick === CONSTANT.brick ? storedTextOfConstant(source) : undefined
      return text === undefined ? [] : [[to.port, text]]
    }),
  )

function storedTextOfConstant({ config: { value, type = 'decimal' } }: Source): string | undefined {
  if (typeof value !== 'string') return undefined
  try {
    const wireType = parseType(String(type))
    return storedTextOf(wireType, value, readTypedText(wireType, value))
  } catch (error) {
    // The Constant reports what is wrong with its settings.
    if (error instanceof Fault || error instanceof TypeSyntaxError) return undefined
    throw error
  }
}
