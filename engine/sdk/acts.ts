// Each function loads its implementation on first use, so that importing the package stays fast.
import type { ReplyOf } from './client/index'

type SignedAct = ReplyOf<'getProposal'>['signed']
type Act = SignedAct['act']
type Upgrade = Extract<Act, { action: 'upgrade' }>

/**
 * Returns the text that an owner signs for an action. Sign it between `<Bytes>` and `</Bytes>`.
 *
 * @example
 * const signature = u8aToHex(owner.sign(`<Bytes>${await actMessage(act)}</Bytes>`))
 */
export async function actMessage(act: Act): Promise<string> {
  return (await import('./run/acts')).ownerText(act)
}

/**
 * Returns the text that an approver signs for a proposal’s action. Sign it between `<Bytes>` and `</Bytes>`, or as it is with an Ethereum
 * wallet’s `personal_sign`.
 *
 * @example
 * const { signed } = await client.getProposal({ params: { id } })
 * const signature = u8aToHex(approver.sign(`<Bytes>${await approvalMessage(signed.act)}</Bytes>`))
 */
export async function approvalMessage(act: Act): Promise<string> {
  return (await import('./run/acts')).approverText(act)
}

/**
 * Returns the nonce of an upgrade, and its fields that depend on approvers. If `account.owner` does not own the deployment, the upgrade
 * makes it the owner.
 *
 * @example
 * const base = { signedAct: deployment.versions[0].signed, keyChanges: deployment.keyChanges, earlierActs: quote.earlierActs ?? [] }
 * const act = { action: 'upgrade', ...rest, owner, terms, ...(await upgradeFieldsOf(base, { owner, nextNonce }, terms)) }
 */
export async function upgradeFieldsOf(
  base: { signedAct: SignedAct; keyChanges?: readonly SignedAct[] | undefined; earlierActs: readonly string[] },
  account: { owner: string; nextNonce: number },
  terms: Pick<Upgrade['terms'], 'approvers'>,
): Promise<Pick<Upgrade, 'nonce' | 'replaces' | 'keyChange'>> {
  return (await import('./run/acts')).upgradeFields(base, account, terms)
}
