import type { Client } from 'pg'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { connect } from '../connect'
import { addSettledRuns } from '../settled-runs.fixture'
import { createStore, type Store } from '../store'
import { createTestDatabase, type TestDatabase } from '../test-database'

const day = 86_400_000
const nowMs = Date.UTC(2026, 0, 1)
const addRuns = (name: string, count: number, stepMs?: number) => addSettledRuns(client, { name, count, nowMs, stepMs })

const WAITING_SESSIONS = `select count(*) as n from pg_locks waiting where not granted
  and pid in (select pid from pg_locks where database = (select oid from pg_database where datname = current_database()))`

let database: TestDatabase
let store: Store
let client: Client

beforeEach(async () => {
  database = await createTestDatabase()
  store = createStore(database.url, { connections: 3 })
  client = await connect(database.url)
})
afterEach(async () => {
  await client.end()
  await store.close()
  await database.drop()
})

async function clearAll(rule: { days: number | null; runs: number | null }) {
  let cleared = 0
  for (;;) {
    const more = await store.pruneRuns(rule, nowMs, 20)
    cleared += more
    if (more === 0) return cleared
  }
}

const numbers = async (sql: string, values: unknown[] = []) =>
  (await client.query<{ n: number }>({ text: sql, values })).rows.map(({ n }) => Number(n))
const clearedNumbers = (deployment: string) =>
  numbers('select number as n from run where deployment_id = $1 and cleared_ms is not null order by number', [deployment])
const runId = async (deployment: string, number: number) =>
  (await client.query<{ id: `0x${string}` }>('select id from run where deployment_id = $1 and number = $2', [deployment, number])).rows[0]
    ?.id ?? '0x'

test('a run that is let go keeps its result, reason, times, agreed value, settlement and last events, and nothing else', async () => {
  const feed = await addRuns('feed', 5, day)
  expect(await clearAll({ days: 4, runs: null })).toBe(1)
  expect(await clearedNumbers(feed)).toEqual([1])
  const run = await runId(feed, 1)
  expect(await store.run(run)).toMatchObject({
    status: 'settled',
    reason: 'moved 1 %',
    createdMs: nowMs - 5 * day,
    endedMs: nowMs - 5 * day + 900,
    clearedMs: nowMs,
    prepared: null,
  })
  const { rows } = await client.query('select agreement from agreement where run_id = $1', [run])
  expect(rows).toEqual([{ agreement: { values: { agree: { value: '1.5' } } } }])
  expect(await store.agreement(run)).toBeNull()
  expect(await numbers('select seq as n from event where run_id = $1 order by seq', [run])).toEqual([4, 5])
  expect(await numbers('select count(*) as n from settlement where run_id = $1 and payload = $2', [run, '0xfeed'])).toEqual([1])
  expect(await numbers('select count(*) as n from observation')).toEqual([8])
  expect(await numbers('select count(*) as n from attestation')).toEqual([8])
})

test('both limits hold, and what ended within two days stays whatever they say', async () => {
  const often = await addRuns('often', 72)
  const rare = await addRuns('rare', 6, 10 * day)
  expect(await clearAll({ days: null, runs: null })).toBe(0)
  expect(await clearAll({ days: null, runs: 5 })).toBe(25)
  expect(await clearedNumbers(often)).toEqual(Array.from({ length: 24 }, (_, i) => i + 1))
  expect(await clearedNumbers(rare)).toEqual([1])
  expect(await clearAll({ days: 30, runs: 5 })).toBe(2)
  expect(await clearedNumbers(rare)).toEqual([1, 2, 3])
})

test('pinned runs stay whole until they are let go, and a cleared one cannot be pinned', async () => {
  const feed = await addRuns('feed', 5, 10 * day)
  const [first, second] = [await runId(feed, 1), await runId(feed, 2)]
  expect(await store.pinRun(first, true)).toBe('done')
  await clearAll({ days: 15, runs: null })
  expect(await clearedNumbers(feed)).toEqual([2, 3, 4])
  expect(await store.pinRun(second, true)).toBe('cleared')
  expect(await store.pinRun(`0x${'00'.repeat(32)}`, true)).toBe('unknown')
  expect(await store.pinRun(first, false)).toBe('done')
  await clearAll({ days: 15, runs: null })
  expect(await clearedNumbers(feed)).toEqual([1, 2, 3, 4])
})

test('what a run may still need stays: who made the states in use, runs under way, and those with something left to do', async () => {
  const feed = await addRuns('feed', 12, 10 * day)
  for (const number of [2, 3, 4, 5, 6, 7, 8])
    await client.query(`insert into state values ($1, 'step', $2, '{}', $3)`, [feed, number, await runId(feed, number)])
  await client.query(`update run set ended_ms = null, prepared = '{"stateVersion": 3}' where number = 9`)
  // It ended, and an effect of it is still to be performed.
  await client.query(`update run set wake_ms = 0, prepared = '{"stateVersion": 4}' where number = 10`)
  await clearAll({ days: 1, runs: null })
  expect(await clearedNumbers(feed)).toEqual([1, 2, 5, 6, 11, 12])
})

test('who made the state before a young one stays: a chain may take that back, and its run then ends anew', async () => {
  const feed = await addRuns('feed', 6, 0.9 * day)
  for (const number of [1, 2, 3, 4, 5, 6])
    await client.query(`insert into state values ($1, 'step', $2, '{}', $3)`, [feed, number, await runId(feed, number)])
  await clearAll({ days: 1, runs: null })
  expect(await clearedNumbers(feed)).toEqual([1, 2, 3])
})

test('what a worker said first is forgotten a while after the run’s end; that it spoke, and the hash of it, stay', async () => {
  const feed = await addRuns('feed', 3, day)
  await client.query(`insert into workers.observation select id, 'w', '0xcafe', '{}', created_ms from run`)
  await client.query('update run set ended_ms = null where number = 2')
  expect(await store.pruneJournalObservations(nowMs - 1.5 * day, 1)).toBe(1)
  expect(await store.pruneJournalObservations(nowMs - 1.5 * day, 9)).toBe(0)
  const { rows } = await client.query(
    'select number, hash, said from workers.observation w join run r on r.id = w.run where deployment_id = $1 order by number',
    [feed],
  )
  expect(rows).toEqual([
    { number: 1, hash: '0xcafe', said: null },
    { number: 2, hash: '0xcafe', said: '{}' },
    { number: 3, hash: '0xcafe', said: '{}' },
  ])
})

test('what a worker signed is forgotten once nobody may ask for it; the set that it is bound to stays', async () => {
  await addRuns('feed', 3, 10 * day)
  await client.query(`insert into workers.worker_bind select id, 'w', '0xcafe', created_ms from run`)
  await client.query(`insert into workers.attestation select id, 'w', slot, '0x', '0x', created_ms from run, generate_series(-1, 0) slot`)
  expect(await store.pruneJournalSignatures(nowMs - 15 * day, 3)).toBe(3)
  expect(await store.pruneJournalSignatures(nowMs - 15 * day, 3)).toBe(1)
  expect(await numbers('select distinct created_ms as n from workers.attestation')).toEqual([nowMs - 10 * day])
  expect(await numbers('select count(*) as n from workers.worker_bind')).toEqual([3])
  expect(await numbers('select count(*) as n from attestation')).toEqual([6])
})

test('a process that dies within a step leaves each run whole or cleared, and another goes on', async () => {
  const feed = await addRuns('feed', 100, 3 * day)
  await store.pruneRuns({ days: 1, runs: null }, nowMs, 20)
  const other = createStore(database.url, { connections: 1 })
  const holding = await connect(database.url)
  // It waits here within its step, with rows deleted already.
  await holding.query('begin; lock table agreement in share mode')
  const dying = other.pruneRuns({ days: 1, runs: null }, nowMs, 20).catch(() => 'dead')
  const stuck = `select pid as n from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
  await expect.poll(() => numbers(stuck)).toHaveLength(1)
  expect(await store.pruneRuns({ days: 1, runs: null }, nowMs, 20)).toBe(0)
  await client.query('select pg_terminate_backend($1)', await numbers(stuck))
  expect(await dying).toBe('dead')
  await Promise.all([holding.end(), other.close()])
  const broken = `select count(*) as n from run r where (cleared_ms is null) <> (2 = (select count(*) from observation where run_id = r.id))
    or (cleared_ms is null) <> (5 = (select count(*) from event where run_id = r.id))`
  expect(await numbers(broken)).toEqual([0])
  expect(await clearedNumbers(feed)).toHaveLength(20)
  expect(await clearAll({ days: 1, runs: null })).toBe(80)
  expect(await numbers(broken)).toEqual([0])
})

test('20,000 runs are cleared in small transactions, as many as was said before', async () => {
  await addRuns('feed', 20_000, 60_000)
  await client.query('analyze')
  const figures = await store.storageFigures({ days: 5, runs: null }, nowMs)
  expect(figures).toMatchObject({ runs: 20_000, detailRows: 200_000, clears: { runs: 12_800 } })
  expect(await clearAll({ days: 5, runs: null })).toBe(12_800)
  expect(await store.storageFigures({ days: 5, runs: null }, nowMs)).toMatchObject({ runs: 20_000, clears: { runs: 0, bytes: 0 } })
}, 300_000)

test('runs are not deleted while they are active, uncounted, or undelivered without a later settled run', async () => {
  const feed = await addRuns('feed', 8, 20 * day)
  await client.query(`update run set status = 'failed' where number in (2, 6, 8)`)
  await client.query(`update run set status = 'settling', ended_ms = null where number = 3`)
  await client.query(`update run set status = 'skipped' where number = 7`)
  expect(await store.deleteRuns(10, nowMs, 20)).toBe(0)
  await store.countUsage()
  await client.query('update agreement set judged = run_id <> $1', [await runId(feed, 4)])
  expect(await store.deleteRuns(10, nowMs, 20)).toBe(3)
  expect(await numbers('select number as n from run order by 1')).toEqual([3, 4, 5, 6, 8])
  expect((await store.storageFigures({ days: null, runs: null }, nowMs)).runs).toBe(5)
})

test('a run whose call was signed again is deleted only after that retry', async () => {
  const feed = await addRuns('feed', 4, 20 * day)
  await client.query('update agreement set judged = true; update run set pinned = number = 3')
  await client.query(
    `insert into open_item (run_id, slot, deployment_id, run_number, kind, reason, remedy, opened_ms, closed_ms, closed_as, retry_run_id)
      values ($1, 0, $2, 1, 'call', '', '', 0, 0, 'retried', $3)`,
    [await runId(feed, 1), feed, await runId(feed, 3)],
  )
  await store.countUsage()
  await store.deleteRuns(10, nowMs, 20)
  expect(await numbers('select number as n from run order by 1')).toEqual([1, 3, 4])
  expect(await Promise.all([1, 3, 4].map((number) => store.hasDeletedRunAfter({ deploymentId: feed, number })))).toEqual([
    true,
    false,
    false,
  ])
  await client.query('update run set pinned = false')
  while ((await store.deleteRuns(10, nowMs, 20)) > 0);
  expect(await numbers('select number as n from run')).toEqual([4])
})

test('a deployment that never settles loses its failed runs once they are pruned', async () => {
  await addRuns('feed', 4, 20 * day)
  await client.query(
    `update run set status = case number when 2 then 'partly_settled' else 'failed' end; update agreement set judged = true`,
  )
  await store.countUsage()
  expect(await store.deleteRuns(10, nowMs, 20)).toBe(0)
  await clearAll({ days: 30, runs: null })
  await store.deleteRuns(10, nowMs, 20)
  expect(await numbers('select number as n from run order by 1')).toEqual([2, 4])
})

test('one feed that fails in every run keeps no run from being packed or deleted, unless its report is undelivered', async () => {
  await addRuns('feeds', 5, 40 * day)
  await client.query(`update run set status = 'partly_settled'; update agreement set judged = true; update attestation set slot = 0;
    update event set data = '{"blockedFeeds": ["a"]}' where type = 'run.ended';
    update settlement set delivered = false where nonce in (2, 5)`)
  await store.countUsage()
  await store.packRuns(nowMs, 20, 0)
  expect(await numbers('select number as n from run join packed_run on run_id = id order by 1')).toEqual([1, 3, 4])
  await clearAll({ days: 30, runs: null })
  await store.deleteRuns(10, nowMs, 20)
  expect(await numbers('select number as n from run order by 1')).toEqual([4, 5])
})

test('a state that a recent run started from outlives its own run, also when recovered states follow it', async () => {
  const feed = await addRuns('feed', 3, 8 * day)
  await client.query(`update run set prepared = '{"stateVersion": 2}' where number = 3; update agreement set judged = true`)
  await client.query(
    `insert into state select $1, 'count', n, '1', coalesce((select id from run where number = n and n <= 2), 'elsewhere'),
      case when n > 2 then '{}'::jsonb end from generate_series(1, 6) n`,
    [feed],
  )
  await store.countUsage()
  expect(await store.deleteRuns(10, nowMs, 20)).toBe(2)
  expect(await numbers('select version as n from state order by 1')).toEqual([2, 3, 4, 5, 6])
})

test('a repeat of a message that arrives while its run is being deleted starts no run', async () => {
  const feed = await addRuns('feed', 2, 20 * day)
  await client.query('update agreement set judged = true')
  await store.countUsage()
  const repeat = { run: await runId(feed, 1), deployment: feed, version: 1, triggerKey: '1', input: {}, dueMs: nowMs, epoch: 1 }
  const other = await connect(database.url)
  const untilWaiting = (count: number) => expect.poll(() => numbers(WAITING_SESSIONS), { timeout: 30_000 }).toEqual([count])
  // The deletion stops at its last update, where it holds its locks and has committed nothing.
  await client.query('begin; lock table instance')
  const deleting = store.deleteRuns(10, nowMs, 20)
  await untilWaiting(1)
  expect(await store.packRuns(nowMs, 20, 0)).toBe(0)
  const creating = other.query('select create_run($1) as outcome', [{ ...repeat, status: 'due', atMs: nowMs, events: [] }])
  const pinning = store.pinRun(repeat.run, true)
  await untilWaiting(3)
  await client.query('commit')
  expect([await deleting, (await creating).rows, await pinning]).toEqual([1, [{ outcome: 'exists' }], 'unknown'])
  await other.end()
})

test('packing waits at a recent run that is still active, and leaves undelivered and very large runs in their rows', async () => {
  const feed = await addRuns('feed', 106, 1_000)
  await client.query(`update run set status = 'failed' where number = 2`)
  await client.query(`update observation set exchanges = jsonb_build_array(repeat('a', 1100000)) where run_id = $1`, [await runId(feed, 3)])
  await client.query(`update run set status = 'settling', ended_ms = null where number = 5`)
  await client.query('update agreement set judged = true')
  await store.countUsage()
  const packed = () => numbers('select number as n from run join packed_run on run_id = id order by 1')
  expect(await store.packRuns(nowMs, 20)).toBe(4)
  expect(await packed()).toEqual([1, 4])
  expect(await store.packRuns(nowMs + 3 * day, 20)).toBe(2)
  expect(await packed()).toEqual([1, 4, 6])
  await client.query('update usage set packed = 0')
  expect(await store.packRuns(nowMs + 3 * day, 20)).toBe(6)
  expect(await store.events(await runId(feed, 1), 0)).toHaveLength(5)
})
