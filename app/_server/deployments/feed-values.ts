import type { Hex } from 'viem'
import * as z from 'zod'
import type { RouteCall, RouteResult, routes, SourceLine } from '@/app/_schemas'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { loadBundle, signedActSchema, unwrittenFeedSchema } from '@/engine/core'
import { createLruCache, createSourceValueReader, feedAttributeKey } from '@/engine/server'
import { bundleTexts } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import { type Database, database } from '../database'
import { installation } from '../installation'
import { DELIVERED_WRITES } from '../queries/delivered-writes'
import { deploymentUnknown, withTerms } from '../queries/deployment-rows'
import { readFeed } from '../queries/feed-state'
import { versionFeedsOf } from '../queries/feed-write'
import { findLastWriteRuns, type WrittenFeed } from '../queries/last-writes'
import { withAmounts } from '../queries/run-amounts'
import { findRuns, summaryColumns, toRunSummary } from '../queries/run-rows'
import { readSourceValues, sampleRuns } from '../queries/source-values'
import { feedsOf } from './abandoned-feeds'
import { deviationThresholdOf, toFeedSeries, unitOf, type WrittenValue } from './feed-lines'

const rowSchema = z.object({
  run_id: z.string(),
  version: z.int(),
  due_ms: z.coerce.number(),
  mined_ms: z.coerce.number().nullable(),
  slot: z.int(),
  chain: z.string(),
  receiver: z.string(),
  payload: z.string(),
  unwritten: z.array(unwrittenFeedSchema).nullable(),
})

/** Returns the values that a deployment’s newest runs wrote to feeds, decoded from their calldata. @throws {Fault} `deployment_unknown`. */
export async function getFeedValues({
  params: { id },
  query: { limit, node },
}: RouteCall<typeof routes.getFeedValues>): Promise<RouteResult<typeof routes.getFeedValues>> {
  const db = database()
  const deployment = await db.deployment.findUnique({ where: { id }, select: { version: true } })
  if (!deployment) throw deploymentUnknown(id)
  // A run whose write is mined stays in `settling` until its block is final.
  const statuses = ['settling', 'settled', 'partly_settled'] as const
  const runs = await Promise.all(statuses.map((status) => findRuns(db, { deployment: id, status, limit })))
  const recent = await loadValues(db, id, runs.flat(), node)
  const quiet = node === undefined ? [] : await findQuietFeeds(db, id, { version: deployment.version, node }, recent)
  const older = await loadValues(db, id, await findLastWriteRuns(db, id, quiet), node)
  const skipped = await findRuns(db, { deployment: id, status: 'skipped', limit })
  const written = [...recent, ...older.filter((value) => quiet.some((feed) => isValueOf(feed, value)))]
  return {
    skipped: await amountsOf(db, skipped),
    feeds: toFeedSeries(written),
    sources: node === undefined ? undefined : await loadSources(db, id, { version: deployment.version, node, limit }, written),
  }
}

/** Returns what the sources gave for a step’s feed over the time of the `written` values, since the last change of its feed or unit. */
async function loadSources(
  db: Database,
  id: Hex,
  { version, node, limit }: { version: number; node: string; limit: number },
  written: readonly WrittenValue[],
): Promise<SourceLine | undefined> {
  const runs = await sampleRuns(db, id, written.toSorted((a, b) => a.atMs - b.atMs)[0]?.runId, limit)
  const versions = await loadVersions(db, id, [...new Set([version, ...runs.map((run) => run.version)])])
  let line: SourceLine | undefined
  let newestQuantity: string | undefined
  for (const [n, { content }] of [...versions].sort(([a], [b]) => b - a)) {
    const feed = content.settlements.find((point) => point.node === node)?.feed
    const reader = feed && createSourceValueReader(content, node, catalogue)
    const quantity = JSON.stringify([feed?.description, feed?.decimals, unitOf(content, node)])
    newestQuantity ??= quantity
    if (!reader || quantity !== newestQuantity) break
    const ownRuns = runs.filter((run) => run.version === n)
    line ??= { isAveraged: reader.isAveraged, values: [] }
    line.values.push(...(await readSourceValues(db, ownRuns, { node, decimals: feed.decimals }, reader)))
  }
  return line && { ...line, values: line.values.toReversed().sort((a, b) => a.atMs - b.atMs) }
}

const isValueOf = ({ chain, address }: Pick<WrittenFeed, 'chain' | 'address'>, value: WrittenValue) =>
  value.chain === chain && value.address.toLowerCase() === address.toLowerCase()

/** Returns a step’s EVM feeds that hold a value, although the `recent` runs wrote only other feeds. */
async function findQuietFeeds(
  db: Database,
  id: Hex,
  { version, node }: { version: number; node: string },
  recent: readonly WrittenValue[],
): Promise<WrittenFeed[]> {
  const found = (await loadVersions(db, id, [version])).get(version)?.feedsOfStep(node) ?? []
  const reads = found.map(async (feed) => {
    const chain = installation().chains.get(feed.chain)
    if (!chain || recent.some((value) => isValueOf(feed, value))) return []
    const now = await readFeed(chain, feed.address, feed.decimals)
    return now.state === 'live' ? [{ ...feed, updatedAtMs: now.updatedAtMs }] : []
  })
  return (await Promise.all(reads)).flat()
}

/** Decodes the values that these runs wrote, newest first. */
async function loadValues(db: Database, id: Hex, runs: readonly string[], node: string | undefined): Promise<WrittenValue[]> {
  if (runs.length === 0) return []
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select r.id as run_id, r.version, r.due_ms, s.slot, s.chain, s.receiver, s.payload, s.unwritten,
        (select max(at_ms) from event where run_id = r.id and type in ('settlement.included', 'settlement.skipped')
          and data -> 'slot' = to_jsonb(s.slot)) as mined_ms
      from run r cross join lateral ${DELIVERED_WRITES} as s
      where r.id = any(${[...runs]}) order by r.created_ms desc`,
  )
  const versions = await loadVersions(db, id, [...new Set(rows.map(({ version }) => version))])
  return rows.flatMap(({ run_id: runId, version, due_ms: atMs, mined_ms, chain, ...report }): WrittenValue[] => {
    const loaded = versions.get(version)
    if (!loaded) return []
    const writes = loaded.feeds.written(report).filter((write) => node === undefined || write.node === node)
    return writes.map((write) => {
      const address = familyOf(chain) === 'substrate' ? feedAttributeKey(write.node, write) : write.address
      return { ...write, ...loaded.describe(write.node), chain, address, version, runId, atMs, minedMs: mined_ms ?? undefined }
    })
  })
}

/** Returns the numbers that runs agreed on, oldest first. Runs without an agreed number are left out. */
async function amountsOf(db: Database, ids: readonly string[]) {
  const rows = await db.run.findMany({ where: { id: { in: [...ids] } }, select: summaryColumns, orderBy: { dueMs: 'asc' } })
  const runs = await withAmounts(db, rows.map(toRunSummary))
  return runs.flatMap(({ id: runId, dueMs: atMs, amount }) => (amount === undefined ? [] : [{ runId, atMs, amount }]))
}

/** Loads the feeds of some versions of a deployment. `describe` returns the unit and the deviation threshold of a step. */
async function loadVersions(db: Database, deploymentId: Hex, versions: readonly number[]) {
  const rows = await db.deploymentVersion.findMany({
    where: { deploymentId, n: { in: [...versions] } },
    select: { n: true, bundleCid: true, signedAct: true },
  })
  const texts = await bundleTexts(
    db,
    rows.map(({ bundleCid }) => bundleCid),
  )
  return new Map(
    rows.flatMap(({ n, bundleCid, signedAct }) => {
      const text = texts.get(bundleCid)
      if (text === undefined) return []
      const { content } = loadBundle(text, catalogue, bundleCid)
      const { terms } = withTerms(signedActSchema.parse(signedAct).act, deploymentId)
      const known = createLruCache<Pick<WrittenValue, 'unit' | 'band'>>(content.settlements.length)
      const describe = (node: string) =>
        known.once(node, () => ({ unit: unitOf(content, node), band: deviationThresholdOf(content, node) }))
      const feedsOfStep = (node: string) =>
        feedsOf(
          content.settlements.filter((point) => point.node === node),
          terms,
          deploymentId,
        )
      return [[n, { content, feeds: versionFeedsOf(deploymentId, content.settlements, terms), describe, feedsOfStep }] as const]
    }),
  )
}
