'use client'
import { useCallback } from 'react'
import { importOnDemand } from '@/app/_client/import-on-demand'
import { toProblem } from '@/app/_client/problem'
import { toast } from '@/app/_ui/overlays/toast'
import type { Fix } from '@/engine/core'
import { withBricks } from './catalogue/load-bricks'
import { applyFix } from './edit/apply-fix'
import type { Edit } from './edit/nodes'
import { syncNameWithPair } from './edit/sync-name-with-pair'
import { keepQuotesWired } from './source/list/keep-quotes-wired'
import { useEditorStore } from './state/context'
import { reportDetached } from './state/reconcile'
import type { EditorStore } from './state/store'
import { editorTexts } from './texts'

/** Returns a function that applies a one-click fix as an undoable edit. `onApplied` follows the edit, which may wait for a download. */
export function useFix(): (fix: Fix, onApplied?: () => void) => void {
  const store = useEditorStore()
  return useCallback(
    (fix, onApplied) => {
      // The key must be stored as a secret before the setting can refer to it by name.
      if (fix.kind === 'keep-secret') return store.getState().set({ overlay: { kind: 'keep-secret', fix } })
      const { history, catalogue, compiled } = store.getState()
      const graph = history.present
      const commitLoaded = (edit: Edit | undefined, notes: readonly string[] = []) =>
        withBricks(store, ['sources', 'jump-limit'], () =>
          // The fix holds copies of settings, so it would undo an edit that was made during the download.
          commitFix(store, fix, store.getState().history.present === graph ? edit : undefined, () => {
            for (const note of notes) toast.info(note, { durationMs: 10_000 })
            onApplied?.()
          }),
        )
      const warn = (error: unknown) => toast.warn(toProblem(error).detail)
      if (fix.kind === 'use-sources')
        return void importOnDemand(() => import('./edit/sources/replace-with-sources')).then(({ replaceWithSources }) => {
          const replaced = replaceWithSources(graph, fix)
          commitLoaded(replaced, replaced?.notes)
        }, warn)
      commitFix(store, fix, applyFix(graph, fix, catalogue, compiled.views), onApplied)
    },
    [store],
  )
}

function commitFix(store: EditorStore, fix: Fix, edit: Edit | undefined, onApplied?: () => void): void {
  if (!edit) return void toast.warn(editorTexts.fixes.gone)
  const state = store.getState()
  state.endUndoStep()
  state.add(edit, 'fix')
  reportDetached(state.history.present, store.getState().history.present)
  if (fix.kind === 'set-config' && fix.path === 'pair') {
    const { past, present } = store.getState().history
    state.commit({ graph: syncNameWithPair(past, present, fix.node) }, 'fix')
  }
  state.endUndoStep()
  if (fix.kind === 'set-config') keepQuotesWired(store, fix.node, fix.path)
  state.announce(editorTexts.fixes.done(fix.title))
  onApplied?.()
}
