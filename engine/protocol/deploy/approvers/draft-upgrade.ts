import { canonicalJson } from '../../../../bricks/kit'
import type { DeploymentTerms, OwnerAct, SignedAct } from '../act'
import type { OwnerKey } from '../owner-key'
import { termsActRef } from '../transfer'
import { approversOf, headOf, type KeyChanges, nonceLimitOf } from './key-changes'

/** What a signer needs to know of a deployment to draft its next version. */
export interface UpgradeBase {
  /** The act of the version in force. */
  signedAct: SignedAct
  keyChanges?: KeyChanges
  /** The `pinOf` of each act that must stay valid after a key change. */
  earlierActs: readonly `0x${string}`[]
}

type UpgradeFields = Pick<Extract<OwnerAct, { action: 'upgrade' }>, 'nonce' | 'replaces' | 'lastKeyChange' | 'keyChange'>

/**
 * Returns the fields of an upgrade that depend on approvers. Without approvers, that is only the nonce. If `owner` does not own the
 * deployment, the upgrade makes it the owner.
 * @example
 * const act = { action: 'upgrade', deployment, owner, terms, ...rest, ...upgradeFieldsOf(base, { owner, nextNonce }, terms) }
 */
export function upgradeFieldsOf(
  { signedAct, keyChanges, earlierActs }: UpgradeBase,
  { owner, nextNonce }: { owner: OwnerKey; nextNonce: number },
  terms: Pick<DeploymentTerms, 'approvers'>,
): UpgradeFields {
  const approvers = approversOf(keyChanges)
  const formerOwner = approvers && signedAct.act.owner !== owner ? signedAct.act.owner : undefined
  const changesKeys = formerOwner !== undefined || canonicalJson(approvers ?? null) !== canonicalJson(terms.approvers ?? null)
  const lastKeyChange = approvers || changesKeys ? headOf(keyChanges) : null
  return {
    nonce: formerOwner ? Math.max(nextNonce, nonceLimitOf(keyChanges) + 1) : nextNonce,
    ...(approvers && { replaces: termsActRef(signedAct.act) }),
    ...(lastKeyChange && { lastKeyChange }),
    ...(changesKeys && { keyChange: { earlierActs: [...earlierActs], ...(formerOwner && { formerOwner }) } }),
  }
}
