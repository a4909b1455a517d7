import { canonicalJson } from '../../../../bricks/kit'
import type { DeploymentTerms, TermsAct } from '../act'
import { lastingTermsOf } from '../terms'
import { formerOwnerOf } from './key-changes'

/** Returns the terms that a replacement takes from the newest version. Its approvers are those of the last key change. */
export const keptTermsOf = ({ approvers: _, ...terms }: DeploymentTerms): string => canonicalJson(lastingTermsOf(terms))

/** Whether an act replaces the owner and also changes the workflow or terms. The stake may differ, because it is the new owner’s own. */
export const changesMoreThanOwner = (act: TermsAct, replaced: DeploymentTerms): boolean =>
  formerOwnerOf(act) !== undefined &&
  canonicalJson({ ...lastingTermsOf(replaced), stakePha: act.terms.stakePha }) !== canonicalJson(act.terms)
