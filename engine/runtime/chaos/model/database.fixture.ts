import pg from 'pg'
import type { Hex } from 'viem'
import { connect } from '../../../adapters/prisma/connect'
import { readFacts } from '../../../adapters/prisma/queries/snapshot-facts'
import { withQuery } from '../../../adapters/prisma/safeguards/query'
import { restartObserving } from '../../../adapters/prisma/safeguards/restart-observing'
import { markRestored } from '../../../adapters/prisma/safeguards/restore-review'
import type { RestoreGap } from '../../../interfaces'

/** An item in the list that a deployment’s owner sees. `receiver` is null if it stands for the whole trigger. */
export interface ListedItem {
  run: Hex
  slot: number
  receiver: Hex | null
  canRetry: boolean
  key: string | null
  cause: string | null
  reason: string
}

/** The statements that fill an empty database, and the facts that a restore needs. */
export interface DatabaseBackup {
  statements: string[]
  terms: RestoreGap['terms']
}

/** Opens the model’s own connection to an installation’s database. The journal rows of `nodes` are in no backup, as if they were elsewhere. */
export async function openModelDatabase(url: string, nodes: readonly Hex[]) {
  const client = new pg.Pool({ connectionString: url, max: 1, idleTimeoutMillis: 0 })
  const { rows } = await client.query<{ name: string; columns: string; signer: string | null }>(
    `select format('%I.%I', schemaname, tablename) as name,
       string_agg(quote_ident(column_name), ',') filter (where is_generated = 'NEVER') as columns,
       min(column_name) filter (where schemaname = 'workers' and column_name in ('worker', 'holder')) as signer
     from pg_tables join information_schema.columns on (table_schema, table_name) = (schemaname, tablename)
     where schemaname in ('public', 'workers') group by 1`,
  )
  const tables = rows.map((table) => ({ ...table, filter: table.signer ? `where ${table.signer} <> all('{${nodes.join(',')}}')` : '' }))

  return {
    async backUp(): Promise<DatabaseBackup> {
      const inserts = tables.map(
        ({ name, columns, filter }) =>
          `select format('insert into ${name} (${columns}) overriding system value select ${columns} from unnest(%L::${name}[])',
             array_agg(copied)) as sql from ${name} copied ${filter}`,
      )
      const sequences = `select format('select setval(%L, %s)', format('%I.%I', schemaname, sequencename), last_value)
        from pg_sequences where last_value is not null`
      const { rows } = await client.query<{ sql: string }>([...inserts, sequences].join(' union all '))
      const reader = await connect(url)
      const { terms } = await readFacts(reader, tables).finally(() => reader.end())
      return { statements: rows.map(({ sql }) => sql), terms }
    },
    /** Does to the database what `phat restore` and its confirmation do. */
    async restore({ statements }: DatabaseBackup, { fromMs, toMs }: RestoreGap) {
      const deletes = tables.map(({ name, filter }) => `delete from ${name} ${filter}`)
      await client.query(['set local session_replication_role = replica', ...deletes, ...statements].join(';'))
      await withQuery(url, async (query) => {
        await markRestored(query, { backupMs: fromMs, restoredMs: toMs, state: 'confirmed' })
        await restartObserving(query)
      })
    },
    /** Stands in for the simulated network, which must judge a run before retention may remove it. */
    markJudged: () => client.query(`update agreement set judged = true; update run set judged = true where status = 'refused'`),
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
      const text = `select run_id as run, slot, receiver, can_retry as "canRetry", key, cause, reason from current_open_item
        where deployment_id = $1 order by run_number, slot`
      return (await client.query<ListedItem>(text, [deployment])).rows
    },
    close: () => client.end(),
  }
}
