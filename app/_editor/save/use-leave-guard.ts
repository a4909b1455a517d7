import { useEffect } from 'react'
import { restoreKept, useKeep } from '@/app/_client/reload/use-kept-state'
import { useSaver, useSaveView } from './save-context'

const UNCREATED_KEY = 'uncreated-workflow'

/** Whether the page was reloaded after the first edit of a new workflow, before the server had created it. */
export const wasEditedBeforeReload = (): boolean => restoreKept<boolean>(UNCREATED_KEY) === true

/** Stores the unsaved edits in the browser when the page may be about to close, and has the browser ask before it leaves them. */
export function useLeaveGuard(): void {
  const saver = useSaver()
  const { id, save } = useSaveView()
  useKeep(UNCREATED_KEY, id === undefined && save.state !== 'nothing' ? true : undefined)
  useEffect(() => {
    const flushDraft = () => saver?.flushDraftNow()
    function leave(event: Event) {
      // Some fields, such as a note or a table’s cell, write to the graph only when they lose the focus.
      const { activeElement } = document
      if (activeElement instanceof HTMLElement) activeElement.blur()
      flushDraft()
      if (saver?.unsaved) event.preventDefault()
    }
    addEventListener('beforeunload', leave)
    addEventListener('pagehide', leave)
    document.addEventListener('visibilitychange', flushDraft)
    return () => {
      removeEventListener('beforeunload', leave)
      removeEventListener('pagehide', leave)
      document.removeEventListener('visibilitychange', flushDraft)
    }
  }, [saver])
}
