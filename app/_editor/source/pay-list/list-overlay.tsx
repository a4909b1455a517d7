'use client'
import { type ComponentProps, useEffect, useMemo, useState } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { Window } from '@/app/_ui/overlays/window'
import { canonicalJson } from '@/bricks/kit'
import type { Graph } from '@/engine/core'
import { confirmList, type ListInGraph, READERS } from '@/engine/workflow/source'
import { withBricks } from '../../catalogue/load-bricks'
import { resolveCurrentInputs } from '../../inspector/data/current-inputs'
import { useEditor, useEditorStore } from '../../state/context'
import type { DryRunState } from '../../state/dry-run'
import { lastResponseOf, requestOf } from '../confirm-in-graph'
import { InputMissing } from '../input-missing'
import type { SourceRequest } from '../request/fetch-response'
import { RequestForm } from '../request/request-form'
import { RequestStatus } from '../request/request-status'
import { useSourceRequest } from '../request/use-source-request'
import { sourceTexts } from '../texts'
import { ListStep } from './list-step'
import { payListTexts as texts } from './texts'

/** Confirms a pay list. Its response is not stored in the workflow, because it says who is paid how much. */
export function ListOverlay({ found }: { found: ListInGraph }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const dry = useEditor((state) => state.dry)
  const [hasReaders, setHasReaders] = useState(false)
  useEffect(() => withBricks(store, [READERS.csv.brick, READERS.json.brick, 'form'], () => setHasReaders(true)), [store])
  const { reader } = found
  const request = reader?.fetch && requestOf(graph, reader)
  const response = useMemo(() => (request ? undefined : lastListOf(graph, found, dry)), [request, graph, found, dry])
  const close = () => store.getState().set({ overlay: undefined })
  if (!request && response === undefined) return <InputMissing node={(reader ?? found).node.id} onClose={close} />
  return hasReaders && <ListWindow found={found} request={request} response={response} onClose={close} />
}

function lastListOf(graph: Graph, { node, list, reader }: ListInGraph, dry: DryRunState): string | undefined {
  if (reader) return lastResponseOf(graph, reader, dry)
  const { run, seenBy, inputs } = dry
  const result = run.state === 'done' && !run.sample ? run.result : undefined
  const rows = resolveCurrentInputs(graph, node.id, { result, seenBy, edited: inputs[node.id] })[list.port]
  return rows === undefined || rows === null ? undefined : canonicalJson(rows)
}

type Props = Pick<ComponentProps<typeof ListStep>, 'found' | 'onClose'> & {
  request: SourceRequest | undefined
  response: string | undefined
}

function ListWindow({ found, request, response, onClose }: Props) {
  const store = useEditorStore()
  const catalogue = useEditor((state) => state.catalogue)
  const state = useSourceRequest(request ?? {}, response)
  const loaded = state.fetched?.ok ? state.fetched : undefined
  return (
    <Window
      wide
      full={loaded !== undefined}
      title={sourceTexts.title}
      text={request ? undefined : sourceTexts.reader.lastInput}
      onClose={onClose}
    >
      {request && <RequestForm state={state} />}
      <RequestStatus state={state} />
      {loaded && (
        <ListStep
          key={String(loaded.request.url)}
          text={loaded.text}
          found={found}
          catalogue={catalogue}
          blockedReason={state.busy ? sourceTexts.blocked.pending : state.isEdited ? sourceTexts.blocked.edited : undefined}
          onClose={onClose}
          onConfirm={(result) => {
            onClose()
            const { history, add, endUndoStep } = store.getState()
            const { graph, notes } = confirmList(history.present, found, catalogue, result, loaded.request)
            endUndoStep()
            add({ graph, selection: [found.node.id] })
            toast.ok(texts.confirmed, notes.length > 0 ? { text: notes.join(' '), durationMs: 20_000 } : {})
          }}
        />
      )}
    </Window>
  )
}
