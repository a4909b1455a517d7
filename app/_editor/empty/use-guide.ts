'use client'
import { useCallback, useEffect } from 'react'
import { withBricks } from '../catalogue/load-bricks'
import type { Edit } from '../edit/nodes'
import { useSaveView } from '../save/save-context'
import { useEditorStore } from '../state/context'
import type { EditorState } from '../state/store'
import { rememberGuide } from './guide-memory'
import type { GuideChoice } from './triggers'

/** What an answer does once its bricks have loaded: the edit, and what is announced to screen readers. */
type Apply = (state: EditorState) => { edit: Edit; announcement: string }

/** Makes the guide return after a reload, once the workflow has been saved. */
export function useGuideMemory(): void {
  const store = useEditorStore()
  const { id } = useSaveView()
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
          requestAnimationFrame(() => store.getState().canvas?.fit())
        },
      ),
    [store],
  )
}
