import { zeroAddress } from 'viem'
import { withChainNames } from '@/app/_format/chain-names'
import { formatCount, shortenId } from '@/app/_ui/format'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { formatAccount } from '@/bricks/kit/chains/ss58'
import { type DeploymentTerms, operatorsOf, quorumOfTerms, type TermsAct } from '@/engine/core'
import { approverTexts } from '../approvers/texts'
import type { OfferedChain } from '../chain-terms'
import { MAX_LISTED } from '../sections/folded'
import { signTexts as texts } from './texts'

/** Says in plain sentences what an act authorises. It reads only the act, so it cannot disagree with the signed text. */
export function describeAct(act: TermsAct, chains: readonly OfferedChain[]): string[] {
  const { action, text, terms } = act
  const { n, q } = quorumOfTerms(terms)
  const operators = operatorsOf(terms)?.map(({ name }) => name)
  return [
    texts.actions[action](text?.name ?? terms.bundleId),
    ...describeTargets(terms, chains),
    operators ? texts.operators(q, operators) : texts.workers(q, n),
    ...describeControllers(terms, chains),
    ...(terms.carriesState ? [texts.carriesState] : []),
    ...(terms.stateFrom === undefined ? [] : [texts.stateFrom(terms.stateFrom)]),
    ...(terms.approvers ? [approverTexts.needed(terms.approvers)] : action === 'upgrade' && act.keyChange ? [approverTexts.noMore] : []),
    texts.stake(formatCount(terms.stakePha)),
  ]
}

function describeTargets({ targets, chains: chainTerms }: DeploymentTerms, chains: readonly OfferedChain[]): string[] {
  const all = Object.values(targets).flat()
  if (all.length === 0) return [texts.noTargets]
  const sentences = all.map(({ chain, contract, feed }) => {
    const name = withChainNames(chain, chains)
    if (contract === 'feed') return texts.ownFeeds(all.filter((one) => one.chain === chain && one.contract === 'feed').length, name)
    if (contract === 'call') return texts.extrinsics(chainTerms?.[chain]?.calls ?? [], name)
    if (contract === 'safe') return texts.safe(name)
    if (contract === 'requests' || contract === 'randomness') return texts.answers[contract](name)
    const existing = feed ? all.filter((one) => one.chain === chain && one.feed).length : 0
    if (existing > MAX_LISTED) return texts.existingFeeds(existing, name)
    return (feed ? texts.existingFeed : texts.contract)(shortenId(contract), name)
  })
  return [...new Set(sentences)]
}

function describeControllers({ targets, chains: chainTerms = {} }: DeploymentTerms, chains: readonly OfferedChain[]): string[] {
  const all = Object.values(targets).flat()
  return Object.entries(chainTerms).flatMap(([chain, { controller, group }]) => {
    const name = withChainNames(chain, chains)
    const account = shortenId(formatAccount(chain, controller, chains.find(({ id }) => id === chain)?.ss58Prefix))
    if (familyOf(chain) === 'substrate') return texts.substrateAccount(account, name)
    const has = (contract: string) => all.some((target) => target.chain === chain && target.contract === contract)
    const movable = [...(has('feed') ? [texts.movable.feed] : []), ...(has('requests') ? [texts.movable.requests] : [])]
    const who = controller === zeroAddress ? undefined : account
    return [...(movable.length === 0 ? [] : [texts.controller(who, movable, name)]), ...(group ? [texts.group(who, name)] : [])]
  })
}
