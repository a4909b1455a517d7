import { afterAll, describe, expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { connect } from '../connect'
import { addDeployment, addSettledRuns } from '../settled-runs.fixture'
import { createStore } from '../store'
import { createTestDatabase } from '../test-database'

const nowMs = Date.UTC(2026, 0, 1)
const database = await createTestDatabase()
const [store, client] = [createStore(database.url, { connections: 1 }), await connect(database.url)]
afterAll(() => Promise.all([client.end(), store.close()]).then(() => database.drop()))
const word = (byte: string) => `0x${byte.repeat(32)}`

test.each([
  ['call_retry', 'polkadot:hub', true],
  ['call_retry', 'eip155:1', false],
  ['event', 'polkadot:hub', false],
])('whether a Substrate report waits for a released %s on %s is %s', async (kind, chain, waits) => {
  const deploymentId = await addSettledRuns(client, { name: `${kind} ${chain}`, count: 1, nowMs })
  await client.query(
    `update run set kind = $2, input = $3, status = 'observing', released = true, ended_ms = null where deployment_id = $1`,
    [deploymentId, kind, { chain }],
  )
  expect(await store.hasUnqueuedRun({ chain: 'polkadot:hub', deploymentId }, word('fe'), nowMs)).toBe(waits)
})

test.each([
  ['the same event', 'a1', 'first', true],
  ['the same event under another filter', 'a1', 'other', true],
  ['another event that has become the first', 'b2', 'other', false],
])('after a reorg, whether %s counts as a repeat', async (_, contract, filter, isRepeat) => {
  const chain = `${contract} ${filter}`
  const id = await addSettledRuns(client, { name: chain, count: 1, nowMs })
  const eventOf = (byte: string) => ({
    ...{ kind: 'event', block: { number: 1, hash: word('01'), timeMs: 1 } },
    log: { address: `0x${byte.repeat(20)}`, transaction: word('02'), topics: [word('03')], data: '0x', nth: 0 },
  })
  const [name, ran] = ['chain-event:tx:0', 'chain-event:tx:0:old:first']
  await client.query('update run set trigger_key = $2, input = $3 where deployment_id = $1', [id, ran, eventOf('a1')])
  await client.query(`insert into chain_cursor (deployment_id, chain, brick, since_ms) values ($1, $2, 'chain-event', 0)`, [id, chain])
  await client.query(
    `insert into sighting (deployment_id, name, key, input, position, until_ms) values ($1, $2, $3, null, '{1}', 1), ($1, $2, $4, $5, '{1}', 1)`,
    [id, name, ran, `${name}:new:${filter}`, eventOf(contract)],
  )
  expect(await store.nextSightings(chain)).toMatchObject([{ isRepeat }])
})

test('a gap in the numbers after a run shows that a later one was deleted', async () => {
  const { runs } = await addDeployment(client, { count: 3 })
  await client.query('update run set number = 4 where id = $1', [runs[2].id])
  const found = [1, 2, 3, 4].map((number) => store.hasDeletedRunAfter({ ...runs[0], number }))
  expect(await Promise.all(found)).toEqual([true, true, false, false])
})

describe('calls that no run has recorded', () => {
  const chain = 'eip155:1'
  const callOf = (byte: string, fields = {}) => ({
    ...{ chain, runId: word(byte), slot: 0, receiver: '0x', hash: byte, timeMs: 10, delivered: true, work: byte, summary: byte },
    ...{ status: 'open', updatedMs: 10, matchedBy: null, ...fields },
  })
  const fenceOf = async (id: string) =>
    (await client.query('select run_id from open_item where deployment_id = $1 and closed_ms is null', [id])).rows[0]?.run_id

  test('only open ones hold calls, until runs account for all of them', async () => {
    const { id } = await addDeployment(client)
    await store.addUnknownCalls(id, [callOf('a0', { status: 'recalled', work: null, timeMs: 99 })], 1)
    expect([await fenceOf(id), await store.fenceSummary(id)]).toEqual([
      undefined,
      { hasUnknownCalls: true, newestOpenMs: null, hasUnreadable: false },
    ])
    const calls = [callOf('a1', { timeMs: 20 }), callOf('a2', { work: null })]
    await store.addUnknownCalls(id, [callOf('a3', { status: 'seen' }), ...calls], 2)
    expect(await store.fenceSummary(id)).toMatchObject({ newestOpenMs: 20, hasUnreadable: true })
    expect(await store.unrepeatedCalls(id)).toEqual({ queuedMs: 0, missingMs: 20, hasCancelledRun: false })
    expect(await store.findUnknownCalls(id, [word('a2')], 'a1')).toEqual(calls.toReversed())
    await store.matchUnknownCalls(id, [calls[0]], word('01'), 3)
    expect(await fenceOf(id)).toBeDefined()
    await store.matchUnknownCalls(id, [calls[1]], word('01'), 3)
    expect(await fenceOf(id)).toBeUndefined()
  })

  test('the hold cannot be dismissed, and is lifted only through the item that shows the newest call', async () => {
    const { id } = await addDeployment(client)
    const add = (delivered: boolean) => store.addUnknownCalls(id, [callOf('b1', { delivered })], 1).then(() => fenceOf(id))
    const reverted = await add(false)
    expect(await add(false)).toBe(reverted)
    const delivered = await add(true)
    expect(await store.dismissOpenItems(id, { openedUntilMs: 9, total: 1 }, 2)).toBe(0)
    expect([await store.resumeCalls(id, reverted, 2), await store.resumeCalls(id, delivered, 2)]).toEqual([false, true])
    expect([await add(true), (await store.fenceSummary(id)).newestOpenMs]).toEqual([undefined, null])
  })

  test.each(['searched', 'resumed'])('a restore whose history cannot be searched holds calls until it is %s', async (end) => {
    const { id } = await addDeployment(client)
    await store.openCallScans(id, 1, [chain])
    const search = (isComplete: boolean) => store.endRestoreSearch(id, { chain, restoredMs: 50, isComplete }, 60).then(() => fenceOf(id))
    const item = await search(false)
    expect([item, await search(false)]).toEqual([expect.any(String), item])
    await (end === 'searched' ? search(true) : store.resumeCalls(id, item, 70))
    expect([await search(false), await store.callScans([id])]).toMatchObject([undefined, [{ searchedMs: 50, unsearchableMs: null }]])
  })

  test('only a deployment with calls is searched, and its cursor never moves back', async () => {
    const [feed, { id }] = [await addDeployment(client), await addDeployment(client, { contract: 'safe' })]
    const calling = (await store.callingDeployments()).map((one) => one.id)
    expect([calling.includes(id), calling.includes(feed.id)]).toEqual([true, false])
    await store.openCallScans(id, 1, [chain])
    for (const number of [9n, 8n]) await store.moveCallScans([id], chain, { number, timeMs: Number(number) })
    await store.openCallScans(id, 1, [chain])
    expect(await store.callScans([id])).toMatchObject([{ block: 9n, timeMs: 9 }])
  })

  test('a logged call is new unless it was sent here, its run was pruned, or it is stored with that outcome', async () => {
    const { id, runs } = await addDeployment(client, { count: 2 })
    await client.query('update run set cleared_ms = 1 where id = $1', [runs[1].id])
    await store.addUnknownCalls(id, [callOf('c1', { delivered: false }), callOf('c2')], 1)
    const logged = (run: string, hash = '0x01', delivered = true) => ({ deployment: id, run, slot: 0, hash, delivered })
    const known = [logged(runs[0].id, '0xcafe'), logged(runs[1].id), logged(word('c1'), '0x01', false), logged(word('c2'))]
    const news = [logged(runs[0].id), logged(word('c1')), logged(word('c3'))]
    expect(await store.withoutRecordedCalls(chain, [...known, ...news])).toEqual(news)
  })
})

describe('the facts behind health and funds', () => {
  test('a shortfall counts while it is recent, its nonce is open, and its deployment runs unchanged', async () => {
    const { id } = await addDeployment(client)
    const needed = async (sinceMs = 0) => (await store.shortfalls('eip155:7', sinceMs)).get(id)
    await store.saveShortfall('eip155:7', id, 4n, 40, 1)
    expect(await needed()).toBeUndefined()
    await store.saveShortfall('eip155:7', id, 5n, 50)
    expect([await needed(49), await needed(51)]).toEqual([5n, undefined])
    for (const change of ['updated_ms = 51', `updated_ms = 0, status = 'paused'`]) {
      await client.query(`update deployment set ${change} where id = $1`, [id])
      expect(await needed()).toBeUndefined()
    }
  })

  test('spending leaves out the first day and idle outages, and a day is complete from 90 % uptime', async () => {
    const chain = 'eip155:8'
    const { id } = await addDeployment(client, { chain })
    // Day 0 is the first, and day 4 is today.
    for (const [day, [wei, upShare]] of [
      [900, 1],
      [0, 0.5],
      [0, 0.9],
      [30, 0.89],
      [40, 0.95],
    ].entries()) {
      await client.query('insert into spent_day (chain, day, deployment_id, wei) values ($1, $2, $3, $4)', [chain, day, id, wei])
      await client.query('insert into uptime_day (deployment_id, day, up_ms, down_ms, sampled_ms) values ($1, $2, $3, 0, 0)', [
        ...[id, day, Math.round(upShare * DAY_MS)],
      ])
    }
    const read = async (including?: string) => (await store.spendingHistory(chain, 5 * DAY_MS - 1, including)).writers
    const days = [40n, 30n, 0n].map((amount) => ({ amount, isComplete: amount === 0n, isEarlier: false }))
    expect(await read()).toMatchObject([{ id, today: 40n, yesterday: 30n, days }])
    await client.query(`update deployment set status = 'paused' where id = $1`, [id])
    expect([(await read()).length, (await read(id)).length]).toEqual([0, 1])
  })

  test('degraded time is a part of uptime, and never of downtime', async () => {
    const { id } = await addDeployment(client)
    const samples = [{ isUp: true }, { isUp: true }, { isUp: true, isDegraded: true }, { isUp: false, isDegraded: true }]
    for (const [at, sample] of samples.entries()) await store.recordUptime([{ id, ...sample }], 10 * at, 99)
    const { rows } = await client.query('select up_ms::int, down_ms::int, degraded_ms::int from uptime_day where deployment_id = $1', [id])
    expect(rows).toEqual([{ up_ms: 20, down_ms: 10, degraded_ms: 10 }])
  })

  test('a deployment is live only with a target outside the local chains', async () => {
    const { id } = await addDeployment(client)
    expect(await store.liveDeployments([id], ['eip155:1', 'eip155:2'])).toEqual([])
    expect(await store.liveDeployments([id], ['eip155:2'])).toEqual([{ id, liveMs: 0, waivedRisks: [] }])
  })

  test('a restart does not put off the first alert scan, unless its time is stale or ahead', async () => {
    await store.saveInstance({ id: 'test', rosterSeed: word('01'), rosterSize: 1 }, 0)
    const schedule = store.scheduleFirstScan
    expect([await schedule(50, 0), await schedule(60, 50), await schedule(70, 51), await schedule(40, 0)]).toEqual([50, 50, 70, 40])
  })
})

test('secrets that are added never replace one of the same name', async () => {
  const secretOf = (name: string, host: string) => ({ owner: word('05'), name, sealed: new Uint8Array(1), keyId: 'key', hosts: [host] })
  await store.addSecrets([secretOf('A', 'old.example')], 1)
  expect(await store.addSecrets([secretOf('A', 'new.example'), secretOf('B', 'new.example')], 2)).toEqual(['B'])
  expect(await store.secrets(word('05'), ['A'])).toMatchObject([{ hosts: ['old.example'] }])
})
