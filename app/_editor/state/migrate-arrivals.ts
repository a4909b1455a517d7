import type { Catalogue, Graph, migrateGraph } from '@/engine/core'

/**
 * Returns a function that migrates the bricks that arrive with an earlier version, as from a file, a link or a custom brick. One that has then
 * kept its version waits for the user, because a half-made edit of its wires could hide its change.
 *
 * `migrationFor` returns undefined until the compiler and a graph’s bricks have loaded. The arrivals are then migrated by a later call.
 */
export function createArrivalMigration(catalogue: Catalogue, migrationFor: (graph: Graph) => typeof migrateGraph | undefined) {
  let arrivals = new Set<string>()
  return (next: Graph, before?: Graph): Graph => {
    if (next.nodes !== before?.nodes) {
      const versions = new Map(before?.nodes.map(({ id, version }) => [id, version]))
      for (const { id, version } of next.nodes) if (versions.get(id) !== version) arrivals.add(id)
    }
    const migrate = arrivals.size > 0 ? migrationFor(next) : undefined
    if (!migrate) return next
    const due = arrivals
    arrivals = new Set()
    return migrate(next, catalogue, ({ id }) => due.has(id))
  }
}
