import { zeroHash } from 'viem'
import { encodeSs58 } from '../../../../bricks/kit/chains/ss58'
import { areKeysOf, pureAddress } from '../../../protocol/polkadot/accounts'
import { feedAttributeKey, receiverOf } from '../../../protocol/polkadot/feed-value'
import { NO_COLLECTION } from '../../../protocol/polkadot/proxy-record'
import type { DeploymentAccount } from '../../../protocol/polkadot/request'
import type { Evidence } from '../../../protocol/record/evidence'
import { assertEqual, type TargetCheck, throwDifference } from './replay'

/** Checks a target on a Substrate chain. Its account must derive from the founders’ keys, and a feed’s key from the bundle. */
export const checkSubstrateTarget: TargetCheck = ({ at, target, signed: { chain, contract }, chainTerms, settlement }, evidence) => {
  const { node, feed, call } = settlement
  const isFeed = contract === 'feed' && feed !== undefined
  const isCall = contract === 'call' && call?.chain === chain && chainTerms.calls?.includes(call.name) === true
  if (!isFeed && !isCall)
    throwDifference(`${at} is neither a feed of brick ${node}, nor a call of it that the owner has permitted on ${chain}.`)
  const account = checkAccount(evidence, chain)
  const key = isFeed ? feedAttributeKey(node, feed) : undefined
  assertEqual(`${at}.anchor`, target.anchor, account?.address ?? zeroHash)
  assertEqual(`${at}.receiver`, target.receiver, receiverOf(account?.collection ?? 0, key))
  assertEqual(`${at}.feed`, target.feed, isFeed)
  assertEqual(`${at}.group`, target.group ?? null, null)
  assertEqual(`${at}.setVersion`, target.setVersion, 0)
  assertEqual(`${at}.deliveryMultiplier`, target.deliveryMultiplier ?? 1, 1)
  const what = isFeed ? `feed ${key}` : `call ${call?.name}`
  if (!account) return `${what} on ${chain}, where the deployment had no account yet`
  const collection = account.collection === NO_COLLECTION ? '' : `, collection ${account.collection}`
  return `${what} on ${chain}, account ${encodeSs58(account.address)}${collection}`
}

/** Returns the deployment’s account on a chain, or undefined if the run was prepared without one. */
function checkAccount(evidence: Evidence, chain: string): DeploymentAccount | undefined {
  const { accounts, deployment, settlements } = evidence
  const account = accounts?.[chain]
  if (!account) {
    if (settlements.some((one) => one.chain === chain && one.status === 'final'))
      throwDifference(`The file states that a report is final on ${chain}, but it has no account there.`)
    return undefined
  }
  if (!areKeysOf(account.founderKeys, deployment.founders ?? []))
    throwDifference(`accounts.${chain}.founderKeys are not the keys of the founders.`)
  assertEqual(`accounts.${chain}.address`, account.address, pureAddress(account, deployment.id))
  return account
}
