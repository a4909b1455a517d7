import { Fault } from '@/bricks/kit'
import { type Fix, syncParameters } from '@/engine/core'
import { applyFix } from '../edit/apply-fix'
import type { EditorState } from './editor-state'

/**
 * Whether a fix can leave ports unconnected, or make a broken branch run. The other fixes are always offered: the compiler skips its later checks for a brick with an
 * error, so the problems that appear after a corrected setting or an inserted Agree brick were there before.
 */
export const needsTrial = ({ kind }: Fix): boolean => ['remove-node', 'remove-wire', 'add-node', 'add-wire'].includes(kind)

/**
 * Says whether to offer a diagnostic’s fix. One that needs a trial is applied to a copy of the graph, and must leave at most as many problems
 * as it found. The compiler proposes each fix from one brick or wire, so only a compilation shows its effect on the others.
 */
export function canOfferFix({ history: { present }, catalogue, compiled, diagnose }: EditorState, fix: Fix): boolean {
  if (!needsTrial(fix)) return true
  try {
    const edit = applyFix(present, fix, catalogue)
    return edit !== undefined && diagnose(syncParameters(present, edit.graph)).length <= compiled.result.diagnostics.length
  } catch (error) {
    // The editor would refuse this edit.
    if (error instanceof Fault) return false
    throw error
  }
}
