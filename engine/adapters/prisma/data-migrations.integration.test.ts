import { randomUUID } from 'node:crypto'
import { cp, mkdtemp, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { connect } from './connect'
import { applyMigrations } from './schema/migrate'
import { testDatabaseServer } from './test-database'

const migrationsDir = path.resolve(import.meta.dirname, '../../../prisma/migrations')

test('an installation that was there before runs could be cleared keeps everything', async () => {
  const before = await mkdtemp(path.join(os.tmpdir(), 'phat-migrations-'))
  for (const name of await readdir(migrationsDir))
    if (name < '20261220182000') await cp(path.join(migrationsDir, name), path.join(before, name), { recursive: true })
  const server = new URL(testDatabaseServer())
  const name = `retention_${randomUUID().replaceAll('-', '')}`
  server.pathname = `/${name}`
  const url = server.toString()
  try {
    await applyMigrations(url, { migrationsDir: before })
    const client = await connect(url)
    await client.query(`insert into instance values ('phat-old', '0x', 1, 0)`)
    await applyMigrations(url, { migrationsDir })
    const { rows } = await client.query('select keep_days, keep_runs from instance')
    await client.end()
    expect(rows).toEqual([{ keep_days: null, keep_runs: null }])
  } finally {
    await rm(before, { recursive: true })
    const client = await connect(testDatabaseServer())
    await client.query(`drop database if exists ${name} with (force)`)
    await client.end()
  }
})
