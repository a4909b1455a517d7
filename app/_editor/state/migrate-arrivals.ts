import type { Catalogue, Graph, migrateGraph } from '@/engine/core'
import type { History } from './history'

/**
 * Migrates the bricks that arrive with an earlier version, as from a file, a link or a custom brick. One that has then kept its version waits
 * for the user, because a half-made edit of its wires could hide its change.
 *
 * `migrationFor` returns undefined until the compiler and a graph’s bricks have loaded. The arrivals are then migrated by `inHistory`.
 */
export function createArrivalMigration(catalogue: Catalogue, migrationFor: (graph: Graph) => typeof migrateGraph | undefined) {
  let arrivals = new Set<string>()
  function takeArrivals(present: Graph): ((graph: Graph) => Graph) | undefined {
    const migrate = arrivals.size > 0 ? migrationFor(present) : undefined
    if (!migrate) return undefined
    const due = arrivals
    arrivals = new Set()
    return (graph) => migrate(graph, catalogue, ({ id }) => due.has(id))
  }
  return {
    inEdit(next: Graph, before?: Graph): Graph {
      if (next.nodes !== before?.nodes) {
        const versions = new Map(before?.nodes.map(({ id, version }) => [id, version]))
        for (const { id, version } of next.nodes) if (versions.get(id) !== version) arrivals.add(id)
      }
      return takeArrivals(next)?.(next) ?? next
    },
    /** Also migrates the undo steps, which would otherwise bring the earlier versions back. */
    inHistory(history: History): History {
      const { past, present, future } = history
      const migrate = takeArrivals(present)
      return migrate ? { ...history, past: past.map(migrate), present: migrate(present), future: future.map(migrate) } : history
    },
  }
}
