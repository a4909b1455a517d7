import { withCustomBricks } from '@/app/_graph/custom-bricks'
import { loadCode, showLoadError } from '@/app/_ui/load-code'
import { toast } from '@/app/_ui/overlays/toast'
import type { Graph } from '@/engine/core'
import { compilesIdentically } from '../state/compiles-identically'
import type { EditorStore } from '../state/editor-state'
import { conditionTexts } from '../texts/conditions'
import { describeBrick, describeCondition } from './describe-conditions'
import { findWeakenedWrites } from './lost-conditions'
import type { WeakeningNotice } from './notice'

const texts = conditionTexts.weakened

export const WEAKENING_TOAST = 'weakened-write'
const NOTICE_MS = 20_000

/**
 * Tells the user if the edit that led from `before` to the present graph lets a write happen in more runs, and offers to undo it. The store
 * calls this for every edit, so no command needs a check of its own.
 */
export function noticeWeakenedWrites(store: EditorStore, before: Graph): void {
  const { history, catalogue } = store.getState()
  const after = history.present
  if (compilesIdentically(before, after)) return
  const writes = findWeakenedWrites(before, after, catalogue)
  if (writes.length === 0) {
    withdrawOutdatedNotice(store)
    return
  }
  const names = writes.map(({ write }) => describeBrick(after, catalogue, write))
  const oldCatalogue = withCustomBricks(catalogue, before)
  const conditions = new Set(writes.flatMap(({ lost }) => lost.map((condition) => describeCondition(before, oldCatalogue, condition))))
  const notice = { title: texts.title(names), text: texts.text(names.length, [...conditions]), writes, before, after }
  store.setState({ weakening: notice })
  const onClick = () => undoWeakening(store, notice).catch(() => showLoadError(onClick))
  toast.warn(notice.title, { id: WEAKENING_TOAST, text: notice.text, durationMs: NOTICE_MS, action: { label: texts.undo, onClick } })
}

/** Removes the notice once its writes have their conditions again. */
export function withdrawOutdatedNotice(store: EditorStore): void {
  const { weakening, history, catalogue } = store.getState()
  if (!weakening || findWeakenedWrites(weakening.before, history.present, catalogue).length > 0) return
  store.setState({ weakening: undefined })
  toast.dismiss(WEAKENING_TOAST)
}

/** Takes back the edit of a notice. Later edits stay, because a three-way merge then reverts only that one. */
export async function undoWeakening(store: EditorStore, { before, after }: WeakeningNotice): Promise<void> {
  const { history, undo, announce } = store.getState()
  if (history.present === after) undo()
  else {
    const { mergeGraphs } = await loadCode(() => import('../versions/merge/merge-graphs'))
    const state = store.getState()
    const { graph, conflicts } = mergeGraphs(after, state.history.present, before)
    if (conflicts.length > 0) return toast.warn(texts.cannotUndo, { text: texts.undoInSteps })
    state.endUndoStep()
    state.commit({ graph })
  }
  announce(texts.undone)
}
