import pg from 'pg'
import type { Hex } from 'viem'
import { withQuery } from '../../../adapters/prisma/safeguards/query'
import { restartObserving } from '../../../adapters/prisma/safeguards/restart-observing'

/** An item in the list that a deployment’s owner sees. `receiver` is null if it stands for the whole trigger. */
export interface ListedItem {
  run: Hex
  slot: number
  receiver: Hex | null
  canRetry: boolean
  reason: string
}

/** Opens the model’s own connection to an installation’s database. The journal rows of `nodes` are in no backup, as if they were elsewhere. */
export async function openModelDatabase(url: string, nodes: readonly Hex[]) {
  // The backup is in temporary tables, so the one connection must stay open.
  const client = new pg.Pool({ connectionString: url, max: 1, idleTimeoutMillis: 0 })
  const { rows: tables } = await client.query<{ name: string; signer: string | null }>(
    `select format('%I.%I', schemaname, tablename) as name,
       (select column_name from information_schema.columns
        where table_schema = 'workers' and schemaname = 'workers' and table_name = tablename and column_name in ('worker', 'holder')) as signer
     from pg_tables where schemaname in ('public', 'workers')`,
  )
  const backedUp = tables.map(({ name, signer }, at) => ({
    name,
    copy: `backup_${at}`,
    rows: signer ? `${name} where ${signer} <> all('{${nodes.join(',')}}')` : name,
  }))
  const inTransaction = (statements: string[]) => client.query(['set local session_replication_role = replica', ...statements].join(';'))

  return {
    /** Copies every table, and replaces the previous copy. */
    backUp: () =>
      inTransaction(backedUp.map(({ copy, rows }) => `drop table if exists ${copy}; create temp table ${copy} as select * from ${rows}`)),
    async restore() {
      await inTransaction(
        backedUp.map(({ name, copy, rows }) => `delete from ${rows}; insert into ${name} overriding system value table ${copy}`),
      )
      await withQuery(url, restartObserving)
    },
    /** Returns the runs that an engine would claim now. */
    async dueRuns(nowMs: number): Promise<Hex[]> {
      const text = `select id from run where wake_ms <= $1 and status <> 'skipped' order by created_ms, number`
      return (await client.query<{ id: Hex }>(text, [nowMs])).rows.map(({ id }) => id)
    },
    /** Describes the runs for which the engine still has something to do. */
    async unfinishedRuns(): Promise<string[]> {
      const { rows } = await client.query<{ text: string }>(
        `select format('Run %s of %s is %s: %s', number, deployment_id, status, reason) as text from run
         where status <> 'skipped' and (ended_ms is null or wake_ms is not null)`,
      )
      return rows.map(({ text }) => text)
    },
    async openItems(deployment: Hex): Promise<ListedItem[]> {
      const text = `select run_id as run, slot, receiver, can_retry as "canRetry", reason from open_item
        where deployment_id = $1 and closed_ms is null order by run_number, slot`
      return (await client.query<ListedItem>(text, [deployment])).rows
    },
    close: () => client.end(),
  }
}
