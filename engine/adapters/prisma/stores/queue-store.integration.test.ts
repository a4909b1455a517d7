import { pad } from 'viem'
import { afterAll, describe, expect, test } from 'vitest'
import { PAYDAY_ITEM_PREFIX } from '../../../protocol/paydays/late-run'
import { lostWorkRun, triggerItem } from '../../../protocol/record/lost-work'
import { dueRun } from '../../../runtime/testing/runs.fixture'
import { connect } from '../connect'
import { recordSkippedTimes } from '../recovery/payday-store'
import { addDeployment } from '../settled-runs.fixture'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'

const deployment = `0x${'01'.repeat(32)}` as const
const database = await createTestDatabase()
const [client, store] = [await connect(database.url), createStore(database.url, { connections: 1 })]
afterAll(() => Promise.all([client.end(), store.close()]).then(database.drop))
const rowsOf = async (sql: string, ...values: unknown[]) => (await client.query({ text: sql, values, rowMode: 'array' })).rows
const openReasons = async (id: string) =>
  (await rowsOf('select reason from open_item where deployment_id = $1 and closed_ms is null order by run_number, slot', id)).flat()

test('waiting retries block no scheduled run, and a retry never signs at the same time as one', async () => {
  await client.query(`
    insert into owner (key, balance_pha, created_ms) values ('0x01', 0, 0);
    insert into bundle (cid, text, created_ms) values ('cid', '', 0);
    insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ('0x01', 0, 'deploy', '{}', '', '', 0);
    insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ('${deployment}', '0x01', 0, '', 'running', 1, 1, 0, 0);
    insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ('${deployment}', 1, 'cid', '{}', 0)`)
  async function create(triggerKey, options) {
    const run = dueRun({ deployment, triggerKey, input: {}, ...options })
    const { rows } = await client.query('select create_run($1) as outcome', [run])
    return rows[0].outcome === 'busy' ? undefined : run.run
  }

  const retry = await create('retry/1', { queue: 'ordered' })
  await store.advance({ run: retry, from: ['due'], waitsFor: 'precondition', atMs: 1 })
  await create('retry/2', { queue: 'ordered' })
  const scheduled = await create('cron/1', { exclusive: true })
  expect(scheduled).toBeDefined()
  expect(await store.startRetry(deployment, retry)).toBe(false)

  await client.query(`update run set status = 'settling', released = true where id = $1`, [scheduled])
  expect(await store.startRetry(deployment, retry)).toBe(true)
  expect(await create('cron/2', { exclusive: true })).toBeUndefined()
})

describe('what the runs of a job know of each other', () => {
  test('an id keeps its first spelling within its job', async () => {
    const { id } = await addDeployment(client)
    const add = async (job: string, spelling: string) => (await store.addKnownIds(id, job, [{ folded: 'a', id: spelling }])).get('a')
    expect([await add('one', 'A'), await add('one', 'a'), await add('two', 'a')]).toEqual(['A', 'A', 'a'])
  })

  test('an earlier run’s item counts for a run that was created before it closed', async () => {
    const { runs } = await addDeployment(client, { count: 2 })
    await store.advance({ run: runs[0].id, from: ['settled'], openItems: [{ ...triggerItem({ reason: '' }), key: 'job/a' }], atMs: 1 })
    const had = (at: number, createdMs: number) => store.hadOpenItem({ ...runs[at], createdMs }, 'job/a')
    expect([await had(1, 99), await had(0, 0)]).toEqual([true, false])
    await client.query(`update open_item set closed_ms = 50, closed_as = 'superseded' where run_id = $1`, [runs[0].id])
    expect([await had(1, 50), await had(1, 51)]).toEqual([true, false])
  })
})

describe('paydays', () => {
  const paydaysOf = (id: string) => rowsOf('select from_ms::int, until_ms::int, cause from payday where deployment_id = $1 order by 1', id)
  const due = async (id: string, nowMs: number, except = []) =>
    (await store.duePaydays(nowMs, 99, except)).flatMap((one) => (one.deployment === id ? one.fromMs : []))

  /** Opens a deployment that owes the times 10, 20 and 30. `check` stores a check of one of them. */
  async function owing() {
    const { id } = await addDeployment(client)
    await rowsOf(`insert into payday (deployment_id, version, from_ms, until_ms, cause) values ($1, 1, 10, 30, 'pause')`, id)
    const dayOf = (ms: number) => ({ deployment: id, version: 1, fromMs: ms, untilMs: ms, cause: 'pause' })
    await store.splitPaydays({ ...dayOf(10), untilMs: 30 }, [10, 20, 30].map(dayOf))
    function check(ms: number, checkMs: number | null, { isMissed = false, work = null } = {}) {
      const why = { code: 'missed', reason: `missed ${ms}`, remedy: '' }
      const holder = { ...lostWorkRun({ deployment: id, version: 1, name: `day/${ms}`, atMs: ms }, why), openItems: [] }
      const item = { ...triggerItem(why), key: `${PAYDAY_ITEM_PREFIX}${ms}`, canRetry: true }
      return store.savePayday(dayOf(ms), { run: holder.run, work, checkMs, ...(isMissed && { missed: { item, holder } }) })
    }
    return { id, check }
  }

  test.each([
    ['running', null, 101, []],
    ['running', null, 100, [[100, 100, 'downtime']]],
    ['paused', null, null, [[11, 100, 'pause']]],
    ['paused', { ownerPaused: true }, null, [[11, 100, 'pause']]],
    ['paused', { ownerPaused: false }, null, [[11, 100, 'admin']]],
  ])('a %s deployment with the admin’s stop %j, last handled at 10 and due at %s, owes %j at 100', async (status, stop, nextMs, owed) => {
    const { id } = await addDeployment(client)
    await rowsOf('update deployment set status = $2, operator_stop = $3 where id = $1', id, status, stop)
    await rowsOf('insert into trigger_cursor (deployment_id, last_ms, next_ms) values ($1, 10, $2)', id, nextMs)
    const $executeRaw = (parts, ...values) =>
      client.query(
        parts.reduce((sql, part, at) => `${sql}$${at}${part}`),
        values,
      )
    await recordSkippedTimes({ $executeRaw }, id, 100)
    expect(await paydaysOf(id)).toEqual(owed)
  })

  test('a payday is due from its time and its next check, and not once it or its deployment is closed', async () => {
    const { id, check } = await owing()
    expect([await due(id, 20), await due(id, 20, [id])]).toEqual([[10, 20], []])
    await check(10, 50)
    await check(20, null)
    expect([await due(id, 49), await due(id, 50), await store.payday(id, 20)]).toEqual([[30], [30, 10], null])
    await rowsOf(`update deployment set status = 'closed' where id = $1`, id)
    expect(await due(id, 50)).toEqual([])
  })

  test('a missed payday keeps a dismissed item closed, is then checked at once, and does not expire as an event does', async () => {
    const { id, check } = await owing()
    await check(10, 500, { isMissed: true })
    await store.expireEventRetries(99, 99)
    expect([await rowsOf('select can_retry from open_item where deployment_id = $1', id), await due(id, 10)]).toEqual([[[true]], []])
    await store.dismissOpenItems(id, { openedUntilMs: 99, total: 1 }, 99)
    await check(10, 500, { isMissed: true })
    expect([await openReasons(id), await due(id, 10)]).toEqual([[], [10]])
  })

  test.each([
    [10, 30, []],
    [30, 10, ['missed 30']],
  ])('times with the same ids share an item: if %i is missed and %i is paid, %j stays open', async (missedMs, paidMs, open) => {
    const { id, check } = await owing()
    for (const ms of [missedMs, 20]) await check(ms, 500, { isMissed: true, work: pad('0x1') })
    expect([await openReasons(id), await store.payday(id, 20)]).toEqual([[`missed ${missedMs}`], null])
    await check(paidMs, null, { work: pad('0x1') })
    expect([await openReasons(id), (await paydaysOf(id)).length]).toEqual([open, open.length])
  })

  test('a former installation may have run a deployment until its recall has finished', async () => {
    const { id } = await addDeployment(client)
    const recover = (row: number, options?) => store.saveRecoveredState(id, row, { version: 1, values: {}, proof: { run: id } }, options)
    await recover(1, { hasLostRuns: false })
    expect(await store.lostUntilMs(id, 100)).toBe(0)
    await recover(2)
    expect(await store.lostUntilMs(id, 100)).toBe(100)
    await store.finishRecall({ id, requests: 1 }, 70)
    expect(await store.lostUntilMs(id, 100)).toBe(70)
    await store.saveInstance({ id: 'test', rosterSeed: pad('0x1'), rosterSize: 1 }, 0)
    await rowsOf(`update instance set restore = '{"restoredMs": 80}'`)
    expect(await store.lostUntilMs(id, 100)).toBe(100)
  })
})
