import type { Hex } from 'viem'
import type { RunRecord } from '../../../interfaces'
import { SHORTFALL_PREFIX } from '../../../protocol/settle/safe-batch/shortfall'
import type { Database } from '../client'

/** The items of rows have slots from this one to 799,999, which no report has. `set_open_items` leaves them alone. */
const FIRST_ROW_SLOT = 600_000

/** The cause of a row whose chain could not be read. It is reported only for a row that has had no report. */
const UNREAD = 'unread'

type RowRun = Pick<RunRecord, 'id' | 'deploymentId' | 'number'>

/** Keeps what the runs of a pay list must know of each other: the spellings of its ids, and the rows that are open. */
export interface PayListStore {
  /** Returns the first spelling of each of these folded ids that has one. */
  knownIds(deployment: Hex, job: string, folded: readonly string[]): Promise<Map<string, string>>
  /** Stores each spelling unless its id has one, and returns those that count. */
  addKnownIds(deployment: Hex, job: string, ids: readonly { folded: string; id: string }[]): Promise<Map<string, string>>
  /**
   * Opens an item on `run` for each key that has none, updates the others, and closes the items with the keys `closed`. `cause` is the kind of
   * reason, or null if the chain could not be read. The items with the keys `paying` stay open, but are not reported until they are held again.
   */
  saveRowItems(
    run: RowRun,
    items: readonly { key: string; cause: string | null; reason: string; remedy: string }[],
    closed: readonly string[],
    atMs: number,
    paying: readonly string[],
  ): Promise<void>
  /** Gives this remedy to the open items among `keys` that ask for a Safe’s funds, unless a later run has opened them or one is paying them. */
  replaceShortfalls(run: RowRun, keys: readonly string[], remedy: string): Promise<void>
  /** Whether `claimRowReports` would return an item now. */
  hasRowReports(run: RowRun, prefix: string): Promise<boolean>
  /**
   * Gives a run the open items under `prefix` whose cause no run has reported, and returns all that it has been given, oldest first. An item
   * is left to the run that opened it until that run ends.
   */
  claimRowReports(run: RowRun, prefix: string): Promise<{ reason: string; remedy: string }[]>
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
  const rowReports = ({ id, deploymentId }: RowRun, prefix: string, client: Pick<Database, '$queryRaw'> = db) =>
    client.$queryRaw<{ key: string; reason: string; remedy: string }[]>`select key, reason, remedy from open_item o
      where deployment_id = ${deploymentId} and closed_ms is null and starts_with(key, ${prefix}) and row_cause is not null
        and (reported_by is null or reported_by ->> row_cause = ${id} or reported_by ->> row_cause is null and row_cause <> ${UNREAD})
        and (run_id = ${id} or (select ended_ms is not null from run where run.id = o.run_id))
      order by run_number, slot`
  return {
    knownIds,
    hasRowReports: async (run, prefix) => (await rowReports(run, prefix)).length > 0,
    claimRowReports: (run, prefix) =>
      db.$transaction(async (tx) => {
        await tx.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`row-items/${run.deploymentId}`}, 0))`
        const rows = await rowReports(run, prefix, tx)
        if (rows.length > 0)
          await tx.$executeRaw`update open_item set reported_by = coalesce(reported_by, '{}') || jsonb_build_object(row_cause, ${run.id}::text)
            where deployment_id = ${run.deploymentId} and closed_ms is null and key = any(${rows.map(({ key }) => key)}::text[])`
        return rows
      }),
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
    async saveRowItems({ id, deploymentId, number }, items, closed, atMs, paying) {
      const json = JSON.stringify(
        items.map(({ key, cause, reason, remedy }, at) => ({
          at,
          key,
          cause: cause ?? UNREAD,
          reason: storable(reason),
          remedy: storable(remedy),
        })),
      )
      await db.$transaction([
        db.$executeRaw`select pg_advisory_xact_lock(hashtextextended(${`row-items/${deploymentId}`}, 0))`,
        db.$executeRaw`update open_item set closed_ms = ${atMs}, closed_as = 'superseded'
          where deployment_id = ${deploymentId} and closed_ms is null and key = any(${closed}::text[])`,
        db.$executeRaw`update open_item set row_cause = null
          where deployment_id = ${deploymentId} and closed_ms is null and key = any(${paying}::text[])`,
        db.$executeRaw`with held as (
            select distinct on (key) * from json_to_recordset(${json}::json) as held(at int, key text, cause text, reason text, remedy text)
            order by key, at),
          updated as (
            update open_item o set row_cause = held.cause, reason = held.reason, remedy = held.remedy from held
            where o.deployment_id = ${deploymentId} and o.closed_ms is null and o.key = held.key
              and (o.row_cause, o.reason, o.remedy) is distinct from (held.cause, held.reason, held.remedy))
          insert into open_item (run_id, slot, deployment_id, run_number, kind, key, row_cause, reason, remedy, opened_ms)
          select ${id}, (select greatest(max(slot) + 1, ${FIRST_ROW_SLOT}::int) from open_item where run_id = ${id} and slot < 800000) + at,
            ${deploymentId}, ${number}::int, 'call', key, cause, reason, remedy, ${atMs}::bigint
          from held where not exists (select from open_item o where o.deployment_id = ${deploymentId} and o.closed_ms is null and o.key = held.key)`,
      ])
    },
    async replaceShortfalls({ deploymentId, number }, keys, remedy) {
      await db.$executeRaw`update open_item set remedy = ${remedy}
        where deployment_id = ${deploymentId} and closed_ms is null and key = any(${keys}::text[])
          and run_number < ${number}::int and row_cause is not null and starts_with(remedy, ${SHORTFALL_PREFIX})`
    },
  }
}
