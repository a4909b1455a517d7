import { rmSync } from 'node:fs'
import path from 'node:path'
import type { Hex } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { connect } from '@/engine/adapters/prisma/connect'
import { applyMigrations } from '@/engine/adapters/prisma/schema/migrate'
import { createStore } from '@/engine/adapters/prisma/store'
import type { Evidence } from '@/engine/core'
import { settingsFromEnv } from '@/engine/host/start/settings'
import { openEngine } from '@/engine/server'
import {
  loadStoredFormats,
  readBackupFormats,
  readDatabaseFormats,
  readFolderFormats,
  startUnpackedPostgres,
  unpackInstallation,
} from '../../scripts/release/formats/stored-formats'
import { contentOfEvidence, readReleased, recordingsWith } from './releases.fixture'

const migrationsDir = path.resolve(import.meta.dirname, '../../prisma/migrations')

test.each(recordingsWith('installation.backup').filter(({ folder }) => loadStoredFormats(folder).backup))(
  'the backup of $name holds the listed formats, and its packed runs unpack',
  async ({ folder }) => expect(await readBackupFormats(folder)).toEqual(loadStoredFormats(folder).backup),
)

test.each(recordingsWith('installation.tar.br'))(
  'the archive of $name holds the listed formats, and packing its runs leaves their evidence byte for byte as it was',
  async ({ folder }) => {
    const temporary = unpackInstallation(folder)
    onTestFinished(() => rmSync(temporary, { recursive: true, force: true }))
    const home = path.join(temporary, 'phat')
    const { url, stop } = await startUnpackedPostgres(home)
    onTestFinished(stop)
    const listed = loadStoredFormats(folder)
    if (listed.phat) expect(await readDatabaseFormats(url)).toEqual(listed.phat)
    if (listed.node) expect(await readFolderFormats(path.join(temporary, 'node'))).toEqual(listed.node)
    await applyMigrations(url, { migrationsDir })
    const client = await connect(url)
    // Evidence needs no chain, and none is started.
    const engine = openEngine(settingsFromEnv({ NODE_ENV: 'test', DATABASE_URL: url, PHAT_DIR: home, CHAIN_RPC_URL: 'http://127.0.0.1:1' }))
    const store = createStore(url, { connections: 1 })
    onTestFinished(async () => void (await Promise.all([engine.close(), store.close(), client.end()])))

    await client.query('update agreement set judged = true; update run set judged = true')
    while (!(await store.countUsage()));
    const { rows } = await client.query<{ id: Hex }>('select id from run where prepared is not null and ended_ms is not null')
    const readAll = () => Promise.all(rows.map(async ({ id }) => JSON.stringify(await engine.getEvidence(id))))
    const before = await readAll()
    const recorded = readReleased<Evidence>(folder, 'evidence.json')
    while (await store.packRuns(recorded.run.dueMs + 4 * 86_400_000, 100, 0));

    expect((await client.query('select from packed_run where run_id = $1', [recorded.run.id])).rowCount).toBe(1)
    expect(await readAll()).toEqual(before)
    expect(contentOfEvidence(await engine.getEvidence(recorded.run.id))).toEqual(contentOfEvidence(recorded))
  },
  120_000,
)
