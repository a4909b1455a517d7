'use client'
import { useMemo } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import { findBrick } from '@/engine/core'
import { type ConfirmedSource, findReader, READERS, type ReaderInGraph } from '@/engine/workflow/source'
import { withBricks } from '../catalogue/load-bricks'
import { startDryRun } from '../dry-run/lazy-run-dry'
import { useEditor, useEditorStore } from '../state/context'
import type { EditorStore } from '../state/store'
import { confirmInGraph, lastResponseOf, requestOf, startingChoices } from './confirm-in-graph'
import { ConfirmSourceDialog } from './confirm-source-dialog'
import { EntryOverlay } from './list/entry-overlay'
import { Notice } from './notice'
import { sampleOf } from './samples'
import { sourceTexts as texts } from './texts'

/** Confirms the source of a reader, or an entry of a Sources brick. */
export function SourceOverlay({ entry, ...props }: { node: string; entry: number | undefined; refused: boolean | undefined }) {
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
  if (!reader) return null
  if (!request && response === undefined) return <InputMissing node={node} onClose={close} />

  const { confirmed, list, maxAge, bound } = reader
  const { config } = reader.node
  const readsAll = (confirmed ? confirmed.rows?.take : config.take) === 'all'
  const isWired = graph.wires.some(({ from }) => from.node === node && from.port === 'value')
  const passesList = readsAll && isWired && !list
  return (
    <ConfirmSourceDialog
      title={earlier && texts.compare.title}
      request={request}
      fetchVersion={reader.fetch?.node.version}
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

/** Offers the dry run that gives a reader its input. */
function InputMissing({ node, onClose }: { node: string; onClose: () => void }) {
  const store = useEditorStore()
  const run = useEditor((state) => state.dry.run)
  const error = useEditor((state) => state.compiled.result.diagnostics.find(({ severity }) => severity === 'error'))
  const failure = run.state === 'failed' ? run : run.state === 'done' && !run.result.ok ? run.result.reason : undefined
  return (
    <Window title={texts.title} text={texts.reader.needsInput} onClose={onClose}>
      {error && (
        <Notice tone="bad" title={texts.reader.fixFirst}>
          {error.message}
        </Notice>
      )}
      {!error && failure && (
        <Notice tone="bad">
          {failure.message} {failure.remedy}
        </Notice>
      )}
      <Button
        variant="primary"
        className="self-end"
        busy={run.state === 'running'}
        disabledReason={error && texts.reader.fixFirst}
        onClick={() => startDryRun(store, { kind: 'to', node })}
      >
        {texts.reader.run}
      </Button>
    </Window>
  )
}
