'use client'
import { useCallback, useEffect } from 'react'
import { restoreKept, useKeep } from '@/app/_client/reload/use-kept-state'
import { withBricks } from '../catalogue/load-bricks'
import type { Edit } from '../edit/nodes'
import { useSaveView } from '../save/save-context'
import { useEditor, useEditorStore } from '../state/context'
import type { EditorState } from '../state/store'
import { rememberGuide } from './guide-memory'
import type { GuideChoice } from './triggers'

/** What an answer does once its bricks have loaded: the edit, and what is announced to screen readers. */
type Apply = (state: EditorState) => { edit: Edit; announcement: string }

const NEW_GUIDE_KEY = 'new-workflow-guide'

/** Makes the guide return after a reload. Once the workflow has an id, the guide also returns when it is opened again. */
export function useGuideMemory(): void {
  const store = useEditorStore()
  const { id } = useSaveView()
  const guide = useEditor((state) => state.guide)
  useEffect(() => {
    const skipped = restoreKept<string[]>(NEW_GUIDE_KEY)
    if (skipped) store.getState().set({ guide: new Set(skipped) })
  }, [store])
  useKeep(NEW_GUIDE_KEY, id === undefined && guide ? [...guide] : undefined)
  useEffect(() => (id === undefined ? undefined : rememberGuide(store, localStorage, id)), [store, id])
}

/** Answers the guide’s question in one undo step, and shows the next question. */
export function useGuide(): (choice: Pick<GuideChoice, 'bricks'>, apply: Apply) => void {
  const store = useEditorStore()
  return useCallback(
    (choice, apply) =>
      withBricks(
        store,
        choice.bricks.map(({ brick }) => brick),
        () => {
          const state = store.getState()
          const { edit, announcement } = apply(state)
          state.endUndoStep()
          // The editor adds no plumbing of its own while the guide is open.
          state.set({ guide: state.guide ?? new Set(), aside: 'brick' })
          state.add(edit)
          state.announce(announcement)
          requestAnimationFrame(() => store.getState().canvas?.fitReadably())
        },
      ),
    [store],
  )
}
