import type { Agreement } from '../agree/agreement'
import { spansOutage } from '../agree/observation-times'
import type { ObservationBody } from '../observe/observation'
import type { Hex } from '../observe/witness'
import type { Strike, WrongWork } from './strike'

/** The inputs that all members of a run share and sign. */
export interface Basis {
  inputHash: string
  stateHash: string
  /** The bundle’s digest. */
  bundle: string
}

/** Whether a member used the same inputs as the others. If not, the coordinator may have sent it different ones. */
export const isOnBasis = ({ inputHash, stateHash, bundle }: ObservationBody, basis: Basis): boolean =>
  inputHash === basis.inputHash && stateHash === basis.stateHash && (bundle === undefined || bundle === basis.bundle)

/** Finds late members and outliers from the agreement alone, without a replay. `members` is the committee. */
export function judgeAgreement(agreement: Agreement, members: readonly Hex[], basis: Basis): Strike[] {
  const run = agreement.run as Hex
  const counted = new Set<string>(agreement.set.map(({ body }) => body.worker))
  const isInterrupted = spansOutage(agreement.set)
  return members.flatMap((worker): Strike[] => {
    if (!counted.has(worker)) {
      const left = agreement.left.find((entry) => entry.worker === worker)
      // In an interrupted run, the outage may be why a member’s answer is missing.
      if (left ? left.isExcused : isInterrupted) return []
      const reason = left?.reason ?? 'No answer of it was there when the others agreed.'
      return [{ kind: 'late', level: 2, run, worker, reason }]
    }
    const outlier = findOutlierOffence(agreement, worker, basis)
    return outlier ? [outlier] : []
  })
}

/**
 * Returns how a member was an outlier, or undefined if it was not or had different inputs. A set that spans an outage has no outliers,
 * because the source may have changed between the observations.
 */
export function findOutlierOffence({ run, set, judgements }: Agreement, worker: Hex, basis: Basis): WrongWork | undefined {
  const body = set.find((observation) => observation.body.worker === worker)?.body
  if (!body || !isOnBasis(body, basis) || spansOutage(set)) return undefined
  for (const [node, all] of Object.entries(judgements)) {
    const judged = all.find((judgement) => judgement.worker === worker)
    if (judged && !judged.inlier) return { kind: 'outside', level: 3, run: run as Hex, worker, node, offPercent: judged.offPercent }
  }
  return undefined
}
