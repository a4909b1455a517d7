'use client'
import { useMemo } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { sampleKeyOf, valueAt } from '@/engine/core'
import { sourcesIn } from '@/engine/workflow/source'
import { useEditor, useEditorStore } from '../../state/context'
import { isRecord } from '../../versions/same'
import { choicesAfter } from '../confirm-in-graph'
import { ConfirmSourceDialog } from '../confirm-source-dialog'
import { sampleOf } from '../samples'
import { sourceTexts } from '../texts'
import { peersOf } from './peers'
import { putSource } from './put-source'
import { recordedResponseOf } from './recorded-response'
import { sourceListTexts as texts } from './texts'

/** Confirms one entry of a Sources brick, or a new one. With `refused`, it starts from the response of the run that is being replayed. */
export function EntryOverlay({ node: id, entry, refused }: { node: string; entry: number; refused: boolean | undefined }) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const { run, recording } = useEditor((state) => state.dry)
  const node = graph.nodes.find((each) => each.id === id)
  const peers = useMemo(() => node && peersOf(graph, node, entry, run), [graph, node, entry, run])
  const earlier = useMemo(() => {
    const source = node && sourcesIn(node.config)[entry]
    if (!source) return undefined
    const recorded = refused && recording ? recordedResponseOf(source, recording) : undefined
    return { ...source, sample: sampleOf(graph, sampleKeyOf(source)), recorded }
  }, [graph, node, entry, refused, recording])
  if (!node) return null
  // An entry that is not valid may still have a request to start from.
  const request = valueAt(node.config, ['sources', entry, 'request'])
  const close = () => store.getState().set({ overlay: undefined })
  return (
    <ConfirmSourceDialog
      title={earlier ? `${sourceTexts.compare.title}: ${earlier.name}` : texts.title(entry + 1)}
      request={isRecord(request) ? request : {}}
      response={earlier?.recorded}
      earlier={earlier}
      choices={earlier && ((text) => choicesAfter(earlier, text, true))}
      combine={earlier?.combine}
      guards={earlier?.guards}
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
