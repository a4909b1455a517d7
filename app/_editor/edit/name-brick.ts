import { type Graph, toBrickName } from '@/engine/core'
import type { Edit } from './nodes'

/** Sets the name of a brick. Blank text removes the name, so that the brick has its title again. */
export function nameBrick(graph: Graph, id: string, text: string): Edit {
  const name = toBrickName(text)
  const named = graph.nodes.find((node) => node.id === id)
  if (!named || named.name === name) return { graph }
  const { name: _previous, ...unnamed } = named
  const renamed = name === undefined ? unnamed : { ...unnamed, name }
  return { graph: { ...graph, nodes: graph.nodes.map((node) => (node === named ? renamed : node)) } }
}
