import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { canonicalJson, Fault } from '../../../../bricks/kit'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { feedAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { feedDeployed } from '../../../contracts/deployed.gen'
import type { Chain, DeploymentRecord } from '../../../interfaces'
import type { DeploymentTerms, TermsAct } from '../../../protocol/deploy/act'
import { dropsSimulatedState, generationOf, operatorsOf } from '../../../protocol/deploy/terms'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { findPendingCarry } from '../../recovery/carry-state'
import { lowerAddress } from '../../relayer/relay'
import { loadSignedVersion, loadVersion } from '../../runs/load'
import { type StateWriter, writerOf } from '../../runs/state'
import { unknownChainFault } from '../../runs/targets'
import type { CaseDeps } from '../deps'
import { checkAnswerTerms } from './check-answers'
import { checkFeedChains } from './check-collections'

/**
 * When the v2 anchor contract was last found on each chain. It is looked up again after a minute, because a reorg or a reset can remove it.
 */
const foundAtMs = new WeakMap<Chain, number>()
const RECHECK_MS = 60_000

/** Whether the v2 anchor contract is deployed on a chain. @throws {Fault} `chain_unreachable`. */
export async function hasAnchorV2(chain: Chain): Promise<boolean> {
  const knownMs = foundAtMs.get(chain)
  if (knownMs !== undefined && performance.now() - knownMs < RECHECK_MS) return true
  try {
    if ((await chain.code(ANCHOR_ADDRESS)) === '0x') foundAtMs.delete(chain)
    else foundAtMs.set(chain, performance.now())
  } catch (error) {
    // If the chain does not respond, assume that an anchor that was found earlier is still there.
    if (knownMs === undefined) throw error
  }
  return foundAtMs.has(chain)
}

/** Returns the signed version of a deployment’s newest state, which terms may name as `stateFrom`. */
export async function newestStateVersion({ store }: Pick<CaseDeps, 'store'>, deployment: Hex): Promise<number> {
  const newest = await store.state(deployment)
  const [writer, record] = await Promise.all([writerOf({ store }, deployment, newest), store.deployment(deployment)])
  if (!writer || !record) return newest.version
  const loaded = await loadSignedVersion({ store }, deployment, record.version)
  const isCarried = (await findPendingCarry({ store }, loaded, newest, writer)) !== null
  return signedVersionOf(newest.version, writer, loaded.terms, isCarried)
}

/** Returns the version under which the committee of `terms` knows the state in a database row. */
export function signedVersionOf(row: number, writer: StateWriter, terms: DeploymentTerms, isCarried: boolean): number {
  // Without `carriesState`, operators start from the empty state, not from what simulated workers left.
  const startsAfresh = !writer.hasOperators && operatorsOf(terms) && !isCarried
  return startsAfresh ? 0 : row - writer.stateOffset
}

/** Whether simulated workers run a deployment, or have left a state that its operators have yet to take over. */
export async function hasStateToCarry({ store }: Pick<CaseDeps, 'store'>, deployment: Hex): Promise<boolean> {
  const [record, newest] = await Promise.all([store.deployment(deployment), store.state(deployment)])
  if (!record) return false
  const [loaded, writer] = await Promise.all([
    loadSignedVersion({ store }, deployment, record.version),
    writerOf({ store }, deployment, newest),
  ])
  return !operatorsOf(loaded.terms) || (await findPendingCarry({ store }, loaded, newest, writer)) !== null
}

/**
 * Checks that an act matches its deployment’s contract version (v1 or v2), and that the contracts which it needs are deployed.
 * @throws {Fault} `act_unfit`, `anchor_missing`, `target_no_feed`, `randomness_unsupported`, `chain_unreachable`.
 */
export async function checkContracts(deps: CaseDeps, act: TermsAct, content: BundleContent, existing: DeploymentRecord | null) {
  const { terms } = act
  if (existing) await checkUpgrade(deps, terms, existing)
  if (generationOf(terms) === 1) return
  if (act.action === 'deploy' && !operatorsOf(terms) && canonicalJson(act.founders ?? []) !== canonicalJson(await deps.store.registrars()))
    throw invalidActFault('The founders are not this installation’s gatekeepers.', 'Copy the founders from the reply of POST quotes.')
  await checkAnchors(deps, terms)
  await checkInheritedFeeds(deps, content, terms)
  await checkSubstrateTerms(deps, content, terms)
  await checkAnswerTerms(deps, content, terms, existing ? await loadVersion(deps, existing.id, existing.version) : undefined)
}

/** Checks that each EVM chain of second-generation terms has the v2 anchor contract. @throws {Fault} `anchor_missing`, `chain_unreachable`. */
export async function checkAnchors({ chains }: Pick<CaseDeps, 'chains'>, terms: DeploymentTerms): Promise<void> {
  for (const chain of Object.keys(terms.chains ?? {}).flatMap((id) => chains.get(id) ?? [])) {
    if (await hasAnchorV2(chain)) continue
    throw new Fault('anchor_missing', `${chain.settings.name} does not have the second generation of contracts.`, {
      remedy: 'Ask an admin to deploy it from the chain’s settings, or use the first generation, which has no operators.',
    })
  }
}

/**
 * Checks that each Substrate target can be written to, and that the signed calls are exactly those of the bundle.
 * @throws {Fault} `act_unfit`, `chain_unknown`, `chain_not_writable`, `feed_unsupported`.
 */
export async function checkSubstrateTerms(
  { substrateChains }: Pick<CaseDeps, 'substrateChains'>,
  { settlements }: BundleContent,
  { chains = {}, targets }: Pick<DeploymentTerms, 'chains' | 'targets'>,
): Promise<void> {
  const targeted = Object.values(targets).flatMap((list) => list.map(({ chain }) => chain))
  for (const chain of new Set(targeted.filter((id) => familyOf(id) === 'substrate'))) {
    const settings = substrateChains.get(chain)?.settings
    if (!settings) throw unknownChainFault(chain)
    if (!settings.isWritable)
      throw new Fault('chain_not_writable', `Workflows may only read ${settings.name}.`, {
        remedy: 'Choose another chain, or ask an admin to allow writing on the Chains page.',
      })
    const workflowCalls = [...new Set(settlements.flatMap(({ call }) => (call?.chain === chain ? [call.name] : [])))].sort()
    if (canonicalJson(chains[chain]?.calls ?? []) !== canonicalJson(workflowCalls))
      throw invalidActFault(
        `The terms list other calls on ${settings.name} than the workflow makes.`,
        workflowCalls.length === 0 ? 'Remove calls.' : `Set calls to ${JSON.stringify(workflowCalls)}.`,
      )
    const repeated = Object.entries(targets).find(([, list]) => list.filter((target) => target.chain === chain).length > 1)
    if (repeated) throw invalidActFault(`Brick ${repeated[0]} has ${settings.name} as a target twice.`, 'Remove one of the two targets.')
  }
  await checkFeedChains({ substrateChains }, { targets })
}

async function checkUpgrade(deps: CaseDeps, terms: DeploymentTerms, existing: DeploymentRecord) {
  const { terms: current } = await loadVersion(deps, existing.id, existing.version)
  if (generationOf(terms) !== generationOf(current))
    throw invalidActFault(
      `The deployment uses the ${generationOf(current) === 1 ? 'first' : 'second'} generation of contracts, and a new version cannot change that.`,
      'Keep its generation, or create a new deployment and close this one once its readers have switched.',
    )
  if (operatorsOf(current) && !operatorsOf(terms))
    throw invalidActFault('A deployment cannot go back from operators to simulated workers.', 'Name operators, or create a new deployment.')
  if (!terms.stateFrom) return
  const newest = dropsSimulatedState(current, terms) ? 0 : await newestStateVersion(deps, existing.id)
  if (terms.stateFrom !== newest)
    throw invalidActFault(
      `The state cannot continue from version ${terms.stateFrom}.`,
      `Set stateFrom to ${newest}, or to 0 for the empty state.`,
    )
}

/** Checks that each target with `feed: true` (an existing feed) is a v2 feed contract with the decimals that its brick writes. */
export async function checkInheritedFeeds(
  { chains }: Pick<CaseDeps, 'chains'>,
  { settlements }: BundleContent,
  { targets }: Pick<DeploymentTerms, 'targets'>,
): Promise<void> {
  for (const { node, feed } of settlements) {
    for (const target of (ownEntryOf(targets, node) ?? []).filter((one) => one.feed)) {
      const chain = chains.get(target.chain)
      if (!chain || !feed) continue
      const to = lowerAddress(target.contract)
      const at = `${target.contract} on ${chain.settings.name}`
      if ((await chain.code(to)) !== feedDeployed.code)
        throw new Fault('target_no_feed', `${at} is not a second-generation feed.`, { remedy: 'Check the address and the chain.' })
      const data = await chain.call({ to, data: encodeFunctionData({ abi: feedAbi, functionName: 'decimals' }) })
      const decimals = data && decodeFunctionResult({ abi: feedAbi, functionName: 'decimals', data })
      if (decimals !== feed.decimals)
        throw new Fault('target_no_feed', `The feed ${at} has ${decimals} decimals, and brick ${node} writes ${feed.decimals}.`, {
          remedy: `Set “Decimals” of the brick to ${decimals}.`,
        })
    }
  }
}

const invalidActFault = (message: string, remedy: string): Fault => new Fault('act_unfit', message, { remedy })
