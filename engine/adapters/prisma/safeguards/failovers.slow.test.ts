import { execFileSync } from 'node:child_process'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { startPostgres } from '../../../host/supervisor/postgres/start-postgres'
import { createHeartbeat } from '../../../runtime/health/sample-uptime'
import { systemClock } from '../../clock/system-clock'
import { applyMigrations } from '../schema/migrate'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'
import { withQuery } from './query'
import { markRestored } from './restore-review'

const [OWNER, STRANGER] = ['0x01', '0x02'] as const
const HOUR_MS = 3_600_000
const migrationsDir = path.resolve(import.meta.dirname, '../../../../prisma/migrations')
const root = mkdtempSync(path.join(os.tmpdir(), 'phat-failovers-'))
// Under root, Postgres runs as another user, who must be able to traverse this folder.
chmodSync(root, 0o711)
afterAll(() => rmSync(root, { recursive: true }))

const ask = (url: string, sql: string) => withQuery(url, (query) => query(sql))
const startServer = (name: string) => startPostgres({ dir: path.join(root, name), settings: { fsync: 'off' } })
const addInstance = `insert into instance (id, roster_seed, roster_size, created_ms) values ('test', '0x', 1, 0)`
const addAct = (nonce: number) =>
  `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ('${OWNER}', ${nonce}, 'run', '{}', '', '', 0)`

function openStore(url: string) {
  const store = createStore(url, { connections: 2 })
  onTestFinished(store.close)
  const logged: string[] = []
  return { ...store, logged, beat: createHeartbeat({ store, clock: systemClock, log: (line) => logged.push(line) }) }
}

beforeAll(async () => {
  const primary = await startServer('primary')
  await applyMigrations(primary.url, { migrationsDir })
  await ask(primary.url, `${addInstance}; insert into owner (key, balance_pha, created_ms) values ('${OWNER}', 0, 0); ${addAct(4)}`)
  const store = createStore(primary.url, { connections: 1 })
  await store.recordHeartbeat(() => false).finally(store.close)
  await ask(primary.url, `update engine_heartbeat set seen_ms = seen_ms - ${HOUR_MS}`)
  await primary.stop()
})

/** Starts a standby from a copy of a stopped server. The primary’s last heartbeat is an hour old. */
async function startStandby(name: string, of = 'primary') {
  execFileSync('cp', ['-a', of, name], { cwd: root })
  writeFileSync(path.join(root, name, 'data/standby.signal'), '')
  const server = await startServer(name)
  onTestFinished(() => server.stop().then(() => rmSync(path.join(root, name), { recursive: true })))
  return { ...server, promote: () => ask(server.url, 'select pg_promote()') }
}

test('a promotion is recorded once by several engines, from the last heartbeat on, and skips nonces without a restore', async () => {
  const standby = await startStandby('standby')
  const [first, second] = [openStore(standby.url), openStore(standby.url)]
  expect(await ask(standby.url, 'select current_timeline()'), 'in recovery').toEqual([{ current_timeline: null }])
  await expect(first.beat()).rejects.toThrow('read-only')
  const [{ seenMs }] = await ask(standby.url, 'select seen_ms::float8 as "seenMs" from engine_heartbeat')

  await standby.promote()
  await Promise.all([first.beat(), second.beat(), first.beat(), second.beat()])
  await first.beat()
  const failovers = await first.failovers()
  expect(failovers).toEqual([{ intactUntilMs: seenMs, noticedMs: expect.any(Number) }])
  expect(failovers[0].noticedMs).toBeGreaterThanOrEqual(seenMs + HOUR_MS)
  expect(await first.lastRestore()).toBeNull()
  expect([...first.logged, ...second.logged]).toEqual([expect.stringContaining('The database failed over between')])

  await first.dismissFailovers(failovers[0].noticedMs)
  await second.beat()
  expect(await first.failovers()).toEqual([])
  const [owner, stranger] = [await first.owner(OWNER), await first.owner(STRANGER)]
  expect(stranger.nextNonce, 'an owner whose every act is lost').toBeGreaterThan(1_000)
  expect([owner.nextNonce, owner.isKnown, stranger.isKnown]).toEqual([5 + stranger.nextNonce, true, false])
})

test('every further promotion is recorded, and a dismissal leaves those that the admin has not seen', async () => {
  async function promoteCopy(name: string, of: string, dismissedUntilMs = 0) {
    const standby = await startStandby(name, of)
    await standby.promote()
    const store = openStore(standby.url)
    await store.beat()
    await store.dismissFailovers(dismissedUntilMs)
    const state = { failovers: await store.failovers(), nonce: (await store.owner(STRANGER)).nextNonce }
    await standby.stop()
    return state
  }
  const first = await promoteCopy('first', 'primary')
  const second = await promoteCopy('second', 'first')
  expect(second.failovers).toEqual([first.failovers[0], expect.anything()])
  expect(second.nonce).toBeGreaterThan(first.nonce + 1_000)
  const third = await promoteCopy('third', 'second', second.failovers[1].noticedMs)
  expect(third.failovers).toHaveLength(1)
  expect(third.failovers[0].noticedMs).toBeGreaterThan(second.failovers[1].noticedMs)
})

test('a backup from before a promotion is no failover, even on the same server', async () => {
  const standby = await startStandby('restored')
  await standby.promote()
  await withQuery(standby.url, (query) => markRestored(query, { backupMs: 0, restoredMs: 0, state: 'confirmed' }))
  const store = openStore(standby.url)
  await store.beat()
  expect(await store.failovers()).toEqual([])
  expect(await ask(standby.url, `select timeline->>'id' as id from instance`)).toEqual([{ id: '00000002' }])
})

test.each([
  ['pg_control_system()', 1],
  ['pg_current_wal_lsn()', 0],
])('a role that may not call %s stores its heartbeat, and notices %i promotions', async (refused, count) => {
  const standby = await startStandby('refusing')
  await standby.promote()
  await ask(
    standby.url,
    `create role plain login password 'plain'; grant all on all tables in schema public to plain;
    revoke execute on function ${refused} from public; update instance set timeline = timeline || '{"system": null}'`,
  )
  const store = openStore(Object.assign(new URL(standby.url), { username: 'plain', password: 'plain' }).href)
  const before = await ask(standby.url, 'select seen_ms from engine_heartbeat')
  await store.beat()
  expect(await store.failovers()).toHaveLength(count)
  expect(await ask(standby.url, 'select seen_ms from engine_heartbeat')).not.toEqual(before)
})

test('neither a first start nor a move to an unrelated server is a failover', async () => {
  const database = await createTestDatabase()
  onTestFinished(database.drop)
  const store = openStore(database.url)
  await ask(database.url, addInstance)
  await store.beat()
  await ask(database.url, `update instance set timeline = '{"system": "1", "id": "00000007"}'`)
  await store.beat()
  expect([await store.failovers(), (await store.owner(STRANGER)).nextNonce]).toEqual([[], 0])
  expect(await ask(database.url, 'select timeline = current_timeline() as "isStored" from instance')).toEqual([{ isStored: true }])
})
