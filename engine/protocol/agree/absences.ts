import type { QuorumPolicy } from '../../../bricks/kit'
import type { BundleStep } from '../../workflow/bundle/bundle'
import type { StepTrace } from '../evaluate/trace'
import type { Agreement } from './agreement'
import { commonCause, headFailures, headlineOf } from './common-cause'
import { idleVotersOf } from './idle-votes'

/**
 * Explains each absent value by the failure that more than f members share, as the reason of a refused run does. `traces` has each
 * member’s traces of the head.
 */
export function explainAbsences(
  agreement: Agreement,
  steps: readonly BundleStep[],
  traces: readonly Readonly<Record<string, StepTrace>>[],
  policy: QuorumPolicy,
): Agreement {
  const absent = agreement.absent?.map((absence) => {
    const failures = traces.map((own) => headFailures(steps, own, (id) => id === absence.node))
    const cause = commonCause(failures, policy)
    return { ...absence, message: headlineOf(cause, absence.message, policy), remedy: cause?.remedy ?? absence.remedy }
  })
  return absent ? { ...agreement, absent } : agreement
}

/** Whether the observations of `pending` more members could give an absent or idle value its quorum, or make an absent one idle. */
export const canComplete = ({ absent = [], idle = [], set }: Agreement, pending: number, q: number): boolean =>
  pending > 0 &&
  (absent.some(({ node, got }) => got + idleVotersOf(set, node).length + pending >= q) || idle.some(({ got }) => got + pending >= q))

/**
 * Whether a member reported a value that is absent, or only some reported that one is idle. Only a replay can then tell who lied, because
 * there are no outliers.
 */
export const hasDisputedAbsence = ({ absent = [], set, values }: Agreement): boolean =>
  absent.some(({ node }) => set.some(({ body }) => Object.hasOwn(body.values, node))) ||
  Object.keys(values).some((node) => ![0, set.length].includes(idleVotersOf(set, node).length))
