import type { Hex } from 'viem'
import * as z from 'zod'
import { type Sighting, sightingSchema } from '../../../../bricks/kit'
import type { ChainId, NewRun } from '../../../interfaces'
import { type WatchCursor, watchCursorSchema } from '../../../protocol/chain-watch/watch-cursor'
import { toStorableJson } from '../../../protocol/observe/storable'
import { MAX_QUEUE_LENGTH } from '../../../protocol/schedule/queue'
import type { Database } from '../client'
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
  /** The same occurrence already had a run that was agreed or cancelled, for example in another block before a reorg. */
  isRepeat: boolean
  /** The queue is full, so scanning should pause (backpressure). */
  isFull: boolean
}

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
const dequeuedSchema = z.tuple([z.object({ out: z.boolean() })])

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
            where o.deployment_id = d.id and o.name = s.name
              and (r.status = 'cancelled' or exists (select 1 from agreement where run_id = r.id))) as "isRepeat",
          exists (select 1 from sighting where deployment_id = d.id and input is not null offset ${MAX_QUEUE_LENGTH}) as "isFull"
        from chain_cursor c join deployment d on d.id = c.deployment_id
          cross join lateral (select * from sighting where deployment_id = d.id and input is not null order by position, key limit 1) as s
        where c.chain = ${chain} and d.status = 'running'`,
    ),
  async dequeueSighting({ sighting: _, ...seen }, run) {
    const rows = await db.$queryRaw`select run_sighted(${JSON.stringify(seen)}::jsonb, ${run && toStorableJson(run)}::jsonb) as out`
    return dequeuedSchema.parse(rows)[0].out
  },
  async deleteSighting({ deployment, key }) {
    await db.$executeRaw`delete from sighting where deployment_id = ${deployment} and key = ${key} and input is not null`
  },
  async pruneSightings(atMs) {
    await db.$executeRaw`delete from sighting where until_ms < ${atMs} and input is null`
  },
})
