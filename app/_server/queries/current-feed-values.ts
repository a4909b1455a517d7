import * as z from 'zod'
import { hex32 } from '@/app/_schemas'
import { type DeploymentTerms, deploymentTermsSchema, unwrittenFeedSchema } from '@/engine/core'
import { groupedFeedsOf } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'
import { DELIVERED_WRITES } from './delivered-writes'
import { SLOTS_PER_STEP, versionFeedsOf } from './feed-write'

const rowSchema = z.object({
  deployment_id: hex32,
  run_id: z.string(),
  due_ms: z.coerce.number(),
  /** Null if the run is of the newest version. */
  earlier_terms: deploymentTermsSchema.nullable(),
  slot: z.int(),
  receiver: z.string(),
  payload: z.string(),
  unwritten: z.array(unwrittenFeedSchema).nullable(),
})

/** The number of runs searched for a feed’s last write. Newer runs may have written only other feeds. */
const MAX_SEARCHED_RUNS = 200
/** The length of the calldata of a write to one feed, in hex with its prefix. That of a group’s report is longer. */
const SINGLE_WRITE_LENGTH = 138

/** A feed’s current value, with the run that wrote it and that run’s due time. */
export interface CurrentFeedValue {
  runId: string
  atMs: number
  amount: string
}

/**
 * Returns the value last written to each deployment’s first feed. `versions` maps each deployment to its newest version. A version that
 * changed the feed has no value until its first write.
 */
export async function findCurrentFeedValues(
  db: Database,
  versions: ReadonlyMap<string, { n: number; bundleId: string; act: { terms: DeploymentTerms } }>,
): Promise<Map<string, CurrentFeedValue>> {
  const current = await bundleFacts(
    db,
    [...versions.values()].map(({ bundleId }) => bundleId),
  )
  const feeds = [...versions].flatMap(([id, { n, bundleId, act }]) => {
    const [first] = (current.get(bundleId)?.settlements ?? []).filter(({ feed }) => feed).sort((a, b) => a.slot - b.slot)
    if (!first) return []
    const addresses = groupedFeedsOf([first], act.terms, hex32.parse(id)).map(({ address }) => address)
    return [{ id, n, from: first.slot * SLOTS_PER_STEP, addresses, pattern: addresses.map((address) => address.slice(2)).join('|') }]
  })
  // For each status in which a run may have written, find the newest run that wrote this particular feed. A group’s report has the feed’s
  // slot even if it does not contain the feed.
  const rows = rowSchema.array().parse(
    await db.$queryRaw`select r.deployment_id, r.id as run_id, r.due_ms, r.slot, r.receiver, r.payload, r.unwritten,
        case when v.n <> wanted.n then v.signed_act -> 'act' -> 'terms' end as earlier_terms
      from unnest(${feeds.map(({ id }) => id)}::text[], ${feeds.map(({ n }) => n)}::int[], ${feeds.map(({ from }) => from)}::int[],
        ${feeds.map(({ pattern }) => pattern)}::text[]) as wanted(id, n, first_slot, pattern)
      cross join unnest(array['settled', 'partly_settled', 'settling']) as ended(status)
      cross join lateral (
        select r.*, written.* from (
          select id, deployment_id, version, due_ms, created_ms from run
          where deployment_id = wanted.id and status = ended.status order by created_ms desc limit ${MAX_SEARCHED_RUNS}
        ) as r
        cross join lateral (
          select slot, receiver, payload, unwritten from ${DELIVERED_WRITES} as s
          where slot >= wanted.first_slot and slot < wanted.first_slot + ${SLOTS_PER_STEP}::int
            and (length(payload) = ${SINGLE_WRITE_LENGTH}::int and unwritten is null
              or (payload ~ wanted.pattern and coalesce(jsonb_path_query_array(unwritten, '$[*].feed')::text, '') !~ wanted.pattern))
          order by slot limit 1
        ) as written
        order by r.created_ms desc limit 1
      ) as r
      join deployment_version v on v.deployment_id = r.deployment_id and v.n = r.version
      order by r.created_ms desc`,
  )
  const earlier = await bundleFacts(
    db,
    rows.flatMap(({ earlier_terms }) => earlier_terms?.bundleId ?? []),
  )
  const groupedAddresses = new Map(feeds.map(({ id, addresses }) => [id, new Set<string>(addresses)]))
  const feedValues = new Map<string, CurrentFeedValue>()
  for (const { deployment_id: id, run_id: runId, due_ms: atMs, earlier_terms, ...report } of rows) {
    const version = versions.get(id)
    if (!version || feedValues.has(id)) continue
    const newest = current.get(version.bundleId)?.settlements ?? []
    const settlements = earlier_terms ? (earlier.get(earlier_terms.bundleId)?.settlements ?? []) : newest
    const { groupAt, written } = versionFeedsOf(id, settlements, earlier_terms ?? version.act.terms)
    const value = written(report).find(({ address }) => !groupAt(report.slot) || groupedAddresses.get(id)?.has(address))
    const isSame = newest.some(
      ({ node, feed }) => node === value?.node && feed?.decimals === value.decimals && feed.description === value.description,
    )
    if (value && isSame) feedValues.set(id, { runId, atMs, amount: value.amount })
  }
  return feedValues
}
