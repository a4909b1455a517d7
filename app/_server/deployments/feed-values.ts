import type { Hex } from 'viem'
import * as z from 'zod'
import type { RouteCall, RouteResult, routes } from '@/app/_schemas'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import { readBundle, signedActSchema, unwrittenFeedSchema } from '@/engine/core'
import { createLruCache, feedAttributeKey } from '@/engine/server'
import { bundleTexts } from '../bundles/bundles'
import { type Database, database } from '../database'
import { deploymentUnknown, withTerms } from '../queries/deployment-rows'
import { versionFeedsOf } from '../queries/feed-write'
import { withAmounts } from '../queries/run-amounts'
import { findRuns, summaryColumns, toRunSummary } from '../queries/run-rows'
import { deviationThresholdOf, toFeedSeries, unitOf, type WrittenValue } from './feed-lines'

const rowSchema = z.object({
  run_id: z.string(),
  version: z.int(),
  due_ms: z.coerce.number(),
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
  if (!(await db.deployment.findUnique({ where: { id }, select: { id: true } }))) throw deploymentUnknown(id)
  const [settled, partly] = await Promise.all([
    findRuns(db, { deployment: id, status: 'settled', limit }),
    findRuns(db, { deployment: id, status: 'partly_settled', limit }),
  ])
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select s.run_id, r.version, r.due_ms, s.slot, s.chain, s.receiver, s.payload, s.unwritten
      from settlement s join run r on r.id = s.run_id
      where s.run_id = any(${[...settled, ...partly]}) and s.delivered and not s.superseded order by r.created_ms desc`,
  )
  const versions = await loadVersions(db, id, [...new Set(rows.map(({ version }) => version))])
  const skipped = await findRuns(db, { deployment: id, status: 'skipped', limit })
  return {
    skipped: await amountsOf(db, skipped),
    feeds: toFeedSeries(
      rows.flatMap(({ run_id: runId, version, due_ms: atMs, chain, ...report }): WrittenValue[] => {
        const loaded = versions.get(version)
        if (!loaded) return []
        const writes = loaded.feeds.written(report).filter((write) => node === undefined || write.node === node)
        return writes.map((write) => {
          const address = familyOf(chain) === 'substrate' ? feedAttributeKey(write.node, write) : write.address
          return { ...write, ...loaded.describe(write.node), chain, address, version, runId, atMs }
        })
      }),
    ),
  }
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
      const { content } = readBundle(text, bundleCid)
      const { terms } = withTerms(signedActSchema.parse(signedAct).act, deploymentId)
      const known = createLruCache<Pick<WrittenValue, 'unit' | 'band'>>(content.settlements.length)
      const describe = (node: string) =>
        known.once(node, () => ({ unit: unitOf(content, node), band: deviationThresholdOf(content, node) }))
      return [[n, { feeds: versionFeedsOf(deploymentId, content.settlements, terms), describe }] as const]
    }),
  )
}
