import { zeroAddress } from 'viem'
import { Fault } from '../../../bricks/kit'
import { familyOf, hasSubstrateTarget, LOCAL_CHAIN, traitsOf } from '../../../bricks/kit/chains/chain-id'
import {
  DEFAULT_ANSWER_VALIDITY_MS,
  DEFAULT_COMMITTEE_SIZE,
  DEFAULT_MIN_CONFIDENCE,
  DEFAULT_VALIDITY_MS,
} from '../../protocol/committee/default-terms'
import type { ChainTerms, CommitteeTerms, DeploymentTerms } from '../../protocol/deploy/act'
import type { OwnerKey } from '../../protocol/deploy/owner-key'
import { findSiblingFeed, newFeedsOn } from '../../protocol/deploy/sibling-feed'
import { generationOf } from '../../protocol/deploy/terms'
import { DEFAULT_STAKE_PHA } from '../../protocol/schedule/stake'
import { type CallGas, chooseDeliveryMultiplier } from '../../protocol/settle/glamsterdam/multiplier'
import type { ReplyOf } from '../../sdk/client'
import type { Bundle } from '../../workflow/bundle/bundle'
import { expandGraph, outermostId } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { UsageError } from '../command'
import { chooseApprovers } from './approver-terms'
import type { TermsOverrides, TermsTarget } from './options'

type Settlement = Bundle['content']['settlements'][number]

export interface TermsInput {
  graph: Graph
  bundle: Bundle
  owner: OwnerKey
  choices: TermsOverrides
  /** The verified terms of the deployment that is upgraded. */
  running: DeploymentTerms | undefined
  /** Whether the running terms take precedence over the graph’s targets and the chains’ gas multipliers. */
  keepsTerms?: boolean | undefined
  /** The installation’s EVM chains. They decide only the generation and the gas multiplier, never a target. */
  chains: ReadonlyArray<
    Pick<ReplyOf<'listChains'>['chains'][number], 'id' | 'state' | 'secondAnchor' | 'deliveryMultiplier' | 'forkGas' | 'answerGas'>
  >
  /** The most gas that each settle brick gives its receiver. Without it, no gas is added for Glamsterdam or for answers. */
  callGas?: CallGas | undefined
}

/**
 * The terms to sign. Each comes from the command line, else from the file, else from the running version, else from the defaults.
 * @throws {UsageError} @throws {Fault} `target_missing`, `anchor_missing`, `chain_unreachable`, `act_unfit`.
 */
export function buildTerms(input: TermsInput): DeploymentTerms {
  const { bundle, choices, running } = input
  const { settlements } = bundle.content
  const nodes = settlements.map(({ node }) => node)
  const withFeeds = settlements.flatMap(({ node, feed }) => (feed ? [outermostId(expandGraph(input.graph), node)] : []))
  const writers = [...new Set([...withFeeds.filter((id) => !nodes.includes(id)), ...nodes])]
  for (const [node, chosen] of choices.targets) {
    if (!writers.includes(node))
      throw new UsageError(`--target names ${node}, which writes to no chain. The bricks that do: ${writers.join(', ') || 'none'}.`)
    if (!nodes.includes(node) && chosen.some(({ contract }) => contract !== 'feed'))
      throw new UsageError(
        `--target ${node} takes only a chain, because it is a custom brick. Give an address to one of the bricks inside.`,
      )
  }
  const targets = Object.fromEntries(settlements.map((settlement) => [settlement.node, targetsOf(settlement, input)]))
  const all = Object.values(targets).flat()
  const chainIds = [...new Set(all.map(({ chain }) => chain))]
  const unused = [...choices.controllers.keys(), ...choices.keepsAll.keys()].find((chain) => !chainIds.includes(chain))
  if (unused !== undefined) throw new UsageError(`--controller or --history names ${unused}, which is not a target chain.`)
  for (const chain of choices.gasMultipliers.keys())
    if (!chainIds.includes(chain)) throw new UsageError(`--gas-multiplier names ${chain}, which is not a target chain.`)
  for (const [chain, isOn] of choices.group)
    if (!all.some((target) => target.chain === chain && (!isOn || target.contract === 'feed' || target.feed)))
      throw new UsageError(`--group names ${chain}, on which the workflow writes no feed.`)
  const hasAnswer = settlements.some(({ answer }) => answer)
  const approvers = chooseApprovers(choices.approvers, running?.approvers)
  const needsSecondGeneration =
    hasAnswer ||
    settlements.some(({ account }) => account) ||
    approvers !== undefined ||
    choices.operators !== undefined ||
    choices.controllers.size + choices.keepsAll.size + choices.gasMultipliers.size > 0 ||
    [...choices.group.values()].includes(true) ||
    all.some(({ feed }) => feed) ||
    hasSubstrateTarget(targets)
  const enclave = choices.enclave ?? running?.enclave ?? 'off'
  return {
    bundleId: bundle.id,
    targets,
    committee: committeeOf(choices, running?.committee),
    stakePha: choices.stakePha ?? running?.stakePha ?? DEFAULT_STAKE_PHA,
    validityMs: choices.validityMs ?? running?.validityMs ?? (hasAnswer ? DEFAULT_ANSWER_VALIDITY_MS : DEFAULT_VALIDITY_MS),
    ...(enclave !== 'off' && { enclave }),
    ...(usesSecondGeneration(chainIds, needsSecondGeneration, input) && {
      chains: Object.fromEntries(chainIds.map((chain) => [chain, chainTermsOf(chain, targets, input)])),
    }),
    ...(approvers && { approvers }),
  }
}

function targetsOf(settlement: Settlement, { graph, bundle, choices, running, keepsTerms, chains }: TermsInput): TermsTarget[] {
  const { node, feed, call, answer, account } = settlement
  const chosen = choices.targets.get(node) ?? (feed && choices.targets.get(outermostId(expandGraph(graph), node)))
  const fixed = answer
    ? { chain: answer.chain, contract: answer.contract }
    : account
      ? { chain: account.chain, contract: 'safe' }
      : call && { chain: call.chain, contract: 'call' }
  if (fixed && chosen) throw new UsageError(`The target of ${node} follows from the workflow’s settings. Remove --target ${node}.`)
  if (fixed) return [fixed]
  const signed = running?.targets ?? {}
  const sibling = findSiblingFeed(graph, bundle.content.settlements, settlement, signed)
  const current = sibling ? newFeedsOn(ownEntryOf(signed, sibling.node) ?? []) : (ownEntryOf(signed, node) ?? [])
  // A workflow file cannot set a target’s `feed` flag, which marks an existing feed, so the running version’s flag is kept.
  const inFile = (ownEntryOf(expandGraph(graph).graph.meta.targets, node) ?? []).map(
    (target) => current.find((one) => targetKey(one) === targetKey(target)) ?? target,
  )
  const local = chains.some(({ id }) => id === LOCAL_CHAIN) ? [{ chain: LOCAL_CHAIN, contract: 'feed' }] : []
  const candidates = keepsTerms ? [current] : [inFile, current, local]
  const targets: TermsTarget[] = chosen ?? candidates.find((list) => list.length > 0) ?? []
  const fits = ({ chain, contract }: TermsTarget) =>
    contract === 'feed' ? feed : contract.startsWith('0x') && traitsOf(chain).hasContracts
  if (targets.length === 0 || !targets.every(fits))
    throw new Fault('target_missing', `Brick ${node} has no ${feed ? 'chain' : 'contract'} to write to.`, {
      remedy: `Add --target ${node}=CHAIN${feed ? '' : '/ADDRESS'}, or set its target in the workflow.`,
    })
  if (new Set(targets.map(targetKey)).size < targets.length || targets.length > 8)
    throw new Fault('act_unfit', `Brick ${node} has the same target twice, or more than 8 targets.`, { remedy: 'Remove the extra ones.' })
  return targets
}

const targetKey = ({ chain, contract }: TermsTarget): string => `${chain}/${contract.toLowerCase()}`

function committeeOf({ operators, n, minConfidence, regions }: TermsOverrides, running: CommitteeTerms | undefined): CommitteeTerms {
  if (operators) return { operators }
  if (running && 'operators' in running) {
    if ((n ?? minConfidence ?? regions) === undefined) return running
    throw new Fault('act_unfit', 'A deployment cannot go back from operators to simulated workers.', {
      remedy: 'Remove --committee, --confidence and --region, or create another deployment with --name.',
    })
  }
  const allowedRegions = regions ?? running?.regions ?? []
  return {
    n: n ?? running?.n ?? DEFAULT_COMMITTEE_SIZE,
    minConfidence: minConfidence ?? running?.minConfidence ?? DEFAULT_MIN_CONFIDENCE,
    ...(allowedRegions.length > 0 && { regions: allowedRegions }),
  }
}

/**
 * Whether to use the second generation of contracts. An existing deployment keeps its generation, and a new one gets the second if all of
 * its chains have it.
 */
function usesSecondGeneration(chainIds: readonly string[], isNeeded: boolean, { running, chains }: TermsInput): boolean {
  const needs =
    'Operators, approvers, answers, controllers, full history, feed groups, gas multipliers, existing feeds and Substrate targets need the second generation of contracts'
  if (running) {
    if (generationOf(running) === 2 || !isNeeded) return generationOf(running) === 2
    throw new Fault('act_unfit', `${needs}. This deployment uses the first, which an upgrade cannot change.`, {
      remedy: 'Create another deployment with --name, and close this one with “phat deployments close” once its readers have switched.',
    })
  }
  const chainsWithoutSecondAnchor = chains.filter(({ id, secondAnchor }) => secondAnchor === null && chainIds.includes(id))
  const down = chainsWithoutSecondAnchor.find(({ state }) => state === 'down')
  // A deployment keeps its generation permanently, so an outage must not decide it.
  if (down)
    throw new Fault('chain_unreachable', `${down.id} is down, so the installation cannot tell which contracts it has.`, {
      remedy: 'Run the command again when the chain responds.',
      retry: true,
    })
  if (chainsWithoutSecondAnchor[0] && isNeeded)
    throw new Fault('anchor_missing', `${needs}, which ${chainsWithoutSecondAnchor[0].id} does not have.`, {
      remedy: 'Ask an admin to deploy it from the chain’s settings.',
    })
  return chainsWithoutSecondAnchor.length === 0
}

function chainTermsOf(
  chain: string,
  targets: DeploymentTerms['targets'],
  { bundle, owner, choices, running, keepsTerms, chains, callGas }: TermsInput,
): ChainTerms {
  const current = running?.chains?.[chain]
  const controller = choices.controllers.get(chain) ?? current?.controller
  if (familyOf(chain) === 'substrate') {
    if (!controller && owner.length === 42)
      throw new UsageError(`An Ethereum key cannot control the account on ${chain}. Add --controller ${chain}=ADDRESS.`)
    if ((controller ?? owner) === owner && chooseApprovers(choices.approvers, running?.approvers))
      throw new UsageError(`With approvers, the owner cannot control the account on ${chain}. Add --controller ${chain}=ADDRESS.`)
    const calls = [...new Set(bundle.content.settlements.flatMap(({ call }) => (call?.chain === chain ? [call.name] : [])))].sort()
    return { controller: controller ?? owner, ...(calls.length > 0 && { calls }) }
  }
  const group = choices.group.get(chain) ?? current?.group
  // The fork alone must not turn the deployment of an unchanged workflow into a new version, which approvers would have to sign.
  const isUnchanged = current !== undefined && running?.bundleId === bundle.id
  const writes = { targets, group, callGas, signed: current?.deliveryMultiplier, skipsFork: isUnchanged }
  // Neither must an outage, during which a chain has no `forkGas`.
  const offered = chains.find(({ id, state }) => id === chain && !(isUnchanged && state === 'down'))
  const kept = keepsTerms && current ? (current.deliveryMultiplier ?? 1) : undefined
  const deliveryMultiplier = choices.gasMultipliers.get(chain) ?? kept ?? chooseDeliveryMultiplier(offered ?? { id: chain }, writes)
  return {
    controller: controller ?? zeroAddress,
    ...((choices.keepsAll.get(chain) ?? current?.keepsAll) && { keepsAll: true }),
    ...(group && { group }),
    ...(deliveryMultiplier > 1 && { deliveryMultiplier }),
  }
}
