import { checkAdmission } from '../../host/node/admit'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { termsHash } from '../../protocol/deploy/terms'
import type { NodeHost } from './deps'
import { OWNER } from './task.fixture'

const POLICY = { owners: [OWNER], terms: { [OWNER]: [] }, refusedHosts: [], requestsPerDay: 1 }

/** A node’s real admission under a policy that admits the tasks’ owner, but has pinned none of that owner’s terms. */
export const admitNoTerms: NodeHost['admit'] = async (admission) => checkAdmission(POLICY, admission)

/** Returns the `verdictOf` that refusal. */
export const unpinned = (terms: DeploymentTerms): string =>
  `node_terms_refused: The node’s policy pins this owner’s terms, and ${termsHash(terms)} is not among them.`
