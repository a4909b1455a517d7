import { type Catalogue, type Expansion, findBrick, type Graph, instancesAround } from '@/engine/core'
import type { Change } from '../../versions/diff/diff-words'
import { feedTexts } from '../feed-texts'
import { MAX_LISTED } from './folded'

const texts = feedTexts.changes

/** Finds the outermost table around a brick, and the key of the brick’s row. */
function rowOf(expansion: Expansion, id: string) {
  const around = instancesAround(expansion, id)
  const level = around.findIndex(({ rows }) => rows)
  const table = around[level]
  const key = table?.rows?.get(around[level + 1]?.node.id ?? '')?.key
  return table && key !== undefined ? { table, key } : undefined
}

/** Names the rows that only one version has, in one change for each table, and returns that version’s expanded graph without them. */
export function splitOffRows(expansion: Expansion, other: Graph, sign: 'added' | 'removed'): { graph: Graph; changes: Change[] } {
  const { graph } = expansion
  const inOther = new Set(other.nodes.map(({ id }) => id))
  const inRows = graph.nodes.flatMap(({ id }) => {
    const row = rowOf(expansion, id)
    return row ? { ...row, id, rowId: `${row.table.node.id} ${row.key}` } : []
  })
  const shared = new Set(inRows.filter(({ id }) => inOther.has(id)).map(({ rowId }) => rowId))
  const only = inRows.filter(({ rowId }) => !shared.has(rowId))
  const ids = new Set(only.map(({ id }) => id))
  return {
    graph: {
      ...graph,
      nodes: graph.nodes.filter(({ id }) => !ids.has(id)),
      wires: graph.wires.filter(({ from, to }) => !ids.has(from.node) && !ids.has(to.node)),
    },
    changes: [...new Set(only.map(({ table }) => table))].map((table) => {
      const keys = [...new Set(only.filter((row) => row.table === table).map(({ key }) => key))]
      return { key: `${sign} rows ${table.node.id}`, sign, text: texts.rows(table.definition.name, keys, sign), bricks: [], settings: [] }
    }),
  }
}

/** Lists the same change of settings once if many rows of a table have it. */
export function mergeRowChanges(changes: readonly Change[], expansion: Expansion, catalogue: Catalogue): Change[] {
  const nodes = new Map(expansion.graph.nodes.map((node) => [node.id, node]))
  const placed = changes.map((change) => {
    const node = change.settings.length > 0 ? nodes.get(change.bricks[0] ?? '') : undefined
    const table = node && rowOf(expansion, node.id)?.table
    return { change, node, table, kind: table && JSON.stringify([table.node.id, node.brick, change.settings]) }
  })
  return placed.flatMap(({ change, node, table, kind }) => {
    const alike = placed.filter((other) => other.kind === kind)
    if (!node || !table || alike.length <= MAX_LISTED) return change
    const title = findBrick(catalogue, node.brick, node.version)?.title ?? node.brick
    return alike[0]?.change === change ? { ...change, text: texts.inRows(table.definition.name, title, alike.length) } : []
  })
}
