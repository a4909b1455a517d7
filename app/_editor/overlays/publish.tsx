'use client'
import { PublishDialog } from '../../_form/publish-dialog'
import { useEditor, useEditorStore } from '../state/context'

/** Publishes the open workflow to the gallery. */
export function Publish() {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  return <PublishDialog graph={graph} onClose={() => store.getState().set({ overlay: undefined })} />
}
