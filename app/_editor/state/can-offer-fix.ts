import { Fault } from '@/bricks/kit'
import { type Fix, syncParameters } from '@/engine/core'
import { applyFix } from '../edit/apply-fix'
import type { EditorState } from './editor-state'

/**
 * Tries a diagnostic’s fix on a copy of the graph, and says whether it leaves at most as many problems as it found. The compiler proposes
 * each fix from one brick or wire, so only a compilation shows its effect on the others.
 */
export function canOfferFix({ history: { present }, catalogue, compiled, diagnose }: EditorState, fix: Fix): boolean {
  // These two make their edit after a dialog or a download. They replace a text or a whole branch, and leave no port unconnected.
  if (fix.kind === 'keep-secret' || fix.kind === 'use-sources') return true
  try {
    const edit = applyFix(present, fix, catalogue)
    return edit !== undefined && diagnose(syncParameters(present, edit.graph)).length <= compiled.result.diagnostics.length
  } catch (error) {
    // The editor would refuse this edit.
    if (error instanceof Fault) return false
    throw error
  }
}
