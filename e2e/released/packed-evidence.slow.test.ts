import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import type { Hex } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { connect } from '@/engine/adapters/prisma/connect'
import { applyMigrations } from '@/engine/adapters/prisma/schema/migrate'
import { createStore } from '@/engine/adapters/prisma/store'
import type { Evidence } from '@/engine/core'
import { settingsFromEnv } from '@/engine/host/start/settings'
import { startPostgres } from '@/engine/host/supervisor/postgres/start-postgres'
import { openEngine } from '@/engine/server'
import { readReleased, releases } from './releases.fixture'

const migrationsDir = path.resolve(import.meta.dirname, '../../prisma/migrations')

test.each(releases)(
  'packing the runs of release $commit leaves their evidence byte for byte as it was',
  async ({ folder }) => {
    const temporary = mkdtempSync(path.join(os.tmpdir(), 'phat-released-'))
    onTestFinished(() => rmSync(temporary, { recursive: true, force: true }))
    // Under root, Postgres runs as another user, who must be able to traverse this folder.
    chmodSync(temporary, 0o711)
    execFileSync('tar', ['-xpf', '-', '-C', temporary], {
      input: brotliDecompressSync(readFileSync(path.join(folder, 'installation.tar.br'))),
    })
    const home = path.join(temporary, 'phat')
    const { url, stop } = await startPostgres({ dir: path.join(home, 'postgres') })
    onTestFinished(stop)
    await applyMigrations(url, { migrationsDir })
    // Evidence needs no chain, and none is started.
    const engine = openEngine(settingsFromEnv({ NODE_ENV: 'test', DATABASE_URL: url, PHAT_DIR: home, CHAIN_RPC_URL: 'http://127.0.0.1:1' }))
    const [store, client] = [createStore(url, { connections: 1 }), await connect(url)]
    onTestFinished(async () => void (await Promise.all([engine.close(), store.close(), client.end()])))

    await client.query('update agreement set judged = true; update run set judged = true')
    while (!(await store.countUsage()));
    const { rows } = await client.query<{ id: Hex }>('select id from run where prepared is not null')
    const readAll = () => Promise.all(rows.map(async ({ id }) => JSON.stringify(await engine.getEvidence(id))))
    const before = await readAll()
    while (await store.packRuns(Date.now() + 3 * 86_400_000, 100, 0));

    const recorded = readReleased<Evidence>(folder, 'evidence.json')
    expect((await client.query('select from packed_run where run_id = $1', [recorded.run.id])).rowCount).toBe(1)
    expect(await readAll()).toEqual(before)
    expect((await engine.getEvidence(recorded.run.id)).contentHash).toBe(recorded.contentHash)
  },
  120_000,
)
