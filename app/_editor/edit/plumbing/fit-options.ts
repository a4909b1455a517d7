import { readSettings } from '@/bricks/kit'
import type { Graph, GraphNode } from '@/engine/core'
import { wiredTypesOf } from '../../catalogue/wired-types'
import { setNamed } from '../config'
import { brickOf, nodeAt, type Plumbed, type PlumbingContext } from './step'

/**
 * Replaces an option that the user has not chosen, if the edit gives its brick a type that it does not fit. So a Condition on text tests
 * “equals”. An option that was proposed for the earlier type counts as not chosen.
 */
export function fitOptions(edited: Graph, context: PlumbingContext): Plumbed {
  const graph = edited.nodes.reduce(
    (now, node) =>
      optionsToChange(edited, node, context).reduce((next, [name, option]) => setNamed(next, node.id, name, option).graph, now),
    edited,
  )
  return { graph, notices: [] }
}

function optionsToChange(graph: Graph, node: GraphNode, { before, catalogue, compile }: PlumbingContext): [string, string][] {
  const brick = brickOf(node, catalogue)
  const config = brick?.editor?.proposedOptions && readSettings(brick, node.config).data
  if (!brick?.editor?.proposedOptions || !config) return []
  const typesIn = (one: Graph) => wiredTypesOf(compile(one).nodes[node.id]?.inputs)
  const [was, is] = [typesIn(before), typesIn(graph)]
  if (JSON.stringify(was) === JSON.stringify(is)) return []
  const fitting = brick.editor.fittingOptions?.(is) ?? {}
  const earlier = nodeAt(before, node.id) ? brick.editor.proposedOptions(config, was) : {}
  return Object.entries(brick.editor.proposedOptions(config, is)).filter(([name, option]) => {
    const isChosen = node.config[name] !== undefined && node.config[name] !== earlier[name]
    const fits = fitting[name]?.some((one) => one === config[name])
    return !isChosen && !fits && option !== config[name]
  })
}
