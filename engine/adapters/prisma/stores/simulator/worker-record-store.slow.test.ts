import type { Client } from 'pg'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { connect } from '../../connect'
import { openDatabaseBefore } from '../../earlier-database.fixture'
import { addSettledRuns } from '../../settled-runs.fixture'
import { createStore, type Store } from '../../store'
import { createTestDatabase, type TestDatabase } from '../../test-database'
import type { JudgedRun } from './worker-record-store'

const nowMs = Date.UTC(2026, 0, 1)

let database: TestDatabase
let store: Store
let client: Client
beforeEach(async () => {
  database = await createTestDatabase()
  store = createStore(database.url, { connections: 3 })
  client = await connect(database.url)
  await addSettledRuns(client, { name: 'feed', count: 4, nowMs })
  await client.query(`update agreement set agreement = agreement - 'set'`)
})
afterEach(async () => {
  await client.end()
  await store.close()
  await database.drop()
})

async function numbersLeft() {
  const ids = (await store.runsToJudge(10)).map(({ id }) => id)
  const { rows } = await client.query<{ number: number }>('select number from run where id = any($1) order by number', [ids])
  return rows.map(({ number }) => number)
}
/** Worker 7 was wrong in each. */
const judgedNow = async (): Promise<JudgedRun[]> =>
  (await store.runsToJudge(10)).map(({ id, epoch }) => ({
    id,
    epoch,
    members: [{ index: 7, address: '0x07', isLate: false, wrong: { node: 'agree', offPercent: '12' } }],
  }))

test('a run that waits for hours holds up nobody, and is judged once however often it ends', async () => {
  await client.query('update run set ended_ms = null where number = 1')
  expect(await numbersLeft()).toEqual([2, 3, 4])
  await store.saveJudged(await judgedNow(), 1, nowMs)
  expect(await numbersLeft()).toEqual([])
  // The chain went back in time, and the second run ended anew.
  await client.query('update run set ended_ms = $1 where number < 3', [nowMs + 1])
  expect(await numbersLeft()).toEqual([1])
})

test('of two engines that judge the same runs one is heard, and nobody is slashed twice', async () => {
  const judged = await judgedNow()
  const other = createStore(database.url, { connections: 1 })
  const saved = await Promise.allSettled([store.saveJudged(judged, 1, nowMs), other.saveJudged(judged.slice(1), 2, nowMs)])
  await other.close()
  expect(saved.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
  const works = await store.networkWorks()
  expect(works).toHaveLength(1)
  const count = works[0]?.offences.length
  expect(await store.workerEpochs(7)).toEqual([{ epoch: 1, runs: count, late: 0, wrong: count }])
  const committees = await store.committeesOf(7, 10)
  expect(committees).toMatchObject([{ epoch: 1, runs: count, late: 0, wrong: count }])
  const lastRun = committees[0]?.lastRun ?? '0x'
  expect(await store.addressIn(lastRun, 7)).toBeNull()
  const prepared = { committee: { members: [6, 7].map((index) => ({ index, address: `0x0${index}` })) } }
  await client.query('update run set prepared = $1 where id = $2', [prepared, lastRun])
  expect(await store.addressIn(lastRun, 7)).toBe('0x07')
  expect(await store.workRecords([7, 8])).toEqual([{ worker: 7, runs: count, late: 0, wrong: count }])
})

test('a refused run comes after those that agreed, with who had answered, and is judged once', async () => {
  await client.query('delete from agreement where run_id = (select id from run where number = 1)')
  await client.query(`update run set status = 'refused' where number = 1`)
  expect(await numbersLeft()).toEqual([1, 2, 3, 4])
  const runs = await store.runsToJudge(10)
  expect(runs.map(({ refusal }) => refusal !== null)).toEqual([false, false, false, true])
  const { rows } = await client.query('select worker from observation join run on id = run_id where number = 1')
  expect(runs[3]?.refusal).toEqual({ heard: rows.map(({ worker }) => worker), isDisputed: false })
  await store.saveJudged(await judgedNow(), 1, nowMs)
  expect(await numbersLeft()).toEqual([])
})

test('whoever signed twice is struck once for it, beside what it was wrong about, and pays for each', async () => {
  const [judged] = await judgedNow()
  if (!judged) throw new Error('There is no run.')
  await store.saveJudged([judged], 1, nowMs)
  const offence = { run: judged.id, worker: 7, address: '0x07', node: 'write', atMs: nowMs } as const
  for (const proof of [{ first: 1 }, { second: 2 }]) await store.saveEquivocation(offence, proof)
  expect(await store.consumeEquivocations(2)).toEqual({ block: 2, worked: [], offences: [{ run: judged.id, worker: 7, level: 4 }] })
  expect(await store.consumeEquivocations(3)).toBeNull()
  expect((await store.networkWorks()).flatMap(({ offences }) => offences.map(({ level }) => level))).toEqual([3, 4])
  expect(await store.equivocationProof(judged.id, 7)).toEqual({ first: 1 })
  expect(await store.workerEpochs(7)).toEqual([{ epoch: 1, runs: 1, late: 0, wrong: 2 }])
  await store.saveSlashes([{ run: judged.id, worker: 7, level: 4, pha: 90 }])
  const found = await store.offences({ worker: 7, limit: 10 })
  expect(found.map(({ level, slashedPha }) => [level, slashedPha]).sort()).toEqual([
    [3, null],
    [4, 90],
  ])
})

test('an installation goes on judging where it was', async () => {
  const before = await openDatabaseBefore('20261221015500_judged_agreements')
  try {
    await addSettledRuns(before.client, { name: 'feed', count: 4, nowMs })
    await before.client.query(`insert into network (block_ms, at_ms, figures, state_block, judged_ms, judged_run)
      select 12000, 0, '{}', 0, created_ms, id from run where number = 2`)
    await before.migrate()
    const { rows } = await before.client.query('select number from run join agreement a on run_id = id where not a.judged order by number')
    expect(rows).toEqual([{ number: 3 }, { number: 4 }])
  } finally {
    await before.drop()
  }
})
