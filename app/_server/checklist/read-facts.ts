import type { Hex } from 'viem'
import { type Deployment, deploymentSchema } from '@/app/_schemas'
import { listUnconfirmedLists, listUnguardedSources } from '@/engine/analysis/consequences'
import { addressOf, loadBundle, sourceRolesOf, usesDemoData } from '@/engine/core'
import { type ChecklistFacts, sourceStepsOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { viewDeployment } from '../deployments/deployments'
import { listConsumedFeeds } from '../deployments/warnings/consumer-warnings'
import { installation, isEmbeddedChain } from '../installation'
import { isThrowawayKey } from '../owners/key-origin'
import { withTerms } from '../queries/deployment-rows'
import { checkGrants } from '../safe-grants/check-grants'
import { readChecklistChain } from './read-chain'
import { readSourceTrial } from './source-trial'

/** Gathers what a deployment’s checklist depends on. Returns undefined if it has none. @throws {Fault} `deployment_unknown`. */
export async function readChecklistFacts(id: Hex): Promise<ChecklistFacts | undefined> {
  const deployment = deploymentSchema.parse(await viewDeployment(id))
  const [version] = deployment.versions
  if (!deployment.hasChecklist || !version) return undefined
  const { terms } = withTerms(version.signed.act, id)
  const bundle = loadBundle(deployment.bundle, catalogue)
  const { content } = bundle
  const chainIds = [...deployment.chains, ...(deployment.substrateChains ?? [])].filter((chain) => !isEmbeddedChain(chain))
  const [chains, isThrowaway, approvers, channel, safeguards, safeFindings, trial] = await Promise.all([
    Promise.all(chainIds.map((chain) => readChecklistChain(chain, deployment, terms))),
    isThrowawayKey(deployment.owner),
    readApprovers(deployment),
    readChannel(deployment),
    installation().safeguards(),
    deployment.usesSafe && readSafeFindings(id),
    readSourceTrial(id, version.n, bundle),
  ])
  return {
    ...safeguards,
    chains,
    approvers,
    channel,
    safeFindings,
    nowMs: Date.now(),
    consumer: deployment.consumer,
    feeds: feedsOnChains(listConsumedFeeds({ content, terms }, deployment.targets), chainIds),
    versionMs: version.createdMs,
    owner: { key: deployment.owner, isThrowaway },
    operators: operatorFactsOf(deployment),
    unconfirmedLists: listUnconfirmedLists(content),
    sources: {
      count: sourceStepsOf(content, catalogue).length,
      lost: countLostSources(deployment.health),
      unguarded: listUnguardedSources(content).map(({ name }) => name),
      isDemo: usesDemoData(content, catalogue) || content.permissions.chainsRead.some(isEmbeddedChain),
      trial,
      roles: sourceRolesOf(content, catalogue),
      chainNames: Object.fromEntries(
        content.permissions.chainsRead.map((chain) => [chain, installation().chains.get(chain)?.settings.name ?? chain]),
      ),
      trustsGateway: content.permissions.gatewayTrust,
    },
  }
}

/** Keeps the feeds on the checked chains, because a feed on the embedded chain has no consumer. */
export const feedsOnChains = (feeds: ReturnType<typeof listConsumedFeeds>, chainIds: readonly string[]) =>
  feeds.filter(({ chain }) => chainIds.includes(chain))

async function readSafeFindings(id: Hex): Promise<ChecklistFacts['safeFindings']> {
  const { reviews } = await checkGrants(id)
  if (reviews.length === 0) return undefined
  return reviews.flatMap(({ account: { chain, safe, job }, findings }) =>
    findings.map(({ key, message, remedy }) => ({ key: `${key} ${chain} ${safe} ${job}`, severity: 0, message, remedy, chain })),
  )
}

/** Sources that are only apart still answer, so they are not lost. */
export const countLostSources = ({ lostSources }: Deployment['health']): number =>
  lostSources?.filter(({ code }) => code !== 'sources_apart').length ?? 0

/** Summarizes whether the named operators are ready. Returns null for simulated workers. */
export function operatorFactsOf({
  operators,
  handovers,
  recovery,
  isRegistering,
}: Pick<Deployment, 'operators' | 'handovers' | 'recovery' | 'isRegistering'>): ChecklistFacts['operators'] {
  if (!operators) return null
  const pendingChains = handovers.filter(({ state }) => state === 'pending' || state === 'unknown').map(({ chainName }) => chainName)
  // `handovers` covers only EVM chains.
  if (pendingChains.length === 0 && recovery?.problems.some(({ code }) => code === 'handover_pending')) pendingChains.push('A target chain')
  const silentChains = handovers.filter(({ state }) => state === 'unknown').map(({ chainName }) => chainName)
  const reachesCopies = (...states: string[]) =>
    recovery !== undefined && recovery.nodes.filter(({ copy }) => states.includes(copy)).length >= recovery.needed
  return {
    count: operators.length,
    offline: operators.filter(({ isOnline }) => !isOnline).map(({ name }) => name),
    pendingChains,
    hasCopies: reachesCopies('confirmed'),
    ...(isRegistering && {
      underWay: { chains: pendingChains.filter((name) => !silentChains.includes(name)), copies: reachesCopies('confirmed', 'pending') },
    }),
  }
}

async function readApprovers({ approvers }: Pick<Deployment, 'approvers'>): Promise<ChecklistFacts['approvers']> {
  if (!approvers) return null
  const keys = await installation().checkApproverKeys(approvers.keys)
  const unconfirmed = keys.filter(({ isConfirmed }) => !isConfirmed).map(({ key }) => addressOf(key))
  return { count: approvers.keys.length, threshold: approvers.threshold, unconfirmed }
}

async function readChannel({ id, owner, notices }: Pick<Deployment, 'id' | 'owner' | 'notices'>): Promise<ChecklistFacts['channel']> {
  const channels = await installation().listDestinations(owner)
  const channel = channels.find(({ deployment }) => deployment === id) ?? channels.find(({ deployment }) => deployment === null)
  return channel ? { ...channel, problem: channel.problem ?? notices.find(({ problem }) => problem !== null)?.problem ?? null } : null
}
