import type { WalletAccount } from '@/app/_features/wallet'
import { expiryOfAct } from '@/app/_features/wallet/send-act'
import { walletTexts } from '@/app/_features/wallet/texts'
import type { Quote } from '@/app/_schemas'
import type { Hex } from '@/bricks/kit'
import {
  addressOf,
  type DeploymentTerms,
  deployedName,
  deploymentIdOf,
  type Graph,
  generationOf,
  mayCarryState,
  type Operator,
  operatorsOf,
  quorumOf,
  type TermsAct,
  type UpgradeBase,
  upgradeFieldsOf,
} from '@/engine/core'
import type { OfferedChain } from './chain-terms'
import { availableStake, type DeployForm, readTerms } from './deploy-form'
import { operatorTexts } from './operator-texts'
import { deployTexts } from './texts'

/** The deployment that a new version is for. */
export interface Upgraded {
  id: Hex
  owner: Hex
  terms: DeploymentTerms
  /** The quote has the rest of the `UpgradeBase`. */
  history: Omit<UpgradeBase, 'earlierActs'>
}

interface ActInput {
  graph: Graph
  form: DeployForm
  chains: readonly OfferedChain[]
  quote: Quote | undefined
  /** The form was rejected, so `quote` is that of an earlier form. */
  hasQuoteFailed: boolean
  account: Pick<WalletAccount, 'owner' | 'address' | 'name'> | null
  /** The wallet has revoked this site’s access to the account. */
  isGone: boolean
  upgrade: Upgraded | undefined
  /** The act’s expiry if it was renewed at signing, after the quote arrived; otherwise 0. */
  renewedMs: number
}

type ActDraft = { ok: true; act: TermsAct } | { ok: false; missing: string }

/** Builds the act that the sheet signs, or says what is still missing. */
export function draftAct({ graph, form, chains, quote, hasQuoteFailed, account, isGone, upgrade, renewedMs }: ActInput): ActDraft {
  if (upgrade?.terms.enclave) return { ok: false, missing: operatorTexts.needsCommand(upgrade.id) }
  if (!account) return { ok: false, missing: deployTexts.chooseAccount }
  if (isGone) return { ok: false, missing: walletTexts.accountGone(account.name) }
  if (upgrade && upgrade.owner !== account.owner) return { ok: false, missing: walletTexts.notOwner(addressOf(upgrade.owner)) }
  const owner = quote?.owner?.key === account.owner ? quote.owner : null
  const freePha = owner ? availableStake(owner, upgrade?.terms) : undefined
  const parsedTerms = readTerms(
    form,
    { chains, running: upgrade?.terms },
    { bundleId: quote?.bundleId ?? '', freePha, stateVersion: quote?.stateVersion },
  )
  if (!parsedTerms.ok) return parsedTerms
  if (hasQuoteFailed) return { ok: false, missing: deployTexts.quoteFailed }
  const { terms } = parsedTerms
  const generation = generationOf(terms)
  if (!owner || quote?.generation !== generation) return { ok: false, missing: deployTexts.quoting }
  const operators = operatorsOf(terms)
  const unready = operators && explainUnreadyOperators(operators, quote)
  if (unready) return { ok: false, missing: unready }
  // Anyone can encrypt to the nodes, so a seal in the quote could be the installation’s own. The quote only says which names are still used.
  const sealed = upgrade?.terms.sealed?.filter(({ name }) => quote.sealed?.some((seal) => seal.name === name)) ?? []
  const carriesState = operators && mayCarryState(upgrade?.terms, form.state) && quote.carriesState
  const common = {
    text: { version: generation === 2 ? (3 as const) : (2 as const), name: deployedName(graph), address: account.address },
    instance: quote.instance,
    owner: account.owner,
    nonce: owner.nextNonce,
    expiryMs: Math.max(expiryOfAct({ action: 'upgrade' }, upgrade?.terms.approvers, owner.nowMs), renewedMs),
    terms: { ...terms, ...(sealed.length > 0 && { sealed }), ...(carriesState && { carriesState }) },
  }
  if (upgrade) {
    const base = { ...upgrade.history, earlierActs: quote.earlierActs ?? [] }
    const fields = upgradeFieldsOf(base, { owner: account.owner, nextNonce: owner.nextNonce }, terms)
    return { ok: true, act: { action: 'upgrade', ...common, deployment: upgrade.id, ...fields } }
  }
  // The founders (the deployment’s initial signers) can open a chain with any keys. Named operators are therefore their own founders,
  // whatever the installation replies.
  const founders = operators?.map(({ address }) => address) ?? quote.founders
  const act = { action: 'deploy' as const, ...common, ...(founders ? { founders } : {}) }
  const isQuoted = deploymentIdOf(act) === quote.deployment && (operators || !quote.operators.some(({ isNamed }) => isNamed))
  return isQuoted ? { ok: true, act } : { ok: false, missing: deployTexts.quoting }
}

/** Returns why the operators could not reach a quorum: more of them have unmet requirements than the committee tolerates. */
export function explainUnreadyOperators(operators: readonly Operator[], quote: Pick<Quote, 'operators'>): string | undefined {
  const { n, f } = quorumOf(operators.length)
  const unreadyOperators = quote.operators.filter(
    ({ address, lacks }) => lacks.length > 0 && operators.some((one) => one.address === address),
  )
  return unreadyOperators.length > f ? operatorTexts.tooManyLack(unreadyOperators.length, n, f) : undefined
}
