import { existsSync, rmSync } from 'node:fs'
import { Fault } from '../../../bricks/kit'
import { connect } from '../../adapters/prisma/connect'
import { applyMigrations } from '../../adapters/prisma/schema/migrate'
import { errorMessage } from '../supervisor/errors'
import { type Postgres, startPostgres } from '../supervisor/postgres/start-postgres'
import { startReaper } from '../supervisor/reaper'
import { isKeyUnused, type NodeFolder } from './folder'

/** A journal is small and has one client, so its Postgres needs a fraction of an installation’s memory. Durability is unchanged. */
const SMALL_SERVER = {
  shared_buffers: '16MB',
  max_connections: '20',
  max_worker_processes: '2',
  max_parallel_workers: '0',
  max_wal_senders: '0',
  max_logical_replication_workers: '0',
  autovacuum_max_workers: '1',
  maintenance_work_mem: '16MB',
  io_method: 'sync',
  jit: 'off',
  max_wal_size: '128MB',
  min_wal_size: '32MB',
}

/** A node’s running Postgres. */
export type NodeDatabase = Pick<Postgres, 'url' | 'port' | 'exited' | 'stop'>

/**
 * Starts the folder’s Postgres and migrates it. The server is stopped even if this process is killed. Call it while holding the lock.
 * @throws {Fault} `node_journal_down`.
 */
export async function startNodeDatabase(folder: NodeFolder, migrationsDir: string, nowMs: () => number): Promise<NodeDatabase> {
  const reaper = startReaper()
  const onPid = (pid: number | undefined) => reaper.watch(pid === undefined ? [] : [[pid, 'INT']])
  let postgres: Postgres | undefined
  const stop = async () => {
    await postgres?.stop()
    reaper.close()
  }
  try {
    postgres = await startPostgres({ dir: folder.paths.postgres, settings: SMALL_SERVER, onPid })
    const { url, port, pid, exited } = postgres
    onPid(pid)
    await applyMigrations(url, { migrationsDir, isJournal: true })
    await ensureJournalStart(url, folder, nowMs())
    return { url, port, exited, stop }
  } catch (cause) {
    await stop()
    throw new Fault('node_journal_down', `The node’s database did not start. ${errorMessage(cause)}`, {
      remedy: `A node always uses its own Postgres, in ${folder.paths.postgres}. If that folder is damaged, delete it: the node then starts a new journal.`,
      cause,
    })
  }
}

/**
 * Reads when this key’s journal began, if the key may have signed before that, and otherwise 0. The time is stored in the journal’s
 * database, so that one cannot be lost without the other.
 */
export async function ensureJournalStart(url: string, folder: NodeFolder, nowMs: number): Promise<number> {
  const { paths, signer } = folder
  const isUnused = isKeyUnused(folder)
  const client = await connect(url)
  try {
    await client.query('create schema if not exists node')
    await client.query('create table if not exists node.journal (address text primary key, since_ms bigint not null)')
    await client.query('alter table node.journal add column if not exists position bigint not null default 0')
    await client.query('insert into node.journal values ($1, $2) on conflict do nothing', [signer.address, isUnused ? 0 : nowMs])
    const { rows } = await client.query<{ since_ms: string }>('select since_ms from node.journal where address = $1', [signer.address])
    if (existsSync(paths.unusedKey)) rmSync(paths.unusedKey)
    return Number(rows[0]?.since_ms ?? nowMs)
  } finally {
    await client.end()
  }
}
