'use client'
import { useMemo } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { findBrick } from '@/engine/core'
import { type ConfirmedSource, findLists, findReader, READERS, type ReaderInGraph } from '@/engine/workflow/source'
import { withBricks } from '../catalogue/load-bricks'
import { useEditor, useEditorStore } from '../state/context'
import type { EditorStore } from '../state/store'
import { confirmInGraph, lastResponseOf, requestOf, startingChoices } from './confirm-in-graph'
import { ConfirmSourceDialog } from './confirm-source-dialog'
import { InputMissing } from './input-missing'
import { EntryOverlay } from './list/entry-overlay'
import { ListOverlay } from './pay-list/list-overlay'
import { sampleOf } from './samples'
import { sourceTexts as texts } from './texts'

/** Confirms the source of a reader, a pay list, or an entry of a Sources brick. */
export function SourceOverlay({ entry, ...props }: { node: string; entry: number | undefined; refused: boolean | undefined }) {
  const graph = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const [list] = useMemo(() => findLists(graph, catalogue, props.node), [graph, catalogue, props.node])
  if (list) return <ListOverlay found={list} />
  return entry === undefined ? <ReaderOverlay {...props} /> : <EntryOverlay {...props} entry={entry} />
}

/** Confirms the source of a reader on the canvas. With `refused`, it starts from the response that the last dry run refused. */
function ReaderOverlay({ node, refused }: { node: string; refused: boolean | undefined }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const dry = useEditor((state) => state.dry)
  const reader = useMemo(() => findReader(graph, node), [graph, node])
  const request = reader && requestOf(graph, reader)
  const needsRun = refused || !request
  const response = useMemo(() => (reader && needsRun ? lastResponseOf(graph, reader, dry) : undefined), [graph, reader, dry, needsRun])
  const earlier = useMemo(
    () =>
      reader?.confirmed && {
        format: reader.format,
        confirmed: reader.confirmed,
        combine: reader.list?.combine,
        sample: sampleOf(graph, node),
      },
    [reader, graph, node],
  )
  const close = () => store.getState().set({ overlay: undefined })
  // A brick that pays a list gets here if one of its settings has an error, which the window names.
  if (!reader || (!request && response === undefined)) return <InputMissing node={node} onClose={close} />

  const { confirmed, list, maxAge, bound } = reader
  const { config } = reader.node
  const readsAll = (confirmed ? confirmed.rows?.take : config.take) === 'all'
  const isWired = graph.wires.some(({ from }) => from.node === node && from.port === 'value')
  const passesList = readsAll && isWired && !list
  return (
    <ConfirmSourceDialog
      title={earlier && texts.compare.title}
      request={request}
      response={response}
      earlier={earlier}
      choices={(text) => startingChoices(reader, store.getState().catalogue, text, request !== undefined)}
      combine={list?.combine}
      present={{ age: maxAge !== undefined, range: bound !== undefined || passesList, combination: passesList }}
      onConfirm={(source, sample) => {
        close()
        commitConfirmation(store, reader, source, sample)
      }}
      onClose={close}
    />
  )
}

function commitConfirmation(store: EditorStore, reader: ReaderInGraph, source: ConfirmedSource, sample: string): void {
  withBricks(store, ['http-fetch', READERS[source.format].brick, 'list', 'max-age', 'bound'], () => {
    const { history, catalogue, add, endUndoStep } = store.getState()
    const { graph, notes } = confirmInGraph(history.present, catalogue, reader, source, sample)
    endUndoStep()
    add({ graph, selection: [reader.node.id] })
    const added = graph.nodes.filter(({ id }) => !history.present.nodes.some((old) => old.id === id))
    const titles = added.map(({ brick, version }) => findBrick(catalogue, brick, version)?.title ?? brick)
    const text = [...(titles.length > 0 ? [texts.reader.added(titles)] : []), ...notes].join(' ')
    toast.ok(texts.reader.confirmed, { ...(text && { text }), ...(notes.length > 0 && { durationMs: 20_000 }) })
  })
}
