'use client'
import { useEffect } from 'react'
import type { Graph } from '@/engine/core'
import { DraftWindow } from '../draft/draft-window'
import type { DraftSource } from '../draft/source'
import { addDraft } from '../edit/add-draft'
import { useSaver } from '../save/save-context'
import { useEditor, useEditorStore } from '../state/context'

/** The draft dialog over the editor. Accepting the draft is one undo step. */
export function DraftOverlay({ source }: { source: DraftSource }) {
  const store = useEditorStore()
  const isEmpty = useEditor((state) => state.history.present.nodes.length === 0)
  const saver = useSaver()
  // The dialog may navigate to another workflow, so unsaved changes are saved now.
  useEffect(() => {
    if (saver?.unsaved) saver.saveNow()
  }, [saver])
  const close = () => store.getState().set({ overlay: undefined })
  function take(draft: Graph) {
    store.getState().add((now) => addDraft(now, draft))
    close()
    requestAnimationFrame(() => (isEmpty ? store.getState().canvas?.open() : store.getState().canvas?.fitReadably()))
  }
  return <DraftWindow source={source} canvas={{ isEmpty, take }} onClose={close} />
}
