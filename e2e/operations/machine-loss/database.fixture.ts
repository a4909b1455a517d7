import { execFileSync } from 'node:child_process'
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import pg from 'pg'
import { expect } from 'vitest'
import { readFallbackDir } from '@/engine/host/supervisor/postgres/fallback-dir'
import { type Postgres, startPostgres } from '@/engine/host/supervisor/postgres/start-postgres'
import { startRelay } from './relay.fixture'

/** No server is started again after a crash, so nothing needs to reach the disk. */
const SETTINGS = { fsync: 'off', max_connections: '250', wal_keep_size: '512MB' }

async function query({ url }: Postgres, sql: string) {
  const client = new pg.Client(url)
  await client.connect()
  try {
    return (await client.query(sql)).rows
  } finally {
    await client.end()
  }
}

/** Starts the embedded Postgres twice in `folder`, as a primary and its synchronous standby. */
export async function startReplicatedDatabase(folder: string) {
  const primaryDir = path.join(folder, 'primary')
  const standbyDir = path.join(folder, 'standby')
  // The embedded Postgres has no pg_basebackup, so the standby starts as a copy of the stopped primary.
  await (await startPostgres({ dir: primaryDir, settings: SETTINGS })).stop()
  execFileSync('cp', ['-a', primaryDir, standbyDir])
  writeFileSync(path.join(standbyDir, 'data/standby.signal'), '')

  const primary = await startPostgres({ dir: primaryDir, settings: SETTINGS })
  const replication = await startRelay(primary.port)
  const { username, password } = new URL(primary.url)
  const source = `host=127.0.0.1 port=${replication.port} user=${username} password=${password}`
  const standby = await startPostgres({ dir: standbyDir, settings: { ...SETTINGS, primary_conninfo: source } })

  async function setSynchronousStandbys(names: string) {
    await query(primary, `alter system set synchronous_standby_names = '${names}'`)
    await query(primary, 'select pg_reload_conf()')
  }

  await setSynchronousStandbys('*')
  await expect.poll(() => query(primary, 'select sync_state from pg_stat_replication')).toEqual([{ sync_state: 'sync' }])

  return {
    primary,
    standby,
    replication,
    promoteStandby: () => query(standby, 'select pg_promote()'),
    /** Lets the primary commit alone. The commits that were waiting then succeed, even those whose client has given up. */
    dropStandby: () => setSynchronousStandbys(''),
    async close() {
      replication.close()
      await Promise.all([primary.kill(), standby.kill()])
      const fallbackDir = readFallbackDir(primaryDir)
      if (fallbackDir) rmSync(fallbackDir, { recursive: true, force: true })
    },
  }
}
