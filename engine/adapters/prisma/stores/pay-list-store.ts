import type { Hex } from 'viem'
import type { RunRecord } from '../../../interfaces'
import type { Database } from '../client'

/** The items of rows have slots from this one to 799,999, which no report has. `set_open_items` leaves them alone. */
const FIRST_ROW_SLOT = 600_000

/** Keeps what the runs of a pay list must know of each other: the spellings of its ids, and the rows that are open. */
export interface PayListStore {
  /** Returns the first spelling of each of these folded ids that has one. */
  knownIds(deployment: Hex, job: string, folded: readonly string[]): Promise<Map<string, string>>
  /** Stores each spelling unless its id has one, and returns those that count. */
  addKnownIds(deployment: Hex, job: string, ids: readonly { folded: string; id: string }[]): Promise<Map<string, string>>
  /** Opens an item on `run` for each key that has none, updates the texts of the others, and closes the items with the keys `closed`. */
  saveRowItems(
    run: Pick<RunRecord, 'id' | 'deploymentId' | 'number'>,
    items: readonly { key: string; reason: string; remedy: string }[],
    closed: readonly string[],
    atMs: number,
  ): Promise<void>
}

/** A text that was cut may end in half a surrogate pair, and Postgres stores neither that nor a NUL. */
const storable = (text: string): string => text.toWellFormed().replaceAll('\0', '')

/** Implements `PayListStore` in Postgres. */
export function createPayListStore(db: Database): PayListStore {
  const knownIds: PayListStore['knownIds'] = async (deployment, job, folded) => {
    const rows = await db.$queryRaw<{ folded: string; id: string }[]>`select folded, id from known_id
      where deployment_id = ${deployment} and job = ${job} and folded = any(${folded}::text[])`
    return new Map(rows.map((row) => [row.folded, row.id]))
  }
  return {
    knownIds,
    async addKnownIds(deployment, job, ids) {
      // Concurrent runs insert in the same order, to avoid deadlocks.
      await db.$executeRaw`insert into known_id (deployment_id, job, folded, id)
        select ${deployment}, ${job}, folded, id from json_to_recordset(${JSON.stringify(ids)}::json) as listed(folded text, id text)
        order by folded on conflict do nothing`
      return knownIds(
        deployment,
        job,
        ids.map(({ folded }) => folded),
      )
    },
    async saveRowItems({ id, deploymentId, number }, items, closed, atMs) {
      const json = JSON.stringify(
        items.map(({ key, reason, remedy }, at) => ({ at, key, reason: storable(reason), remedy: storable(remedy) })),
      )
      await db.$transaction([
        db.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`row-items/${deploymentId}`}, 0))`,
        db.$executeRaw`update open_item set closed_ms = ${atMs}, closed_as = 'superseded'
          where deployment_id = ${deploymentId} and closed_ms is null and key = any(${closed}::text[])`,
        db.$executeRaw`with held as (
            select distinct on (key) * from json_to_recordset(${json}::json) as held(at int, key text, reason text, remedy text) order by key, at),
          updated as (
            update open_item o set reason = held.reason, remedy = held.remedy from held
            where o.deployment_id = ${deploymentId} and o.closed_ms is null and o.key = held.key
              and (o.reason, o.remedy) <> (held.reason, held.remedy))
          insert into open_item (run_id, slot, deployment_id, run_number, kind, key, reason, remedy, opened_ms)
          select ${id}, (select greatest(max(slot) + 1, ${FIRST_ROW_SLOT}::int) from open_item where run_id = ${id} and slot < 800000) + at,
            ${deploymentId}, ${number}::int, 'call', key, reason, remedy, ${atMs}::bigint
          from held where not exists (select from open_item o where o.deployment_id = ${deploymentId} and o.closed_ms is null and o.key = held.key)`,
      ])
    },
  }
}
