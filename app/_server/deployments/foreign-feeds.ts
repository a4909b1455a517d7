import { isAddressEqual, zeroAddress } from 'viem'
import * as z from 'zod'
import { type DeploymentHealth, hex32 } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, deploymentTermsSchema, readBundle } from '@/engine/core'
import { forwarderAddress, resolveTargets } from '@/engine/server'
import { bundleTexts } from '../bundles/bundles'
import type { Database } from '../database'
import { installation } from '../installation'
import { evmPartOf } from './evm-part'
import { readWriter } from './feed-view'

const rowSchema = z.object({ id: hex32, terms: deploymentTermsSchema })
/**
 * A jsonpath filter for the terms with a feed whose writer can change: one with a controller, or one that was taken over. No chain is read
 * for any other deployment.
 */
const HAS_MOVABLE_FEED = `$.act.terms ? (exists(@.chains.* ? (@.controller != "${zeroAddress}")) || exists(@.targets.*[*].feed))`

/** Finds the running deployments with a feed whose writer is not their forwarder. Returns a sentence about that feed, by deployment. */
export async function findForeignFeeds(db: Database, ids: readonly string[]): Promise<Map<string, string>> {
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select d.id, v.signed_act -> 'act' -> 'terms' as terms
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
      where d.id = any(${[...ids]}) and d.status = 'running' and jsonb_path_exists(v.signed_act, ${HAS_MOVABLE_FEED}::jsonpath)`,
  )
  if (rows.length === 0) return new Map()
  const texts = await bundleTexts(db, [...new Set(rows.map(({ terms }) => terms.bundleId))])
  const found = await Promise.all(
    rows.map(async ({ id, terms }) => {
      const text = texts.get(terms.bundleId)
      const [message] = text === undefined ? [] : await describeForeignFeeds(id, evmPartOf(readBundle(text, terms.bundleId).content, terms))
      return message === undefined ? [] : [[id, message] as const]
    }),
  )
  return new Map(found.flat())
}

async function describeForeignFeeds(
  deployment: `0x${string}`,
  { content, terms }: { content: BundleContent; terms: DeploymentTerms },
): Promise<string[]> {
  const { chains } = installation()
  // A removed chain is a health problem of its own.
  if (Object.keys(terms.chains ?? {}).some((chain) => !chains.has(chain))) return []
  const targets = Object.values(resolveTargets(content, terms, deployment, chains)).flat()
  const messages = targets.map(async ({ chain: id, anchor, receiver, feed }) => {
    const chain = chains.get(id)
    const writer = feed && chain && (await readWriter(chain, receiver))
    if (!writer || isAddressEqual(writer, forwarderAddress({ anchor, deployment }))) return []
    return [`The feed ${receiver} on ${chain.settings.name} has another writer, so it rejects this deployment’s values.`]
  })
  return (await Promise.all(messages)).flat()
}

/**
 * Marks a deployment as failing if one of its feeds has another writer. Its runs need not show that: they may be skipped, because that
 * writer keeps the value fresh.
 */
export function withForeignFeed(health: DeploymentHealth, message: string | undefined): DeploymentHealth {
  const hasOtherFailure =
    health.state === 'failing' && !['runs_failing', 'feeds_failing', 'value_held', 'open_items'].includes(health.problem?.cause ?? '')
  if (message === undefined || hasOtherFailure) return health
  return { ...health, state: 'failing', problem: { cause: 'feed_not_moved', message, sinceMs: null } }
}
