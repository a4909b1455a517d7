import { randomUUID } from 'node:crypto'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { onTestFinished } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { createTestDatabase, shiftDatabaseClock, testDatabaseServer } from '../../adapters/prisma/test-database'
import { openVault } from '../../adapters/vault'
import { backUp } from './back-up'
import { restore } from './restore'

export const migrationsDir = path.resolve(import.meta.dirname, '../../../prisma/migrations')
export const seal = { passphrase: 'correct horse battery', workFactor: 4 }

type Variables = Record<string, string>

export const backUpTo = (file: string, env: Variables, replace = false, incomplete = false) =>
  backUp({ file, replace, incomplete, env: { NODE_ENV: 'test', ...env }, seal: async () => seal }, migrationsDir)

export const restoreFrom = (file: string, env: Variables, passphrase = seal.passphrase) =>
  restore({ file, env: { NODE_ENV: 'test', ...env }, migrationsDir, passphrase: async () => passphrase })

/** Paths in a folder that goes with the test. */
export function scratch(): (name: string) => string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-backup-'))
  // As root, the database runs as another user, who passes through here.
  chmodSync(folder, 0o711)
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return (name) => path.join(folder, name)
}

export async function ask(url: string, sql: string) {
  const client = await connect(url)
  return (await client.query(sql).finally(() => client.end())).rows
}

/** An empty database and a role of the same name without any special right; both go with the test. */
export async function plainDatabase({ isOwned = true } = {}) {
  const name = `plain_${randomUUID().slice(0, 8)}`
  const server = testDatabaseServer()
  await ask(server, `create role ${name} login password 'hush-hush'`)
  await ask(server, `create database ${name} ${isOwned ? `owner ${name}` : ''}`)
  onTestFinished(async () => {
    await ask(server, `drop database if exists ${name} with (force)`)
    await ask(server, `drop role ${name}`)
  })
  const adminUrl = Object.assign(new URL(server), { pathname: `/${name}` }).href
  await shiftDatabaseClock(adminUrl)
  return { name, adminUrl, url: Object.assign(new URL(adminUrl), { username: name, password: 'hush-hush' }).href }
}

/** All that a database holds and enforces, found in another way than a backup finds it. */
export const fingerprint = (url: string) =>
  ask(
    url,
    `select schemaname || '.' || tablename as name, query_to_xml(format('select count(*), md5(string_agg(md5(t::text), '''' order by md5(t::text))) from %I.%I t',
        schemaname, tablename), true, true, '')::text as held
      from pg_tables where schemaname not in ('pg_catalog', 'information_schema') and tablename <> '_prisma_migrations'
    union all select sequencename, last_value::text from pg_sequences
    union all select conname, pg_get_constraintdef(oid) from pg_constraint where contype = 'f'
    union all select tgname, tgenabled::text from pg_trigger where not tgisinternal
    union all select migration_name, checksum from _prisma_migrations order by 1`,
  )

/** Keys and a database that belong together. */
export async function original() {
  const at = scratch()
  const { url, drop } = await createTestDatabase()
  onTestFinished(drop)
  const { instance } = openVault(at('old'))
  await ask(url, `insert into instance (id, roster_seed, roster_size, created_ms) values ('${instance}', '0x', 31, 9007199254740993)`)
  return { at, url, file: at('file'), env: { PHAT_DIR: at('old'), DATABASE_URL: url } }
}
