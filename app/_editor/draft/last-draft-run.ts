import type { Graph } from '@/engine/core'
import type { LastDryRun } from '../deploy'

// The run is kept in the module, because a draft may open in an editor on another page.
let last: { logic: string; run: LastDryRun } | undefined

// Keys are sorted, because saving a workflow reorders them. The kit’s canonical JSON would add to the editor’s first load.
const sortKeys = (_: string, value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value

const logicOf = ({ nodes, wires }: Graph): string => JSON.stringify([nodes.map(({ position: _, ...node }) => node), wires], sortKeys)

/** Keeps the dry run of a draft, so that it counts before deploying. */
export function rememberDraftRun(graph: Graph, run: LastDryRun): void {
  last = { logic: logicOf(graph), run }
}

/** The last draft’s dry run, if the workflow still has the bricks, settings and wires of that draft. */
export const findDraftRun = (graph: Graph): LastDryRun | undefined => (last && last.logic === logicOf(graph) ? last.run : undefined)
