import type { Bundle } from '../../workflow/bundle/bundle'
import { effectRowsOf } from './after-write'
import type { TailResult } from './evaluate-tail'
import { isBlockedSkip } from './tail-failures'

/**
 * Whether signing an outcome uses up the one answer that a member gives to a chain event. Only a failure without a report, an effect or a
 * state does not. A state counts even in a failed run, because a coordinator could present that run’s signatures as its proof.
 */
export function answersEvent(bundle: Bundle, outcome: TailResult): boolean {
  if (outcome.stateVersion > 0) return true
  if (outcome.kind === 'fail') return false
  return !isBlockedSkip(outcome) || effectRowsOf(bundle, outcome).length > 0
}
