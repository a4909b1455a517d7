import * as z from 'zod'
import { matchesTime } from '@/app/_features/status/feed-write'
import { evmAddress, type FeedProof, feedProofSchema, hex32, hexBytes } from '@/app/_schemas'
import { type FeedWrite, storedFeedWrites, unwrittenFeedSchema } from '@/engine/core'
import { mergeAttestations, readPacked } from '@/engine/server'
import type { Database } from '../database'
import { DELIVERED_WRITES } from '../queries/delivered-writes'
import { findLastWriteRuns } from '../queries/last-writes'
import { findRuns } from '../queries/run-rows'
import type { ListedFeed } from './public-feeds'

/** The number of runs of each status that are searched first for the writes behind the feeds’ values. */
export const MAX_SEARCHED_RUNS = 100

const writeSchema = z.object({
  run: hex32,
  number: z.int(),
  version: z.int(),
  slot: z.int(),
  chain: z.string(),
  receiver: z.string(),
  payload: hexBytes,
  unwritten: z.array(unwrittenFeedSchema).nullable(),
  validUntil: z.string(),
})

/** A report that was delivered to a feed or a group, with the values that were stored, by feed. */
export type DeliveredReport = z.output<typeof writeSchema> & { values: ReadonlyMap<string, FeedWrite> }

/** Adds the stored values to a report. */
export const withValues = (report: z.output<typeof writeSchema>): DeliveredReport => ({
  ...report,
  values: new Map(storedFeedWrites(report).map((write) => [write.feed, write])),
})

/**
 * Returns the newest writes of a deployment to these feeds, and the last write of each feed that is quieter, newest first. Runs that were
 * pruned have no signatures, and are left out.
 */
export async function findRecentWrites(db: Database, deployment: `0x${string}`, feeds: readonly ListedFeed[]): Promise<DeliveredReport[]> {
  const statuses = ['settling', 'settled', 'partly_settled'] as const
  const runs = await Promise.all(statuses.map((status) => findRuns(db, { deployment, status, limit: MAX_SEARCHED_RUNS })))
  const recent = await loadWrites(db, runs.flat(), feeds)
  const quiet = feeds.flatMap((listed) => {
    const { chain, group, value } = listed.feed
    const { receiver: address } = listed
    return value && address && !findShownWrite(recent, listed) ? [{ chain, group, address, updatedAtMs: value.updatedAtMs }] : []
  })
  const searched = new Set(runs.flat())
  const older = (await findLastWriteRuns(db, deployment, quiet)).filter((run) => !searched.has(run))
  return [...recent, ...(await loadWrites(db, older, feeds))].sort((a, b) => b.number - a.number)
}

async function loadWrites(db: Database, runs: readonly string[], feeds: readonly ListedFeed[]): Promise<DeliveredReport[]> {
  if (runs.length === 0) return []
  const receivers = new Set(feeds.flatMap(({ feed, receiver }) => feed.group ?? receiver ?? []))
  const reports = writeSchema.array().parse(
    await db.$queryRaw`select r.id as run, r.number, r.version, s.slot, s.chain, lower(s.receiver) as receiver, s.payload, s.unwritten,
        s.report ->> 'validUntil' as "validUntil"
      from run r cross join lateral ${DELIVERED_WRITES} as s
      where r.id = any(${[...runs]}) and r.cleared_ms is null and lower(s.receiver) = any(${[...receivers]})
      order by r.number desc`,
  )
  return reports.map(withValues).filter(({ values }) => values.size > 0)
}

/** Returns the newest of `writes` that explains a feed’s value and its time. */
export const findShownWrite = (writes: readonly DeliveredReport[], { feed, receiver }: ListedFeed): DeliveredReport | undefined =>
  writes.find((write) => {
    const signed = write.chain === feed.chain && write.receiver === (feed.group ?? receiver) && write.values.get(receiver ?? '')
    return signed && String(signed.answer) === feed.value?.answer && matchesTime(signed, write, feed)
  })

const proofRowSchema = z.object({
  anchor: z.string(),
  report: z.unknown(),
  committee: z.object({ q: z.int(), members: z.array(z.object({ address: evmAddress })) }),
})

/**
 * Loads the report of a write with its committee and signatures. Returns null if the run has been pruned in the meantime, or if an outsider
 * delivered the report with signatures that the engine has never seen.
 */
export async function loadProof(db: Database, { run: runId, slot, number, payload }: DeliveredReport): Promise<FeedProof | null> {
  const [rows, attestations] = await Promise.all([
    db.$queryRaw`select s.anchor, s.report, r.prepared -> 'committee' as committee from run r cross join lateral ${DELIVERED_WRITES} as s
      where r.id = ${runId} and s.slot = ${slot} and r.prepared is not null`,
    db.attestation.findMany({ where: { runId, slot }, select: { worker: true, slot: true, signature: true } }),
  ])
  const [row] = proofRowSchema.array().parse(rows)
  if (!row) return null
  const { anchor, report, committee } = row
  const signatures = mergeAttestations(attestations, await readPacked(db, runId))
    .filter((one) => one.slot === slot)
    .map(({ signature }) => signature)
  if (signatures.length < committee.q) return null
  const members = committee.members.map(({ address }) => address)
  return feedProofSchema.parse({ runNumber: number, anchor, payload, report, members, signatures })
}
