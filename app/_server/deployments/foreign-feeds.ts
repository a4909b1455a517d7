import { type Address, isAddressEqual, zeroAddress } from 'viem'
import * as z from 'zod'
import { type DeploymentHealth, hex32 } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, deploymentTermsSchema } from '@/engine/core'
import { type Chain, forwarderAddress, resolveTargets } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'
import { installation } from '../installation'
import { controlAgeMsOf, readGroupState, readWriter } from '../queries/control-reads'
import { evmPartOf } from './evm-part'

const rowSchema = z.object({ id: hex32, terms: deploymentTermsSchema })
/**
 * A jsonpath filter for the terms with a feed whose writer can change: one with a controller, or one that was taken over. No chain is read
 * for any other deployment.
 */
const HAS_MOVABLE_FEED = `$.act.terms ? (exists(@.chains.* ? (@.controller != "${zeroAddress}")) || exists(@.targets.*[*].feed))`

/** Why a feed or a Safe does not take a deployment’s writes. The message names only what is on a chain, so it may be public. */
interface Blockage {
  cause: 'feed_not_moved' | 'group_frozen' | 'group_moved' | 'safe_not_granted' | 'safe_allowance_differs'
  message: string
}

/** Finds the running deployments with a feed that has another writer, or whose group is frozen or has another writer. */
export async function findForeignFeeds(db: Database, ids: readonly string[]): Promise<Map<string, Blockage>> {
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select d.id, v.signed_act -> 'act' -> 'terms' as terms
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
      where d.id = any(${[...ids]}) and d.status = 'running' and jsonb_path_exists(v.signed_act, ${HAS_MOVABLE_FEED}::jsonpath)`,
  )
  if (rows.length === 0) return new Map()
  const facts = await bundleFacts(db, [...new Set(rows.map(({ terms }) => terms.bundleId))])
  const found = await Promise.all(
    rows.map(async ({ id, terms }) => {
      const bundle = facts.get(terms.bundleId)
      const blockage = bundle && (await findBlockage(id, evmPartOf(bundle, terms)))
      return blockage ? [[id, blockage] as const] : []
    }),
  )
  return new Map(found.flat())
}

async function findBlockage(
  deployment: `0x${string}`,
  { content, terms }: { content: Pick<BundleContent, 'settlements'>; terms: DeploymentTerms },
): Promise<Blockage | undefined> {
  const { chains } = installation()
  // A removed chain is a health problem of its own.
  if (Object.keys(terms.chains ?? {}).some((chain) => !chains.has(chain))) return undefined
  const feeds = Object.values(resolveTargets(content, terms, deployment, chains))
    .flat()
    .flatMap(({ chain: id, anchor, receiver, feed, group }) => {
      const chain = chains.get(id)
      return feed && chain ? [{ chain, receiver, group, forwarder: forwarderAddress({ anchor, deployment }) }] : []
    })
  const groups = [...new Map(feeds.map((feed) => [feed.chain, feed])).values()]
  const [blockedGroups, writers] = await Promise.all([
    Promise.all(groups.map(async ({ chain, group, forwarder }) => group && checkGroup(chain, group, forwarder))),
    Promise.all(feeds.map(({ chain, receiver }) => readWriter(chain, receiver, controlAgeMsOf(feeds.length)))),
  ])
  const [first, ...others] = feeds.filter(({ group, forwarder }, at) => writers[at] && !isAddressEqual(writers[at], group ?? forwarder))
  const blockedGroup = blockedGroups.find(Boolean)
  if (blockedGroup || !first) return blockedGroup
  const more = others.length === 0 ? '' : others.length === 1 ? ' So does 1 more feed.' : ` So do ${others.length} more feeds.`
  return {
    cause: 'feed_not_moved',
    message: `The feed ${first.receiver} on ${first.chain.settings.name} has another writer, so it rejects this deployment’s values.${more}`,
  }
}

async function checkGroup(chain: Chain, group: Address, forwarder: Address): Promise<Blockage | undefined> {
  const [state, writer] = await Promise.all([readGroupState(chain, group), readWriter(chain, group)])
  const subject = `The feed group ${group} on ${chain.settings.name}`
  if (writer && !isAddressEqual(writer, forwarder))
    return { cause: 'group_moved', message: `${subject} has another writer, which can write all of its feeds.` }
  return state === 'frozen' ? { cause: 'group_frozen', message: `${subject} is frozen, so none of its feeds is updated.` } : undefined
}

/** The causes that a blocked feed explains, or that are less urgent than it. */
const LESSER_CAUSES = ['runs_failing', 'feeds_failing', 'value_held', 'open_items']

/**
 * Marks a deployment as failing if a feed or a Safe does not take its writes. Its runs need not show that: they may be skipped, because the
 * value has not changed, or because another writer keeps it fresh.
 */
export function withBlockage(health: DeploymentHealth, blockage: Blockage | undefined): DeploymentHealth {
  const hasOtherFailure = health.state === 'failing' && !LESSER_CAUSES.includes(health.problem?.cause ?? '')
  if (!blockage || hasOtherFailure) return health
  // Another allowance need not stop any write, so it hides no other problem.
  if (blockage.cause === 'safe_allowance_differs' && health.state !== 'healthy') return health
  return { ...health, state: 'failing', problem: { ...blockage, sinceMs: null } }
}
