import { zeroAddress } from 'viem'
import type { DeploymentWarning } from '@/app/_schemas'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { feedNameWarnings, listUnguardedSources, unverifiedWarnings } from '@/engine/analysis/consequences'
import { type BundleContent, type DeploymentTerms, findBrick, operatorsOf } from '@/engine/core'
import { CREATE2_PROXY, isDemoUrl } from '@/engine/server'
import { catalogue } from '../../catalogue'
import { reviveWarnings } from './revive-warnings'

/** A version of a deployment, signed or not. */
export interface Version {
  content: Pick<BundleContent, 'plan' | 'settlements' | 'types'>
  terms: Pick<DeploymentTerms, 'targets' | 'committee' | 'chains' | 'approvers'>
}

/**
 * A chain of the installation. `secondAnchor` says whether it has the second-generation anchor contract, and is set only for the targets of
 * first-generation terms.
 */
export interface ChainFacts {
  id: string
  name: string
  local: boolean
  /** Whether pallet-revive runs its contracts. It is set only for a target, and for a chain whose logs the trigger searches. */
  isRevive?: boolean
  secondAnchor?: 'present' | 'missing' | 'unknown'
}

const MAX_NAMED = 3

/**
 * Warns about terms that are valid, but probably not what the owner wants. A feed’s controller, history, group and generation cannot change, so
 * they are only mentioned for feeds that `running` does not have.
 */
export function termsWarnings(next: Version, running: Version | undefined, chains: readonly ChainFacts[]): DeploymentWarning[] {
  const targets = Object.values(next.terms.targets).flat()
  const targetChains = chains.filter(({ id }) => targets.some(({ chain }) => chain === id))
  const existing = new Set(running && ownContractsOf(running).map(({ key }) => key))
  const own = ownContractsOf(next)
  // A feed that joins a running group has no choice of settings: other ones would give all of the group’s feeds new addresses.
  const joinsGroup = ({ chain, contract }: (typeof own)[number]) =>
    contract === 'feed' &&
    next.terms.chains?.[chain]?.group &&
    own.some((one) => one.chain === chain && one.contract === 'feed' && existing.has(one.key))
  const created = own.filter((one) => !existing.has(one.key) && !joinsGroup(one))
  const createsOn = (id: string, kind: string) => created.some(({ chain, contract }) => chain === id && contract === kind)
  const general = [
    ...demoWarnings(next, targetChains, chains),
    ...unguardedWarnings(next, running, targetChains),
    ...(targetChains.some(({ local }) => !local) ? feedNameWarnings(next.content) : []),
    ...chains.flatMap((chain) => (chain.isRevive ? reviveWarnings(next.content, next.terms, chain) : [])),
    ...approverWarnings(next),
    ...unverifiedWarnings(next.content, running?.content),
  ]
  if (!next.terms.chains) return [...general, ...generationWarnings(targetChains, created.length > 0, running !== undefined)]
  return [...general, ...targetChains.flatMap((chain) => settingWarnings(chain, next.terms, (kind) => createsOn(chain.id, kind)))]
}

/** The EVM feeds, groups and routers that a version creates. `key` holds what their addresses depend on within one deployment. */
function ownContractsOf({ content, terms }: Version) {
  return Object.entries(terms.targets).flatMap(([node, targets]) =>
    targets.flatMap(({ chain, contract, feed: isInherited }): { chain: string; contract: string; key: string }[] => {
      const { controller, keepsAll, group } = terms.chains?.[chain] ?? {}
      const ownGroup =
        group && (isInherited || contract === 'feed')
          ? [{ chain, contract: 'group', key: JSON.stringify([chain, controller, 'group']) }]
          : []
      if (!traitsOf(chain).hasContracts || (contract !== 'feed' && contract !== 'requests')) return ownGroup
      const feed = content.settlements.find((settlement) => settlement.node === node)?.feed
      const feedKeyParts = contract === 'feed' ? [node, feed?.decimals, feed?.description, keepsAll, group] : []
      return [...ownGroup, { chain, contract, key: JSON.stringify([chain, controller, ...feedKeyParts]) }]
    }),
  )
}

/** Demo data is what the demo host serves, and the state of a local chain, which anybody with access to it can set. */
function demoWarnings({ content }: Version, targetChains: readonly ChainFacts[], chains: readonly ChainFacts[]): DeploymentWarning[] {
  const nonLocalChains = targetChains.filter(({ local }) => !local)
  if (nonLocalChains.length === 0) return []
  const reads = content.plan.steps.flatMap(({ id, kind, brick, version, config }) => {
    // An effect runs after the reports are signed, so nothing that it receives reaches a chain.
    if (kind === 'effect') return []
    const { hosts = [], chainsRead = [] } = findBrick(catalogue, brick, version)?.permissions?.(config) ?? {}
    const source = hosts.some((host) => isDemoUrl(`https://${host}`))
      ? 'the demo market'
      : chains.find((chain) => chain.local && chainsRead.includes(chain.id))?.name
    return source === undefined ? [] : `${id} reads ${source}`
  })
  if (reads.length === 0) return []
  return [
    {
      code: 'demo_data',
      message: `The workflow writes to ${namesOf(nonLocalChains)}, but uses demo data: ${nameFirst(reads)}. Consumers cannot tell these simulated values from real ones.`,
      remedy: 'Set each of these bricks to a real source, or deploy to the local chain.',
      needsConfirmation: true,
    },
  ]
}

/** Warns once for each source and chain, in the version that first combines them. The go-live checklist shows the risk from then on. */
function unguardedWarnings(next: Version, running: Version | undefined, targetChains: readonly ChainFacts[]): DeploymentWarning[] {
  const nonLocalChains = targetChains.filter(({ local }) => !local)
  if (nonLocalChains.length === 0) return []
  const written = Object.values(running?.terms.targets ?? {}).flatMap((targets) => targets.map(({ chain }) => chain))
  const accepted = running && nonLocalChains.every(({ id }) => written.includes(id)) ? listUnguardedSources(running.content) : []
  const sources = listUnguardedSources(next.content).filter(({ name }) => !accepted.some((source) => source.name === name))
  if (sources.length === 0) return []
  return [
    {
      code: 'unguarded_source',
      message: `A stale or absurd number can reach ${namesOf(nonLocalChains)}. Nothing checks the age or the range of the number from ${nameFirst(sources.map(({ name }) => name))}.`,
      remedy: 'Confirm the source in the editor, or add a Max age or a Bound after it.',
      needsConfirmation: true,
    },
  ]
}

const nameFirst = (names: readonly string[]): string =>
  `${names.slice(0, MAX_NAMED).join(', ')}${names.length > MAX_NAMED ? `, and ${names.length - MAX_NAMED} more` : ''}`

/** The warning for an upgrade that replaces the owner. */
export const OWNER_REPLACED_WARNING: DeploymentWarning = {
  code: 'owner_replaced',
  message:
    'The new owner gets the deployment’s secrets, alert channel and gas budgets, except those that the former key has changed since the running version. Publishing settings do not move.',
  remedy: 'If the former key was stolen, rotate the secrets at their providers.',
}

/** Warns about the ways in which the installation could change a deployment’s values in spite of its approvers. */
function approverWarnings({ content, terms }: Version): DeploymentWarning[] {
  if (!terms.approvers) return []
  const warnings: DeploymentWarning[] = []
  if (!operatorsOf(terms))
    warnings.push({
      code: 'approvers_simulated',
      message:
        'This installation holds the keys of the simulated workers, so whoever controls it can sign any value without the approvers.',
      remedy: 'Name operators, whose nodes check the approvals themselves.',
    })
  const trigger = content.plan.steps.find(({ part }) => part === 'trigger')
  const delivery = trigger && findBrick(catalogue, trigger.brick, trigger.version)?.trigger?.delivery
  if (delivery?.secret(trigger?.config) !== undefined)
    warnings.push({
      code: 'approvers_shared_secret',
      message:
        'Only this installation checks the webhook’s shared secret, so whoever controls it can invent messages without the approvers.',
      remedy: 'Have the sender sign its messages with a private key, which every worker can check.',
    })
  return warnings
}

function settingWarnings(
  { id, name, local }: ChainFacts,
  terms: Version['terms'],
  creates: (kind: 'feed' | 'group' | 'requests') => boolean,
): DeploymentWarning[] {
  const [hasFeed, hasGroup, hasRouter] = [creates('feed'), creates('group'), creates('requests')]
  const { controller, keepsAll, group } = terms.chains?.[id] ?? {}
  const warnings: DeploymentWarning[] = []
  // The local chain disappears together with the installation and its simulated workers, so a controller matters there only if named
  // operators lose their keys.
  if ((hasFeed || hasGroup || hasRouter) && controller === zeroAddress && (!local || operatorsOf(terms)))
    warnings.push({
      code: 'no_controller',
      chain: id,
      message: `The ${hasGroup ? 'feed group' : hasFeed ? 'feed' : 'router'} on ${name} has no controller. If ${operatorsOf(terms) ? 'too many of its operators leave or lose their keys' : 'this installation or the committee’s keys are lost'}, nobody can ever write to it again.${hasGroup ? ' Nobody can freeze it either.' : ''}`,
      remedy: `Adding one later changes the address, so name it now: in the deploy sheet, in terms.chains, or with --controller ${id}=ADDRESS. To do without, pass --controller ${id}=none.`,
      ...(!local && { needsConfirmation: true }),
    })
  if (hasFeed && !keepsAll)
    warnings.push({
      code: 'short_history',
      chain: id,
      message: `${group ? 'Each' : 'The'} feed on ${name} stores only its last 16 rounds. A consumer that reads older rounds, as for a TWAP, reverts or gets a wrong result.`,
      remedy: `Changing that later changes the address, so choose now: Full history in the deploy sheet, keepsAll in terms.chains, or --history ${id}=full. To save gas instead, pass --history ${id}=last16.`,
    })
  return warnings
}

/** One target chain without the second-generation anchor contract puts the whole deployment on the first generation. */
function generationWarnings(targetChains: readonly ChainFacts[], hasNewFeed: boolean, isUpgrade: boolean): DeploymentWarning[] {
  const [cause, remedy] = isUpgrade ? UPGRADE : explainFirstGeneration(targetChains)
  if (!hasNewFeed && (isUpgrade || targetChains.every(({ secondAnchor }) => secondAnchor === 'present'))) return []
  const limits = hasNewFeed
    ? 'Its feeds have no controller, and their latestAnswer(), latestTimestamp() and latestRound() revert, so consumers must call latestRoundData().'
    : 'It can never have named operators or answer requests.'
  return [
    {
      code: 'first_generation',
      message: `The deployment uses the first generation of contracts permanently, because ${cause}. ${limits}`,
      remedy,
    },
  ]
}

const UPGRADE = ['a new version cannot change that', 'For a second-generation feed, create a new deployment.'] as const

function explainFirstGeneration(targetChains: readonly ChainFacts[]): readonly [cause: string, remedy: string] {
  const missing = namesOf(targetChains.filter(({ secondAnchor }) => secondAnchor === 'missing'))
  const unknown = namesOf(targetChains.filter(({ secondAnchor }) => secondAnchor === 'unknown'))
  if (missing)
    return [
      `the second is missing on ${missing}`,
      `To avoid that, have an admin choose “Deploy second generation” on the Chains page, and then create the deployment. The chain needs the CREATE2 proxy at ${CREATE2_PROXY} for it.`,
    ]
  if (unknown)
    return [`the second could not be found on ${unknown}, which did not respond`, 'Create the deployment once the chain responds.']
  return ['its terms have no chains', 'For the second generation, add terms.chains with an entry for each target chain.']
}

const namesOf = (chains: readonly ChainFacts[]): string => chains.map(({ name }) => name).join(', ')
