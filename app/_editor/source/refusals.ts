import type { GraphNode, TraceView } from '@/engine/core'
import type { CompletedDryRun } from '../state/dry-run'
import type { EditorStore } from '../state/store'
import { isRecord } from '../versions/same'

type Traces = Readonly<Record<string, TraceView>>

/** Returns the traces of a worker at which a reader refused its response. Workers may have received different ones. */
export const tracesOfRefusal = ({ result }: CompletedDryRun, node: string): Traces | undefined =>
  [...result.observations.map(({ traces }) => traces), result.steps].find((traces) => traces[node]?.fault !== undefined)

/** Returns the confirmed readers on the canvas that refused their response in a dry run. */
export const refusedReaders = (run: CompletedDryRun): string[] =>
  run.graph.nodes.flatMap(({ id, config }) => (config.confirmed !== undefined && tracesOfRefusal(run, id) ? [id] : []))

/** Opens the comparison of the first refused response, or of the source called `name`, as soon as the next dry run has ended. */
export function compareAfterDryRun(store: EditorStore, name?: string): void {
  const unsubscribe = store.subscribe(({ dry: { run }, select, set }) => {
    if (run.state !== 'done' && run.state !== 'failed') return
    unsubscribe()
    if (run.state === 'failed') return
    const named = run.graph.nodes.flatMap(listedIn).find((source) => source.name === name)
    const node = named?.node ?? refusedReaders(run)[0]
    if (node === undefined) return
    select([node])
    set({ overlay: { kind: 'source', node, entry: named?.entry, refused: true } })
  })
}

/** Returns the names and positions of the confirmed sources in a brick’s list. */
const listedIn = ({ id, config: { sources } }: GraphNode) =>
  (Array.isArray(sources) ? sources : []).flatMap((source, entry) =>
    isRecord(source) && typeof source.name === 'string' ? [{ node: id, entry, name: source.name.trim() }] : [],
  )
