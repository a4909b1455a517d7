import { expect, onTestFinished, test } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { openDatabaseBefore } from '../../adapters/prisma/earlier-database.fixture'
import { joinEngines } from '../../adapters/prisma/queries/claim-runs'
import { openBacklog } from './backlog.fixture'

async function open(runs: number, deployments: number) {
  const backlog = await openBacklog({ runs, deployments })
  const client = await connect(backlog.url)
  onTestFinished(async () => {
    await client.end()
    await backlog.close()
  })
  return { ...backlog, client }
}

test.each([
  { shape: 'one deployment', small: 1, large: 1 },
  { shape: '50 deployments', small: 50, large: 50 },
  { shape: 'thousands of deployments', small: 500, large: 2_500 },
])('claiming reads about as much with 10,000 runs waiting as with 500, in $shape', { timeout: 240_000 }, async ({ small, large }) => {
  const [few, many] = [await open(500, small), await open(10_000, large)]
  const ratio = async () => (await many.medianCost(5)).buffers / (await few.medianCost(5)).buffers
  expect(await ratio(), 'with the statistics of empty tables').toBeLessThan(1.5)
  await Promise.all([few.analyse(), many.analyse()])
  expect(await ratio(), 'with fresh statistics').toBeLessThan(1.5)
  for (const backlog of [few, many]) backlog.advanceClock(180_000)
  expect(await ratio(), 'when every deployment is starved').toBeLessThan(1.5)
})

test('a backup’s snapshot, which keeps old row versions, hardly slows the claims of one flooded deployment', async () => {
  const backlog = await open(500, 1)
  const before = await backlog.medianCost(5)
  await backlog.client.query('begin isolation level repeatable read; select from run limit 1')
  await backlog.medianCost(30)
  expect((await backlog.medianCost(5)).buffers).toBeLessThan(3 * before.buffers)
})

test('the scheduler reads no more with 6,000 messages waiting than with 2,000, and counts only scheduled runs', async () => {
  const backlog = await open(0, 1)
  const [scheduled = '0x', idle = '0x', flooded = '0x'] = await backlog.deploy('mixed', 3, 100)
  await backlog.client.query('update trigger_cursor set next_ms = 0 where deployment_id = $1', [scheduled])
  await backlog.add([scheduled], 3)
  const statement = 'select count_scheduled_runs()::int as count, has_active_run($1) as idle, has_active_run($2) as scheduled'
  const buffers: number[] = []
  for (const count of [10, 2_000, 4_000]) {
    await backlog.add([flooded], count)
    await backlog.analyse()
    expect((await backlog.client.query(statement, [idle, scheduled])).rows).toEqual([{ count: 3, idle: false, scheduled: true }])
    await backlog.costOf(statement, [idle, scheduled])
    buffers.push((await backlog.costOf(statement, [idle, scheduled])).buffers)
  }
  const [, withFew = 0, withMany = 0] = buffers
  expect(withMany).toBeLessThan(1.2 * withFew)
})

test('two large stakes get their shares among hundreds of small ones', async () => {
  const backlog = await open(600, 200)
  const [half = '0x'] = await backlog.deploy('half', 1, 40_000)
  const [quarter = '0x'] = await backlog.deploy('quarter', 1, 20_000)
  await backlog.add([half, quarter], 40)
  const served: string[] = []
  // The small deployments run together, once in every 800 runs. The first round goes by before any run was measured.
  while (served.length < 1_600) served.push(...(await backlog.claim()).served)
  const percent = (id: string) => served.slice(800).filter((one) => one === id).length / 8
  expect(percent(half)).toBeGreaterThan(45)
  expect(percent(half)).toBeLessThan(55)
  expect(percent(quarter)).toBeGreaterThan(21)
  expect(percent(quarter)).toBeLessThan(29)
})

test('a run in progress comes before a backlog of new ones', async () => {
  const backlog = await open(50, 1)
  const [late = '0x'] = await backlog.deploy('late', 1, 1)
  await backlog.add([late], 1)
  await backlog.client.query(`update run set status = 'observing' where deployment_id = $1`, [late])
  expect((await backlog.claim(1)).served).toEqual([late])
})

test('a postponed run is not claimed early, and a backlog does not delay it afterwards', async () => {
  const backlog = await open(50, 1)
  const [postponed = '0x'] = await backlog.deploy('postponed', 1, 100)
  await backlog.add([postponed], 1)
  await backlog.client.query('update run set wake_ms = wake_ms + 30000 where deployment_id = $1', [postponed])
  expect((await backlog.claim()).served).not.toContain(postponed)
  backlog.advanceClock(30_000)
  expect((await backlog.claim(1)).served).toEqual([postponed])
})

test('a backlog does not delay runs that a clock far ahead has created', async () => {
  const backlog = await open(50, 1)
  const [ahead = '0x'] = await backlog.deploy('ahead', 1, 100)
  backlog.advanceClock(3_600_000)
  await backlog.add([ahead], 1)
  backlog.advanceClock(-3_600_000)
  expect((await backlog.claim(2)).served).toContain(ahead)
})

test('a backlog does not delay the takeover of a run that a dead engine had not started', async () => {
  const backlog = await open(0, 1)
  const [flood = '0x', lost = '0x'] = await backlog.deploy('both', 2, 100)
  await backlog.add([lost], 1)
  const dying = await joinEngines(backlog.url)
  expect(await dying.take(1, Date.now())).toHaveLength(1)
  await backlog.add([flood], 50)
  expect((await backlog.claim()).served).not.toContain(lost)
  await dying.close()
  await expect.poll(async () => (await backlog.client.query('select from run where not is_unclaimed(id)')).rowCount).toBe(16)
  backlog.advanceClock(1_000)
  expect((await backlog.claim(1)).served).toEqual([lost])
})

test('a run that is committed while its empty deployment leaves the queue is not forgotten', async () => {
  const backlog = await open(50, 1)
  const [racing = '0x'] = await backlog.deploy('racing', 1, 100)
  await backlog.add([racing], 1)
  await backlog.client.query(`update run set status = 'failed', ended_ms = 1, wake_ms = null where deployment_id = $1`, [racing])
  await backlog.client.query('begin')
  await backlog.client.query(
    `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, wake_ms)
     select '0x01', 0, deployment_id, 1, 'racing', 'null', 0, 0, 'due', created_ms, created_ms from run where deployment_id = $1`,
    [racing],
  )
  expect((await backlog.claim()).served).not.toContain(racing)
  await backlog.client.query('commit')
  backlog.advanceClock(1_000)
  expect((await backlog.claim(1)).served).toEqual([racing])
})

test('deployments whose runs never had to wait leave the queue when a backlog forms, and no capacity is lost meanwhile', async () => {
  const backlog = await open(600, 600)
  await backlog.client.query(`update run set status = 'failed', ended_ms = 1, wake_ms = null`)
  backlog.advanceClock(180_000)
  const [flood = '0x'] = await backlog.deploy('flood', 1, 100)
  await backlog.add([flood], 50)
  for (let round = 0; round < 3; round++) expect((await backlog.claim()).served).toHaveLength(16)
  expect((await backlog.client.query('select deployment_id as id from queued_deployment')).rows).toEqual([{ id: flood }])
})

test('while nothing waits, claiming writes nothing', async () => {
  const backlog = await open(3, 3)
  await backlog.client.query('begin')
  expect((await backlog.client.query(`select from take_runs(16, 0, '{}', '[]')`)).rowCount).toBe(3)
  expect((await backlog.client.query('select pg_current_xact_id_if_assigned() as id')).rows).toEqual([{ id: null }])
})

test('deployments whose runs were waiting before the migration are in the fair queue', async () => {
  const database = await openDatabaseBefore('20261227010000')
  onTestFinished(() => database.drop())
  await database.fill(() =>
    database.client.query(`insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, created_ms, wake_ms)
      select n, n, deployment, 1, n, 'null', 0, 0, status, 0, n
      from (values (1, 'a', 'observing'), (2, 'a', 'due'), (3, 'a', 'due'), (4, 'b', 'settling')) as given(n, deployment, status)`),
  )
  await database.migrate()
  const { rows } = await database.client.query('select deployment_id, since_ms::int from queued_deployment')
  expect(rows).toEqual([{ deployment_id: 'a', since_ms: 2 }])
})
