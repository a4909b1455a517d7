import { Fault } from '@/bricks/kit'
import { type Diagnostic, type Fix, findBrick, syncParameters } from '@/engine/core'
import { applyFix } from '../edit/apply-fix'
import { AGREEMENT_CODES } from '../edit/plumbing/agreement-codes'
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
    if (!edit) return false
    const [before, after] = [compiled.result.diagnostics, diagnose(syncParameters(present, edit.graph))]
    const source = fix.kind === 'add-wire' ? present.nodes.find(({ id }) => id === fix.from.node) : undefined
    const addsCondition = source && findBrick(catalogue, source.brick, source.version)?.flow?.condition
    return addsCondition ? countLastingErrors(after) <= countLastingErrors(before) : after.length <= before.length
  } catch (error) {
    // The editor would refuse this edit.
    if (error instanceof Fault) return false
    throw error
  }
}

/** A Condition’s wire puts its value to use. The editor then adds the agreement, and warnings about that value are no reason to refuse. */
const countLastingErrors = (diagnostics: readonly Diagnostic[]): number =>
  diagnostics.filter(({ severity, code }) => severity === 'error' && !AGREEMENT_CODES.includes(code)).length
