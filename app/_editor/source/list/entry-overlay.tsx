'use client'
import { useMemo } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { sampleKeyOf } from '@/engine/core'
import { confirmedSettings } from '@/engine/workflow/source'
import { useEditor, useEditorStore } from '../../state/context'
import { choicesAfter } from '../confirm-in-graph'
import { ConfirmSourceDialog } from '../confirm-source-dialog'
import { sampleOf } from '../samples'
import { sourceTexts } from '../texts'
import { peersOf } from './peers'
import { putSource } from './put-source'
import { recordedResponseOf } from './recorded-response'
import { storedEntryOf } from './stored-entry'
import { sourceListTexts as texts } from './texts'

/** Confirms one entry of a Sources brick, or a new one. With `refused`, it starts from the response of the run that is being replayed. */
export function EntryOverlay({ node: id, entry, refused }: { node: string; entry: number; refused: boolean | undefined }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const { run, recording } = useEditor((state) => state.dry)
  const node = graph.nodes.find((each) => each.id === id)
  const peers = useMemo(() => node && peersOf(graph, node, entry, run), [graph, node, entry, run])
  const stored = useMemo(() => node && storedEntryOf({ ...node, config: confirmedSettings(graph, node) }, entry), [graph, node, entry])
  const earlier = useMemo(() => {
    if (!stored?.confirmed) return undefined
    const source = { ...stored, confirmed: stored.confirmed }
    const recorded = refused && recording ? recordedResponseOf(source, recording) : undefined
    return { ...source, sample: sampleOf(graph, sampleKeyOf(source)), recorded }
  }, [graph, stored, refused, recording])
  if (!node) return null
  const close = () => store.getState().set({ overlay: undefined })
  return (
    <ConfirmSourceDialog
      title={earlier?.name ? `${sourceTexts.compare.title}: ${earlier.name}` : texts.title(entry + 1)}
      request={stored?.request ?? {}}
      response={earlier?.recorded}
      earlier={earlier}
      choices={earlier && ((text) => choicesAfter(earlier, text, true))}
      combine={stored?.combine}
      guards={earlier || Object.keys(stored?.guards ?? {}).length > 0 ? stored?.guards : undefined}
      peers={peers}
      onClose={close}
      onConfirm={(source, sample) => {
        const { history, commit, endUndoStep } = store.getState()
        close()
        endUndoStep()
        commit({ graph: putSource(history.present, id, source, sample, entry) })
        toast.ok(sourceTexts.reader.confirmed)
      }}
    />
  )
}
