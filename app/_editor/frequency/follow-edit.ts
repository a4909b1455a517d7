import type { Edit } from '../edit/nodes'
import type { EditorState } from '../state/editor-state'
import { loadedGuardRule } from '../state/lazy-compiler'
import { trackUnanswered } from './unanswered'

/** Completes an edit, so that a call that it adds is asked how often it happens, and the answers of the others stay true. */
export function followFrequencies({ history, catalogue, guide }: EditorState, edit: Edit): Edit {
  const before = history.present
  if (edit.graph === before) return edit
  // The guide has its own question about when to act.
  const tracked = trackUnanswered(before, guide ? { graph: edit.graph } : edit, catalogue)
  return { ...edit, graph: loadedGuardRule()?.(before, tracked, catalogue) ?? tracked }
}
