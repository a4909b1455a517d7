import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { DeploymentTerms, OwnerAct } from '../act'
import { formerOwnerOf } from './key-changes'

/** Returns the terms that a replacement takes from the newest version. Its approvers are those of the last key change. */
export const keptTermsOf = ({ stateFrom: _, approvers: __, ...terms }: DeploymentTerms): string => canonicalJson(terms)

/**
 * Refuses a replacement of the owner that changes anything else. The stake may differ, because it is the new owner’s own. This is no part of
 * `authorize`, so replacements that earlier releases applied stay valid. @throws {Fault} `act_unfit`.
 */
export function checkOnlyOwnerChanges(act: OwnerAct, replaced: OwnerAct): void {
  if (!formerOwnerOf(act) || !('terms' in act) || !('terms' in replaced)) return
  const { stateFrom: _, ...terms } = replaced.terms
  if (canonicalJson({ ...terms, stakePha: act.terms.stakePha }) === canonicalJson(act.terms)) return
  throw new Fault('act_unfit', 'This replacement of the owner also changes the deployment’s workflow or terms.', {
    remedy: 'Replace only the owner, with “phat deployments replace-owner”. The new owner can then propose the other changes.',
  })
}
