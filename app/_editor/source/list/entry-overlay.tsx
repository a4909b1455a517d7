'use client'
import { useMemo } from 'react'
import { toast } from '@/app/_ui/overlays/toast'
import { sampleKeyOf } from '@/engine/core'
import { confirmedSettings, describePriceGuess } from '@/engine/workflow/source'
import { withBricks } from '../../catalogue/load-bricks'
import { useEditor, useEditorStore } from '../../state/context'
import { addressTargetOf } from '../address/choose-candidates'
import { addressTexts } from '../address/texts'
import { choicesAfter } from '../confirm-in-graph'
import { ConfirmSourceDialog } from '../confirm-source-dialog'
import { DEMO_JSON_URL } from '../demo-urls'
import { sampleOf } from '../samples'
import { sourceTexts } from '../texts'
import { keepQuotesWired } from './keep-quotes-wired'
import { peersOf } from './peers'
import { type ChosenPrices, putPrices } from './put-prices'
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
  const target = useMemo(() => addressTargetOf(node, entry, peers), [node, entry, peers])
  if (!node) return null
  const close = () => store.getState().set({ overlay: undefined })
  const contract = target.earlier?.entry
  const isFirst = entry === 0 && !stored && !contract
  function addPrices(chosen: ChosenPrices) {
    close()
    withBricks(store, ['price-oracle'], () => {
      const { history, catalogue, commit, endUndoStep } = store.getState()
      endUndoStep()
      commit({ graph: putPrices(history.present, id, chosen, catalogue, entry) })
      toast.ok(contract ? sourceTexts.reader.confirmed : addressTexts.added(chosen.candidates.length))
    })
  }
  return (
    <ConfirmSourceDialog
      title={
        earlier?.name ? `${sourceTexts.compare.title}: ${earlier.name}` : contract ? texts.again(contract.name) : texts.title(entry + 1)
      }
      request={contract ? { url: contract.contract } : (stored?.request ?? {})}
      example={isFirst ? DEMO_JSON_URL : undefined}
      addresses={{ target, onAdd: addPrices }}
      response={earlier?.recorded}
      earlier={earlier}
      choices={earlier && ((text) => choicesAfter(earlier, text, true))}
      combine={stored?.combine}
      guards={earlier || Object.keys(stored?.guards ?? {}).length > 0 ? stored?.guards : undefined}
      peers={peers}
      invert={stored?.invert}
      onClose={close}
      onConfirm={(source, sample, _, { invert, maxSpreadAbs }) => {
        const { history, commit, endUndoStep } = store.getState()
        close()
        endUndoStep()
        const edited = putSource(history.present, id, { ...source, invert, maxSpreadAbs }, sample, entry)
        const [before, after] = [history.present, edited].map(({ nodes }) => nodes.find((each) => each.id === id)?.config)
        const [text] = describePriceGuess(before, after)
        commit({ graph: edited })
        keepQuotesWired(store, id, 'sources')
        toast.ok(sourceTexts.reader.confirmed, text ? { text, durationMs: 10_000 } : {})
      }}
    />
  )
}
