import type { DeploymentTerms } from '../deploy/act'
import { headOf, type KeyChanges } from '../deploy/approvers/key-changes'
import { termsHash } from '../deploy/terms'
import { type Hex, hashOf } from '../observe/witness'

/** An operator’s signed statement that its node serves a deployment’s terms. A handover cannot be undone, so it needs a quorum of these. */
export interface Acceptance {
  operator: Hex
  /** The node’s clock when it signed, in Unix ms. */
  atMs: number
  signature: Hex
}

/** How long an acceptance counts. */
export const ACCEPTANCE_LIFE_MS = 86_400_000

/** The digest that an acceptance signs. It covers the key changes, because a new operator could be shown the same terms with a thief’s. */
export const acceptanceDigest = (deployment: Hex, terms: DeploymentTerms, atMs: number, keyChanges?: KeyChanges): Hex =>
  hashOf('phat.accept/1', { deployment, terms: termsHash(terms), atMs, ...(keyChanges && { keyChanges: headOf(keyChanges) }) })
