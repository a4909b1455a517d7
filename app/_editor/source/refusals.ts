import type { TraceView } from '@/engine/core'
import type { CompletedDryRun } from '../state/dry-run'
import type { EditorStore } from '../state/store'

type Traces = Readonly<Record<string, TraceView>>

/** Returns the traces of a worker at which a reader refused its response. Workers may have received different ones. */
export const tracesOfRefusal = ({ result }: CompletedDryRun, node: string): Traces | undefined =>
  [...result.observations.map(({ traces }) => traces), result.steps].find((traces) => traces[node]?.fault !== undefined)

/** Returns the confirmed readers on the canvas that refused their response in a dry run. */
export const refusedReaders = (run: CompletedDryRun): string[] =>
  run.graph.nodes.flatMap(({ id, config }) => (config.confirmed !== undefined && tracesOfRefusal(run, id) ? [id] : []))

/** Opens the comparison of the first refused response, as soon as the next dry run has ended. */
export function compareAfterDryRun(store: EditorStore): void {
  const unsubscribe = store.subscribe(({ dry: { run }, select, set }) => {
    if (run.state !== 'done' && run.state !== 'failed') return
    unsubscribe()
    const [node] = run.state === 'done' ? refusedReaders(run) : []
    if (node === undefined) return
    select([node])
    set({ overlay: { kind: 'source', node, refused: true } })
  })
}
