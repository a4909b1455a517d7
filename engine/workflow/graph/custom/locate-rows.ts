import type { Diagnostic } from '../diagnostic'
import { type Expansion, instancesAround } from './expand'
import { locateDiagnostic } from './locate'

/** A problem that up to this many rows have is listed for each of them, unless they are all the rows of their table. */
const MAX_LISTED_ROWS = 3

/**
 * Moves the diagnostics of the expanded graph to the bricks on the canvas. A problem that many rows of a table have at the same brick and
 * setting is reported for the first of them, with the number of the others. Its message may name the row’s key, so messages are not compared.
 */
export function locateDiagnostics(expansion: Expansion, diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const rowsByProblem = new Map<string, Set<number>>()
  const found = diagnostics.map((diagnostic) => {
    const located = locateDiagnostic(expansion, diagnostic)
    const place = diagnostic.node === undefined ? undefined : placeInTable(expansion, diagnostic.node)
    if (!place) return { located }
    const problem = JSON.stringify([place.table, place.within, located.severity, located.code, located.path, diagnostic.port])
    const rows = (rowsByProblem.get(problem) ?? new Set<number>()).add(place.at)
    rowsByProblem.set(problem, rows)
    return { located, place, rows }
  })
  return found.flatMap(({ located, place, rows }) => {
    if (!place || rows.size === 1 || (rows.size <= MAX_LISTED_ROWS && rows.size < place.size)) return [located]
    const others = rows.size === 2 ? 'One other row has' : `${rows.size - 1} other rows have`
    return place.at === Math.min(...rows) ? [{ ...located, message: `${located.message} ${others} this problem too.` }] : []
  })
}

/** Finds the outermost table around a brick. `within` is the brick’s place inside its row, which is the same for every row. */
function placeInTable(expansion: Expansion, id: string) {
  const around = instancesAround(expansion, id)
  const ids = [...around.map(({ node }) => node.id), id]
  const level = around.findIndex(({ rows }) => rows)
  const table = around[level]
  const row = table?.rows?.get(ids[level + 1] ?? '')
  if (!table || !row) return undefined
  const within = around.flatMap(({ nodes }, at) => (at > level ? [nodes.findIndex((node) => node.id === ids[at + 1])] : []))
  return { table: table.node.id, size: table.nodes.length, at: row.at, within }
}
