import { canonicalJson } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import type { LastDryRun } from '../deploy'

// The run is kept in the module, because a draft may open in an editor on another page.
let last: { logic: string; run: LastDryRun } | undefined

const logicOf = ({ nodes, wires }: Graph): string => canonicalJson([nodes.map(({ position: _, ...node }) => node), wires])

/** Keeps the dry run of a draft for the deploy sheet. */
export function rememberDraftRun(graph: Graph, run: LastDryRun): void {
  last = { logic: logicOf(graph), run }
}

/** The last draft’s dry run, if the workflow still has the bricks, settings and wires of that draft. */
export const findDraftRun = (graph: Graph): LastDryRun | undefined => (last?.logic === logicOf(graph) ? last.run : undefined)
