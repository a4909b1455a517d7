import { getAddress, isAddress, zeroAddress } from 'viem'
import type { ChainInfo, SubstrateChainInfo } from '@/app/_schemas'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { type ChainTerms, chooseDeliveryMultiplier, type DeploymentTerms, MIN_FEEDS_TO_GROUP } from '@/engine/core'
import { feedTexts } from './feed-texts'
import { readSubstrateTerms, type SubstrateForm } from './substrate/substrate-terms'

type GroupFact = 'isGroupCostly' | 'isGroupUnsafe' | 'minFeedsToGroup'

/** A chain of this installation, as far as the terms depend on it. The optional fields exist in one family only. */
export type OfferedChain = Pick<ChainInfo, 'id' | 'name'> &
  Partial<Pick<ChainInfo, 'state' | 'secondAnchor' | 'deliveryMultiplier' | 'forkGas' | GroupFact | 'samples' | 'local' | 'isExternal'>> &
  Partial<Pick<SubstrateChainInfo, 'ss58Prefix' | 'isWritable'>>

/** The feed settings of one chain, as they are typed. An empty controller means nobody. */
export interface ChainDraft {
  controller: string
  keepsAll: boolean
  /** Absent until the owner chooses. {@link hasGroupOn} has the default. */
  group?: boolean
}

/** The form’s feed settings, and the committee whose size decides whether a group saves gas. */
interface ChainsForm {
  chains: Readonly<Record<string, ChainDraft>>
  runBy: string
  n: number
  operators: readonly unknown[]
}

/** The settings of a chain that the owner has not touched. */
export const DEFAULT_CHAIN: ChainDraft = { controller: '', keepsAll: true }

/** The settings that terms have signed for each EVM chain. The history of a chain without a feed has not been chosen yet. */
export const initialChains = (terms: DeploymentTerms | undefined): Record<string, ChainDraft> =>
  Object.fromEntries(
    Object.entries(terms?.chains ?? {})
      .filter(([chain]) => familyOf(chain) === 'evm')
      .map(([chain, { controller, keepsAll = false }]) => [
        chain,
        { controller: controller === zeroAddress ? '' : getAddress(controller), keepsAll: keepsAll || !hasFeedOn(chain, terms?.targets) },
      ]),
  )

/** Reads an EVM account in lower case. Empty text gives the zero address, and a malformed address or a wrong checksum gives undefined. */
export function readAccount(text: string): `0x${string}` | undefined {
  const account = text.trim()
  if (account === '') return zeroAddress
  return isAddress(account) ? `0x${account.slice(2).toLowerCase()}` : undefined
}

/** Whether targets include a feed that the deployment creates on a chain. */
const hasFeedOn = (chain: string, targets: DeploymentTerms['targets'] = {}): boolean =>
  Object.values(targets).some((list) => list.some((target) => target.chain === chain && target.contract === 'feed'))

type Targets = Readonly<Record<string, readonly { chain: string; contract: string; feed?: true }[]>>

/** Counts the feeds on a chain: those that the deployment creates, and all, which include those that it takes over. */
export function countFeedsOn(chain: string, targets: Targets): Record<'own' | 'all', number> {
  const feeds = Object.values(targets)
    .flat()
    .filter((target) => target.chain === chain && (target.contract === 'feed' || target.feed))
  return { own: feeds.filter(({ feed }) => !feed).length, all: feeds.length }
}

/**
 * Whether a group writes the feeds of an EVM chain. It is preselected where it is safe and saves gas, but never in an upgrade, because it is
 * part of the feeds’ addresses.
 */
export function hasGroupOn(
  { id: chain, isGroupCostly, isGroupUnsafe, minFeedsToGroup }: Pick<OfferedChain, 'id' | GroupFact>,
  { targets, chains, runBy, n, operators }: ChainsForm & { targets: Targets },
  running: DeploymentTerms | undefined,
): boolean {
  const { own, all } = countFeedsOn(chain, targets)
  const members = (runBy !== 'workers' && operators.length) || n
  const minFeeds = minFeedsToGroup ? (minFeedsToGroup[members - 1] ?? Number.POSITIVE_INFINITY) : MIN_FEEDS_TO_GROUP
  const preset = running ? running.chains?.[chain]?.group === true : own >= minFeeds && !isGroupCostly && !isGroupUnsafe
  return all > 0 ? (chains[chain]?.group ?? preset) : preset
}

/** Whether targets include the deployment’s own Functions router on a chain. */
export const hasRouterOn = (chain: string, targets: Targets = {}): boolean =>
  Object.values(targets).some((list) => list.some((target) => target.chain === chain && target.contract === 'requests'))

/** Builds the terms that the second anchor generation needs for each target chain, or says what is wrong with the form. */
export function readChains(
  targets: DeploymentTerms['targets'],
  form: SubstrateForm & ChainsForm & { callGas?: Record<string, number> | undefined },
  { chains: offered, running }: { chains: readonly OfferedChain[]; running?: DeploymentTerms | undefined },
): { ok: true; chains: Record<string, ChainTerms> } | { ok: false; missing: string } {
  const allTargets = Object.values(targets).flat()
  const chains: Record<string, ChainTerms> = {}
  for (const id of new Set(allTargets.map(({ chain }) => chain))) {
    const chainTargets = allTargets.filter(({ chain }) => chain === id)
    const chain = offered.find((one) => one.id === id)
    if (familyOf(id) === 'substrate') {
      const substrateTerms = readSubstrateTerms(form, targets, chain ?? { id, name: id })
      if (!substrateTerms.ok) return substrateTerms
      chains[id] = substrateTerms.terms
      continue
    }
    const group = hasGroupOn(chain ?? { id }, { ...form, targets }, running)
    // The controller is shown only for a chain on which a contract is created, so any other chain keeps the one that was signed.
    const isShown =
      (group && countFeedsOn(id, targets).all > 0) || chainTargets.some(({ contract }) => contract === 'feed' || contract === 'requests')
    const draft = (isShown ? form.chains : initialChains(running))[id] ?? DEFAULT_CHAIN
    const controller = readAccount(draft.controller)
    if (!controller) return { ok: false, missing: feedTexts.badController(chain?.name ?? id) }
    const signed = running?.chains?.[id]?.deliveryMultiplier
    const deliveryMultiplier = chooseDeliveryMultiplier(chain ?? { id }, { targets, group, callGas: form.callGas, signed })
    const keepsAll = hasFeedOn(id, targets) ? draft.keepsAll : running?.chains?.[id]?.keepsAll
    chains[id] = {
      controller,
      ...(keepsAll && { keepsAll }),
      ...(group && { group }),
      ...(deliveryMultiplier > 1 ? { deliveryMultiplier } : {}),
    }
  }
  return { ok: true, chains }
}
