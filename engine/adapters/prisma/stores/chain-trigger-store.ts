import type { Hex } from 'viem'
import * as z from 'zod'
import { type Sighting, sightingSchema } from '../../../../bricks/kit'
import type { ChainId, NewRun, RunRecord } from '../../../interfaces'
import { eventKeyOf, firstAttemptKey, prunedGapKey } from '../../../protocol/chain-watch/event-retry'
import { type WatchCursor, watchCursorSchema } from '../../../protocol/chain-watch/watch-cursor'
import { toStorableJson } from '../../../protocol/observe/storable'
import { PAYDAY_ITEM_PREFIX } from '../../../protocol/paydays/late-run'
import { MAX_QUEUE_LENGTH } from '../../../protocol/schedule/queue'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

/**
 * Identifies one uninterrupted period in which a deployment version watches a chain. It serves as a fencing token: the store discards scan
 * results that belong to another version, or to the time before a resume that skipped blocks.
 */
export interface WatchSession {
  deployment: Hex
  version: number
  sinceMs: number
}

/** An error that prevents a deployment’s chain trigger from scanning its chain. */
export interface ScanProblem {
  code: string
  message: string
  remedy: string
  sinceMs: number
}

/** Records how far a running deployment’s chain trigger has scanned its chain. */
export interface ChainCursor extends WatchSession {
  /** When the owner or the admin last changed the deployment. */
  changedMs: number
  /** The scan position: how far the chain has been scanned. Null before the first poll. */
  place: WatchCursor | null
  problem: ScanProblem | null
}

/** A sighting (an on-chain occurrence that a chain trigger detected) that is queued to start a run. */
export interface QueuedSighting {
  /** The trigger key (idempotency key) of the run that this sighting will start. */
  key: string
  /** Identifies the on-chain occurrence. It stays the same if a reorg moves the occurrence to another block. */
  name: string
  sighting: Sighting
  /** The sighting’s position within its block, used to order the queue. */
  position: readonly number[]
  /** When the proof that the run needs is published, in Unix ms. It orders the queue in place of the block’s number. */
  readyAtMs?: number | undefined
  queuedMs: number
  /** After this time, in Unix ms, the sighting is too old and its run is skipped. */
  untilMs: number
}

/** The result of one poll of a chain for one deployment. */
export interface CursorChange extends WatchSession {
  sighted: readonly QueuedSighting[]
  /** The cursor’s new state. Absent if the poll only rescanned earlier blocks, which does not move the cursor. */
  moved?: Pick<ChainCursor, 'place' | 'problem'>
  /** A run with the status `skipped`, stored to show in the run history that some blocks were not scanned. */
  gap?: NewRun | undefined
}

/** The sighting at the front of a deployment’s queue. */
export interface NextSighting extends WatchSession, Omit<QueuedSighting, 'position' | 'readyAtMs' | 'queuedMs'> {
  /** An earlier run of the deployment has not passed its turn on. */
  isBusy: boolean
  /** The same occurrence already had a run that was cancelled, or a run or retry that was agreed, for example in another block before a reorg. */
  isRepeat: boolean
  /** The queue is full, so scanning should pause (backpressure). */
  isFull: boolean
}

/** One run of a chain event. */
interface EventAttempt {
  number: number
  version: number
  /** Whether members have been asked to sign it, so that they may hold signatures which never arrived. */
  mayBeSigned: boolean
  /** Whether it has given the event’s one answer, or is about to. */
  isAnswer: boolean
}

/** Blocks that a trigger has left out because they were pruned. `run` has their open item. */
type PrunedGap = z.output<typeof gapSchema>

/** Stores the state of chain triggers: each deployment’s cursor in its chain, and its queue of sightings that wait for a run. */
export interface ChainTriggerStore {
  followedChains(): Promise<ChainId[]>
  chainCursors(chain: ChainId): Promise<ChainCursor[]>
  /** Queues new sightings and moves cursors in one transaction. Returns the deployments whose changes were applied. */
  enqueueSightings(changes: readonly CursorChange[]): Promise<Hex[]>
  nextSightings(chain: ChainId): Promise<NextSighting[]>
  /**
   * Dequeues a sighting and starts its `run`, if given, in one transaction. Returns false, and leaves the sighting queued, if the
   * deployment has changed.
   */
  dequeueSighting(next: NextSighting, run: NewRun | null): Promise<boolean>
  /** Deletes a queued sighting, so that a later scan can find it again. */
  deleteSighting(next: NextSighting): Promise<void>
  /** Prunes dequeued sightings whose `untilMs` is before `atMs`. Until then they are kept to detect duplicates. */
  pruneSightings(atMs: number): Promise<void>
  /** Withdraws the retry of events from before `beforeMs`, and of closed deployments. Parked runs end, and all items stay. */
  expireEventRetries(beforeMs: number, atMs: number): Promise<void>
  /** Returns all runs of this run’s event. With `inAnyBlock`, they include those from before and after a reorg that has moved it. */
  eventAttempts(run: Pick<RunRecord, 'deploymentId' | 'triggerKey' | 'input'>, inAnyBlock: boolean): Promise<EventAttempt[]>
  /** Whether workers have agreed on an event that follows the event of this run. */
  hasLaterEvent(run: Pick<RunRecord, 'deploymentId' | 'triggerKey' | 'input'>): Promise<boolean>
  /** Returns the pruned block ranges of a chain’s running deployments, whose items opened since `sinceMs` and are still open. */
  prunedGaps(chain: ChainId, sinceMs: number): Promise<PrunedGap[]>
  /** Records that a gap has been searched up to block `searched`, and closes its item if that is its last block. */
  narrowGap(gap: PrunedGap, searched: number, atMs: number): Promise<void>
  /** Deletes the proofs that no waiting event needs, and returns the hashes of the blocks that lack one, oldest first. */
  reconcileEventProofs(chain: ChainId): Promise<Hex[]>
  saveEventProof(chain: ChainId, block: Hex, proof: readonly Hex[]): Promise<void>
  eventProof(block: Hex): Promise<Hex[] | null>
}

const ms = z.bigint().transform(Number)
const watchSessionFields = { deployment: hex, version: z.int(), sinceMs: ms }
const problemSchema = z.object({ code: z.string(), message: z.string(), remedy: z.string(), sinceMs: z.int() })
const cursorsSchema = z.array(
  z.object({ ...watchSessionFields, changedMs: ms, place: watchCursorSchema.nullable(), problem: problemSchema.nullable() }),
)
const nextSchema = z.array(
  z.object({
    ...watchSessionFields,
    key: z.string(),
    name: z.string(),
    sighting: sightingSchema,
    untilMs: ms,
    isBusy: z.boolean(),
    isRepeat: z.boolean(),
    isFull: z.boolean(),
  }),
)
const chainsSchema = z.array(z.object({ chain: z.string() }))
const appliedSchema = z.array(z.object({ deployment: hex }))
const gapSchema = z.object({ run: hex, deployment: hex, version: z.int(), first: ms, last: ms })
const blocksSchema = z.array(z.object({ block: hex }))
const proofsSchema = z.array(z.object({ nodes: z.array(hex) }))
const attemptsSchema = z.array(z.object({ number: z.int(), version: z.int(), mayBeSigned: z.boolean(), isAnswer: z.boolean() }))
const booleanSchema = z.tuple([z.object({ out: z.boolean() })])

/**
 * SQL condition: sighting `s` has the name of sighting `o`, whose run is `r`, only because an upgrade has put another source first. The
 * fifth part of an event’s key identifies its source.
 */
const IS_OTHER_EVENT = Prisma.sql`(split_part(o.key, ':', 5) <> split_part(s.key, ':', 5) and r.input #> '{log,address}' is not null
  and (r.input #> '{log,address}', r.input #> '{log,topics}') is distinct from (s.input #> '{log,address}', s.input #> '{log,topics}'))`

/** SQL condition: workers have agreed on a retry of run `r`. Each retry is found through the item that it has closed. */
const HAS_AGREED_RETRY = Prisma.sql`exists (with recursive attempt(id) as (
    select r.id union all
    select item.retry_run_id from attempt join open_item item on item.run_id = attempt.id and item.slot = -1
    where item.retry_run_id is not null)
  select from attempt join agreement on agreement.run_id = attempt.id)`

/** Implements `ChainTriggerStore` in Postgres. A row of `sighting` is queued while its `input` is not null. */
export const createChainTriggerStore = (db: Database): ChainTriggerStore => ({
  async followedChains() {
    const rows =
      await db.$queryRaw`select distinct c.chain from chain_cursor c join deployment d on d.id = c.deployment_id where d.status = 'running'`
    return chainsSchema.parse(rows).map(({ chain }) => chain)
  },
  chainCursors: async (chain) =>
    cursorsSchema.parse(
      await db.$queryRaw`select d.id as deployment, d.version, c.since_ms as "sinceMs", d.updated_ms as "changedMs", c.place, c.problem
        from chain_cursor c join deployment d on d.id = c.deployment_id where c.chain = ${chain} and d.status = 'running'`,
    ),
  async enqueueSightings(changes) {
    const rows = await db.$queryRaw`select keep_sighted(${toStorableJson(changes)}::jsonb) as deployment`
    return appliedSchema.parse(rows).map(({ deployment }) => deployment)
  },
  nextSightings: async (chain) =>
    nextSchema.parse(
      await db.$queryRaw`select d.id as deployment, d.version, c.since_ms as "sinceMs", s.key, s.name, s.input as sighting, s.until_ms as "untilMs",
          first_turn(d.id) is not null as "isBusy",
          exists (select 1 from sighting o join run r on r.deployment_id = o.deployment_id and r.trigger_key = o.key
            where o.deployment_id = d.id and o.name = s.name and not ${IS_OTHER_EVENT}
              and (r.status = 'cancelled' or exists (select 1 from agreement where run_id = r.id)
                or (r.ended_ms is not null and ${HAS_AGREED_RETRY}))) as "isRepeat",
          exists (select 1 from sighting where deployment_id = d.id and input is not null offset ${MAX_QUEUE_LENGTH}) as "isFull"
        from chain_cursor c join deployment d on d.id = c.deployment_id
          cross join lateral (select * from sighting where deployment_id = d.id and input is not null order by position, key limit 1) as s
        where c.chain = ${chain} and d.status = 'running'`,
    ),
  async dequeueSighting({ sighting: _, ...seen }, run) {
    const rows = await db.$queryRaw`select run_sighted(${JSON.stringify(seen)}::jsonb, ${run && toStorableJson(run)}::jsonb) as out`
    return booleanSchema.parse(rows)[0].out
  },
  async deleteSighting({ deployment, key }) {
    await db.$executeRaw`delete from sighting where deployment_id = ${deployment} and key = ${key} and input is not null`
  },
  async pruneSightings(atMs) {
    await db.$executeRaw`delete from sighting where until_ms < ${atMs} and input is null`
    await db.$executeRaw`delete from event_proof where chain not in (
      select c.chain from chain_cursor c join deployment d on d.id = c.deployment_id where d.status <> 'closed')`
  },
  async expireEventRetries(beforeMs, atMs) {
    await db.$executeRaw`with expired as (
        update open_item o set can_retry = false, remedy = 'It can no longer be retried. Do its work another way, and dismiss the item.'
        where closed_ms is null and slot = -1 and can_retry and starts_with(key, ${PAYDAY_ITEM_PREFIX}) is not true
          and (least(opened_ms, (select (input #>> '{block,timeMs}')::bigint from run where id = o.run_id)) < ${beforeMs}
            or (select status from deployment where id = o.deployment_id) = 'closed') returning run_id)
      select end_parked_run(run_id, 'It was not retried.', ${atMs}::bigint) from expired`
  },
  async eventAttempts({ deploymentId, triggerKey, input }, inAnyBlock) {
    const { hash } = sightingSchema.parse(input).block
    const pattern = `${eventKeyOf(triggerKey).replace(hash, inAnyBlock ? '%' : hash)}%`
    // A run is reopened if someone else delivers its report, so its status counts as well as its item.
    const rows = await db.$queryRaw`select r.number, r.version,
        (a.run_id is not null or o.cause = 'already_handled') is true as "mayBeSigned",
        a.run_id is not null and (o.can_retry is not true or r.status not in ('failed', 'skipped', 'cancelled')) as "isAnswer"
      from run r left join agreement a on a.run_id = r.id left join open_item o on o.run_id = r.id and o.slot = -1
      where r.deployment_id = ${deploymentId} and r.trigger_key like ${pattern} order by r.number`
    return attemptsSchema.parse(rows)
  },
  async hasLaterEvent({ deploymentId, triggerKey, input }) {
    const { block } = sightingSchema.parse(input)
    // Within a block, events are in the order of their first runs. A run whose input retention has removed counts as later.
    const rows = await db.$queryRaw`select exists (select from run own
      join run other on other.deployment_id = own.deployment_id and other.created_ms >= least(own.created_ms, ${block.timeMs}::bigint)
      join run origin on origin.deployment_id = own.deployment_id and origin.trigger_key = regexp_replace(other.trigger_key, ':retry[0-9]+$', '')
      where own.deployment_id = ${deploymentId} and own.trigger_key = ${firstAttemptKey(triggerKey)}
        and not starts_with(other.trigger_key, 'retry/') and exists (select from agreement where run_id = other.id)
        and ((other.input #> '{block,number}', origin.number) > (to_jsonb(${block.number}::bigint), own.number)) is not false) as out`
    return booleanSchema.parse(rows)[0].out
  },
  prunedGaps: async (chain, sinceMs) =>
    z.array(gapSchema).parse(
      await db.$queryRaw`select o.run_id as run, d.id as deployment, r.version,
          split_part(o.key, '/', 2)::bigint as first, split_part(o.key, '/', 3)::bigint as last
        from chain_cursor c join deployment d on d.id = c.deployment_id join open_item o on o.deployment_id = d.id join run r on r.id = o.run_id
        where c.chain = ${chain} and d.status = 'running' and o.closed_ms is null and starts_with(o.key, 'pruned/') and o.opened_ms >= ${sinceMs}
        order by o.run_number`,
    ),
  async narrowGap({ run, last }, searched, atMs) {
    const data = searched < last ? { key: prunedGapKey(searched + 1, last) } : { closedMs: atMs, closedAs: 'superseded' }
    await db.openItem.updateMany({ where: { runId: run, closedMs: null }, data })
  },
  async reconcileEventProofs(chain) {
    const rows = await db.$queryRaw`with needed as (
          select distinct w.input #>> '{block,hash}' as block, w.input #> '{block,number}' as number from chain_cursor c cross join lateral (
            select input from sighting where deployment_id = c.deployment_id and input is not null
            union all select input from run where deployment_id = c.deployment_id and status in ('due', 'observing')
            union all select r.input from open_item o join run r on r.id = o.run_id
              where o.deployment_id = c.deployment_id and o.closed_ms is null and o.slot = -1 and o.can_retry) w
          where c.chain = ${chain} and w.input->>'kind' = 'substrate-event'),
        deleted as (delete from event_proof p where chain = ${chain} and not exists (select from needed where block = p.block))
      select block from needed n where not exists (select from event_proof where block = n.block) order by number`
    return blocksSchema.parse(rows).map(({ block }) => block)
  },
  async saveEventProof(chain, block, proof) {
    await db.$executeRaw`insert into event_proof (block, chain, nodes) values (${block}, ${chain}, ${proof}::text[]) on conflict do nothing`
  },
  eventProof: async (block) =>
    proofsSchema.parse(await db.$queryRaw`select nodes from event_proof where block = ${block}`)[0]?.nodes ?? null,
})
