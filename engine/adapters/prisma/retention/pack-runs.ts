import * as z from 'zod'
import { Prisma, type Transaction } from '../client'
import { withUsageBytesAdjusted } from '../stores/usage-store'
import { compress } from './compression'
import { isCounted, isKeptEvent, MIN_PRUNE_AGE_MS } from './prunable-runs'

/** The newest runs of each deployment stay in rows, because source and operator statistics query them in SQL. */
export const UNPACKED_RUNS = 100
/** A larger run stays in rows, which Postgres compresses one by one, because a reader of a packed run parses all of it. */
export const MAX_TEXT_BYTES = 2_000_000
/** Rules out most larger runs without reading their values. */
const MAX_STORED_BYTES = 1_000_000
/** Bounds the memory that uncompressed runs take. */
const RUNS_PER_READ = 20

/** SQL condition: no query searches for event `e` of an older run. They search for hashes that its settlements do not have. */
const isPackedEvent = Prisma.sql`(not ${isKeptEvent} or e.type = 'settlement.final' or e.type in ('settlement.signed', 'settlement.broadcast')
  and exists (select from settlement where run_id = e.run_id and tx_hash = e.data->>'hash'))`

/** The mined nonces `n` of the settlements `s`. */
const MINED_NONCES = Prisma.sql`settlement s join nonce n on (n.chain, n.address, n.nonce, n.status) = (s.chain, s.account, s.nonce, 'mined')`

const candidatesSchema = z.array(z.object({ id: z.string(), deployment: z.string(), number: z.int() }))
const textsSchema = z.array(z.object({ id: z.string(), details: z.string(), kept: z.string(), slots: z.array(z.int()) }))

/** Implements `RetentionStore.packRuns`. The caller holds the retention lock. */
export async function packRuns(tx: Transaction, nowMs: number, limit: number, newest = UNPACKED_RUNS): Promise<number> {
  // A deployment’s cursor waits at a run that is still active or not yet in the totals, but not for ever.
  const candidates = candidatesSchema.parse(
    await tx.$queryRaw`select next.id, u.deployment_id as deployment, next.number from usage u cross join lateral (
        select id, number, bool_or(is_awaited) over (order by number) as is_blocked from (
          select r.id, r.number, r.created_ms > ${nowMs - MIN_PRUNE_AGE_MS} and not ${isCounted} as is_awaited from run r
          where r.deployment_id = u.deployment_id and r.number > u.packed and r.number <= u.counted - ${newest}::int
          order by r.number limit ${limit}) as oldest) as next
      where u.counted - ${newest}::int > u.packed and not next.is_blocked limit ${limit}`,
  )
  if (candidates.length === 0) return 0
  const locked = await lockPackable(
    tx,
    candidates.map(({ id }) => id),
  )
  const packs: { id: string; details: string; kept: string; size: number; slots: number[] }[] = []
  const encode = async (text: string) => (await compress(text)).toString('base64')
  for (let from = 0; from < locked.length; from += RUNS_PER_READ)
    for (const { id, details, kept, slots } of await serialize(tx, locked.slice(from, from + RUNS_PER_READ)))
      packs.push({ id, slots, size: Buffer.byteLength(details), details: await encode(details), kept: await encode(kept) })
  const ids = packs.map(({ id }) => id)
  await withUsageBytesAdjusted(tx, ids, async () => {
    await tx.$executeRaw`insert into packed_run (run_id, details, kept, text_bytes, slots)
      select id, decode(details, 'base64'), decode(kept, 'base64'), size, slots
      from json_to_recordset(${JSON.stringify(packs)}::json) as pack(id text, details text, kept text, size int, slots int[])`
    await deletePackedRows(tx, ids)
  })
  await tx.$executeRaw`update usage set packed = reached.number from (
      select deployment, max(number) as number from json_to_recordset(${JSON.stringify(candidates)}::json) as run(deployment text, number int)
      group by 1) as reached where deployment_id = reached.deployment`
  return candidates.length
}

/** SQL condition: run `r` only failed for some of its feeds, and all of its reports were delivered. One failing feed makes every run end so. */
const hasOnlyBlockedFeeds = Prisma.sql`(r.status in ('failed', 'partly_settled')
  and exists (select from event where run_id = r.id and type = 'run.ended' and data->'blockedFeeds' is not null)
  and not exists (select from attestation a where run_id = r.id and slot >= 0
    and not exists (select from settlement where run_id = r.id and slot = a.slot and status = 'final' and delivered))
  and not exists (select from effect where run_id = r.id and status <> 'done'))`

/** Runs that may have undelivered reports stay in rows, because resending and the search for such runs query their details. */
async function lockPackable(tx: Transaction, candidates: readonly string[]): Promise<string[]> {
  const locked = z.array(z.object({ id: z.string() })).parse(
    await tx.$queryRaw`select r.id from run r join usage u on u.deployment_id = r.deployment_id
      where r.id = any(${candidates}) and (r.status in ('settled', 'skipped', 'refused') or ${hasOnlyBlockedFeeds})
        and r.prepared is not null and ${isCounted}
        and not exists (select from packed_run where run_id = r.id)
        and (select coalesce(sum(pg_column_size(body) + pg_column_size(exchanges) + pg_column_size(trace)), 0) from observation
          where run_id = r.id) <= ${MAX_STORED_BYTES} order by r.id collate "C" for update of r`,
  )
  return locked.map(({ id }) => id)
}

/** Postgres writes the JSON and this process never parses it, so every value is later read exactly as it would be from its row. */
async function serialize(tx: Transaction, ids: readonly string[]) {
  return textsSchema.parse(
    await tx.$queryRaw`select * from (select r.id,
        json_build_object(
          'observations', array(select o from observation o where run_id = r.id order by worker),
          'attestations', array(select a from attestation a where run_id = r.id),
          'agreement', (select agreement from agreement where run_id = r.id),
          'events', array(select e from event e where run_id = r.id and not ${isKeptEvent}))::text as details,
        json_build_object(
          'events', array(select e from event e where run_id = r.id and ${isKeptEvent} and ${isPackedEvent}),
          'calls', array(select json_build_object('chain', n.chain, 'address', n.address, 'nonce', n.nonce, 'data', n.data)
            from ${MINED_NONCES} where s.run_id = r.id),
          'transactions', array(select t from ${MINED_NONCES} join tx t on (t.chain, t.address, t.nonce) = (n.chain, n.address, n.nonce)
            where s.run_id = r.id))::text as kept,
        array(select distinct slot from attestation where run_id = r.id) as slots
      from unnest(${ids}::text[]) as r(id) offset 0) as texts where octet_length(details) <= ${MAX_TEXT_BYTES}`,
  )
}

/** Workers’ own copies of their observations go too: they only serve retries of an active run, and the hash that binds a worker stays. */
const deletePackedRows = (tx: Transaction, ids: readonly string[]) => tx.$executeRaw`
  with observations as (delete from observation where run_id = any(${ids})),
    attestations as (delete from attestation where run_id = any(${ids})),
    events as (delete from event e where run_id = any(${ids}) and ${isPackedEvent}),
    agreements as (update agreement set agreement = agreement - '{set,judgements,left,absent,outcome}'::text[] where run_id = any(${ids})),
    mined as materialized (select n.chain, n.address, n.nonce from ${MINED_NONCES} where s.run_id = any(${ids})),
    calls as (update nonce n set data = '0x' from mined m where (n.chain, n.address, n.nonce) = (m.chain, m.address, m.nonce)),
    transactions as (delete from tx t using mined m where (t.chain, t.address, t.nonce) = (m.chain, m.address, m.nonce))
  update workers.observation set said = null where run = any(${ids}) and said is not null`
