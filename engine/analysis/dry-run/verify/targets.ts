import { keccak256, stringToHex } from 'viem'
import { type ChainFamily, familyOf } from '../../../../bricks/kit/chains/chain-id'
import { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { groupAddress, movableFeedAddress } from '../../../protocol/settle/second-generation'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { assertEqual, type Replay, type TargetCheck, termsIn, throwDifference } from './replay'
import { checkRequestContract } from './request-contract'

const ANSWER_RECEIVERS = { functions: 'router', 'any-api': 'operator', vrf: 'randomness contract' } as const

const checkEvmTarget: TargetCheck = ({ at, target, signed, chainTerms, settlement, requestContract }, evidence) => {
  const { node, feed, answer, account } = settlement
  const { chain, contract, feed: isInherited = false } = signed
  const isFeed = contract === 'feed' || isInherited
  if (isFeed && !feed) throwDifference(`${at} is a feed, but brick ${node} does not write one.`)
  if (!answer && (contract === 'requests' || contract === 'randomness'))
    throwDifference(`${at} is “${contract}”, but brick ${node} does not answer requests.`)
  if (account ? contract !== 'safe' || chain !== account.chain : contract === 'safe' || contract.toLowerCase() === SAFE_CALLS_ADDRESS)
    throwDifference(
      `${at} is “${contract}” on ${chain}, but brick ${node} ${account ? `uses a Safe on ${account.chain}` : 'uses no Safe'}.`,
    )
  const receiver =
    contract === 'feed' && feed
      ? movableFeedAddress({ ...feed, ...chainTerms, deployment: evidence.deployment.id, nodeKey: keccak256(stringToHex(node)) })
      : ((answer && requestContract) ?? (account ? SAFE_CALLS_ADDRESS : contract))
  assertEqual(`${at}.anchor`, target.anchor, ANCHOR_ADDRESS)
  assertEqual(`${at}.receiver`, target.receiver, receiver.toLowerCase())
  assertEqual(`${at}.feed`, target.feed, isFeed)
  const group = isFeed && chainTerms.group ? groupAddress({ ...chainTerms, deployment: evidence.deployment.id }).toLowerCase() : null
  assertEqual(`${at}.group`, target.group ?? null, group)
  assertEqual(`${at}.deliveryMultiplier`, target.deliveryMultiplier ?? 1, isFeed && !group ? 1 : (chainTerms.deliveryMultiplier ?? 1))
  // Only Substrate targets have version 0.
  if (target.setVersion < 1) throwDifference(`${at}.setVersion is 0, but signer sets count from 1.`)
  const kind = answer
    ? ANSWER_RECEIVERS[answer.protocol]
    : isInherited
      ? 'inherited feed'
      : isFeed
        ? 'feed'
        : account
          ? 'Safe module'
          : 'contract'
  return `${kind} ${target.receiver}${group ? ` in the group ${group}` : ''} on ${chain}, signer set ${target.setVersion}`
}

/** The check for Substrate needs its codecs, so it loads on demand. */
const LOAD_CHECK: Record<ChainFamily, () => Promise<TargetCheck>> = {
  evm: async () => checkEvmTarget,
  substrate: async () => (await import('./substrate-target')).checkSubstrateTarget,
}

/**
 * Checks the targets of a second-generation run. Everything but the set version and a Substrate collection follows from the signed terms
 * and from this program’s own copy of the contracts, so nothing else here relies on the installation.
 */
export async function checkTargets(replay: Replay): Promise<string> {
  const { evidence, bundle } = replay
  const requestContract = await checkRequestContract(replay)
  const terms = termsIn(evidence)
  const { settlements } = bundle.content
  assertEqual('The list of bricks in targets', Object.keys(evidence.targets).toSorted(), settlements.map(({ node }) => node).toSorted())
  const receivers: string[] = []
  const families = new Set<ChainFamily>()
  for (const settlement of settlements) {
    const { node } = settlement
    const wanted = ownEntryOf(terms.targets, node) ?? throwDifference(`The signed terms have no target for brick ${node}.`)
    const found = ownEntryOf(evidence.targets, node) ?? []
    assertEqual(`The number of targets.${node}`, found.length, wanted.length)
    for (const [index, signed] of wanted.entries()) {
      const at = `targets.${node}.${index}`
      const target = found[index] ?? throwDifference(`${at} is missing.`)
      const chainTerms = terms.chains?.[signed.chain] ?? throwDifference(`The signed terms have no entry for the chain ${signed.chain}.`)
      assertEqual(`${at}.chain`, target.chain, signed.chain)
      const family = familyOf(signed.chain)
      families.add(family)
      receivers.push((await LOAD_CHECK[family]())({ at, target, signed, chainTerms, settlement, requestContract }, evidence))
    }
  }
  for (const chain of Object.keys(evidence.accounts ?? {}))
    if (familyOf(chain) !== 'substrate' || !Object.values(terms.targets).some((list) => list.some((target) => target.chain === chain)))
      throwDifference(`accounts.${chain} is not on a Substrate chain that the signed terms write to.`)
  if (receivers.length === 0) return 'none, as the workflow writes to no chain'
  return [...(families.has('evm') ? [`anchor ${ANCHOR_ADDRESS}`] : []), ...receivers].join('; ')
}
