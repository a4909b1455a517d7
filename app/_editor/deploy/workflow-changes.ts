import * as z from 'zod'
import { readSettings } from '@/bricks/kit'
import { type Catalogue, emptyGraph, expandGraph, findBrick, type Graph } from '@/engine/core'
import { diffGraphs } from '../versions/diff/diff-graphs'
import { type Change, createBrickNamer, listChanges } from '../versions/diff/diff-words'
import { mergeRowChanges, splitOffRows } from './sections/row-changes'
import { labelSettings } from './setting-labels'

const configSchema = z.record(z.string(), z.json())

/**
 * Lists the edits that change what runs: bricks, settings and wires. Settings are named by their labels. Custom bricks are expanded, so an
 * edit inside one is listed, and packing or unpacking is not. An added or removed row of a table is listed by its key, without its bricks.
 */
export function listWorkflowChanges(before: Graph, after: Graph, catalogue: Catalogue): Change[] {
  const [old, expansion] = [expandGraph(before), expandGraph(after)]
  const { graph: running, changes: removedRows } = splitOffRows(old, expansion.graph, 'removed')
  const { graph: next, changes: addedRows } = splitOffRows(expansion, old.graph, 'added')
  const diff = diffGraphs(normalize(running, catalogue), normalize(next, catalogue))
  const changes = mergeRowChanges(listChanges(diff, createBrickNamer(catalogue, running, next)), expansion, catalogue)
  return [...addedRows, ...removedRows, ...changes].map((change) => {
    const node = change.settings.length > 0 ? next.nodes.find(({ id }) => id === change.bricks[0]) : undefined
    return node ? { ...change, settings: labelSettings(change.settings, node, catalogue) } : change
  })
}

/** Drops what is not deployed (layout, names, notes, pins) and fills in defaults, so that an unset setting is compared by its real value. */
function normalize({ nodes, wires }: Graph, catalogue: Catalogue): Graph {
  return {
    ...emptyGraph(),
    wires,
    nodes: nodes.map(({ name: _name, ...node }) => {
      const brick = findBrick(catalogue, node.brick, node.version)
      const settings = brick && readSettings(brick, node.config).data
      const config = settings ? configSchema.parse(JSON.parse(JSON.stringify(settings))) : node.config
      return { ...node, config, position: { x: 0, y: 0 } }
    }),
  }
}
