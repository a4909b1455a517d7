import { createHash } from 'node:crypto'
import path from 'node:path'
import { expect, test } from 'vitest'
import { readMigrations } from '@/engine/adapters/prisma/schema/migrate'
import { readReleased, releases } from './releases.fixture'

test.each(releases)('the database migrations of release $commit are unchanged, even in their comments', async ({ folder }) => {
  const migrations = await readMigrations(path.resolve(import.meta.dirname, '../../prisma/migrations'))
  const checksums = migrations.map(({ name, sql }) => [name, createHash('sha256').update(sql).digest('hex')])
  expect(Object.fromEntries(checksums)).toMatchObject(readReleased<Record<string, string>>(folder, 'migrations.json'))
})
