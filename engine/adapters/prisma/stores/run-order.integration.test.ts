import { readFileSync } from 'node:fs'
import { zeroAddress } from 'viem'
import { afterAll, describe, expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { MESSAGES_LOST, SETTINGS_LOST } from '../../../protocol/health/open-items'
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
    kind: 'event',
    block: { number: 1, hash: word('01'), timeMs: 1 },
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

test('a run is found by the first bytes of its id, but only in its deployment', async () => {
  const [{ id, runs }, other] = [await addDeployment(client, { count: 2 }), await addDeployment(client)]
  const prefix = runs[1].id.slice(0, 28)
  const found = [store.runNumberByPrefix(id, prefix), store.runNumberByPrefix(other.id, prefix), store.runNumberByPrefix(id, '0xabcdef')]
  expect(await Promise.all(found)).toEqual([2, null, null])
})

test('the number of a run that was recovered from the nodes says nothing about its order', async () => {
  const { id, runs } = await addDeployment(client, { count: 2 })
  await client.query(`insert into recovered_call (run_id, slot, deployment_id, call) values ($1, 0, $2, '{}')`, [runs[1].id, id])
  expect(await store.runNumberByPrefix(id, runs[1].id.slice(0, 28))).toBeNull()
})

describe('calls that no run has recorded', () => {
  const chain = 'eip155:1'
  const callOf = (byte: string, fields = {}) => ({
    chain,
    runId: word(byte),
    slot: 0,
    receiver: '0x',
    hash: byte,
    timeMs: 10,
    delivered: true,
    work: byte,
    summary: byte,
    status: 'open',
    updatedMs: 10,
    matchedBy: null,
    hasKnownIds: false,
    ...fields,
  })
  const fenceOf = async (id: string) =>
    (await client.query('select run_id from open_item where deployment_id = $1 and closed_ms is null', [id])).rows[0]?.run_id

  test('only open ones hold calls, until runs account for all of them', async () => {
    const { id } = await addDeployment(client)
    await store.addUnknownCalls(id, [callOf('a0', { status: 'recalled', work: null, timeMs: 99 })], 1)
    expect([await fenceOf(id), await store.fenceSummary(id)]).toEqual([
      undefined,
      { hasUnknownCalls: true, newestOpenMs: null, hasUnreadable: false, hasOtherIds: false },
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

const insert = (table: string, row: object) =>
  client.query(`insert into ${table} (${Object.keys(row)}) values (${Object.keys(row).map((_, at) => `$${at + 1}`)})`, Object.values(row))
const setRun = (run: { id: string }, change: string) => client.query(`update run set ${change} where id = $1`, [run.id])
const addItem = (run: { id: string; number: number; deploymentId: string }, fields = {}) =>
  insert('open_item', {
    run_id: run.id,
    slot: -1,
    deployment_id: run.deploymentId,
    run_number: run.number,
    kind: 'trigger',
    reason: '',
    remedy: '',
    opened_ms: 7,
    ...fields,
  })

describe('deleting old runs', () => {
  /** Adds three runs that have ended, and are counted. The first is scheduled, and ended at 1000. */
  async function addOldRuns() {
    const { id, runs } = await addDeployment(client, { count: 3 })
    await client.query(`insert into usage (deployment_id, counted, unended, bytes) values ($1, 3, '{}', 0)`, [id])
    await client.query('update agreement set judged = true where run_id = any($1)', [runs.map((run) => run.id)])
    await setRun(runs[0], `trigger_key = 'cron:' || due_ms, ended_ms = 1000`)
    async function fateOfFirst() {
      await store.deleteRuns(0, 10_000, 100)
      const sql = `select 'kept' as fate from run where id = $1 union select 'id kept' from deleted_run where id = $1`
      return (await client.query(sql, [runs[0].id])).rows[0]?.fate ?? 'gone'
    }
    return { id, runs, fateOfFirst }
  }

  test.each([
    ['a call', 0, 2, 'kept'],
    ['a call, by a run that is gone', 0, 9, 'gone'],
    ['a trigger', -1, 2, 'gone'],
  ])('the fate of a run after the retry of %s', async (_, slot, retry, fate) => {
    const { runs, fateOfFirst } = await addOldRuns()
    await addItem(runs[0], { slot, closed_ms: 8, closed_as: 'retried', retry_run_id: runs[retry]?.id ?? word('ff') })
    expect(await fateOfFirst()).toBe(fate)
  })

  test.each([
    [1, 60_999, 'id kept'],
    [2, 60_999, 'id kept'],
    [1, 61_000, 'gone'],
    [0, 0, 'gone'],
  ])('if the search for calls of version %i has reached %i, a run’s fate is: %s', async (version, time_ms, fate) => {
    const { id, fateOfFirst } = await addOldRuns()
    await insert('call_scan', { deployment_id: id, chain: 'eip155:1', version, time_ms, searched_ms: 0 })
    expect(await fateOfFirst()).toBe(fate)
  })
})

test.each([
  [2, 30 * DAY_MS, true],
  [3, 7 * DAY_MS - 1, true],
  [3, 7 * DAY_MS, false],
])('whether the search for calls keeps its place for version %i, made %i ms later, is %s', async (n, laterMs, isKept) => {
  const [{ id }, chain] = [await addDeployment(client), 'eip155:1']
  await store.openCallScans(id, 1, [chain])
  await store.moveCallScans([id], chain, { number: 9n, timeMs: 9 })
  await insert('deployment_version', { deployment_id: id, n, bundle_cid: id, signed_act: {}, created_ms: 9 + laterMs })
  await store.openCallScans(id, n, [chain, 'eip155:2'])
  await store.openCallScans(id, 1, [chain])
  expect((await store.callScans([id])).toSorted((a, b) => a.chain.localeCompare(b.chain))).toMatchObject([
    { version: n, ...(isKept ? { block: 9n, timeMs: 9 } : { block: null, timeMs: 9 + laterMs }) },
    { block: null, timeMs: 9 + laterMs, searchedMs: 9 + laterMs - 7 * DAY_MS },
  ])
})

describe('the watermark of a queue', () => {
  const unended = 'ended_ms = null, due_ms = 50'

  test.each([
    [`status = 'due', turn = 'waiting'`, 50],
    [`status = 'due'`, 100],
    [`status = 'due', turn = 'waiting', act = '{}'`, 100],
    [`status = 'observing', turn = 'active'`, 50],
    [`status = 'attesting', turn = 'active'`, 50],
    [`status = 'settling', turn = 'active'`, 50],
    [`status = 'settling'`, 100],
    [`status = 'settling', turn = 'active', act = '{}'`, 100],
    [`status = 'settling', turn = 'passed', released = true`, 100],
  ])('with a run that has %s is %i', async (change, ms) => {
    const { id, runs } = await addDeployment(client, { count: 1 })
    await setRun(runs[0], `${unended}, ${change}`)
    expect([await store.queueWatermark(id, 100, 0), await store.queueWatermark(id, 40, 0)]).toEqual([ms, 40])
  })

  test('stays at a pending effect and at lost messages, but not at a failed message', async () => {
    const { id, runs } = await addDeployment(client, { count: 3 })
    await setRun(runs[0], `${unended}, status = 'settling', turn = 'passed', waits_for = 'effect_retry'`)
    await insert('effect', { run_id: runs[0].id, step: 'send', status: 'pending', created_ms: 0 })
    await setRun(runs[1], 'due_ms = 10')
    await addItem(runs[1])
    expect(await store.queueWatermark(id, 100, 0)).toBe(50)
    await setRun(runs[2], 'due_ms = 20')
    await addItem(runs[2], { key: MESSAGES_LOST })
    expect(await store.queueWatermark(id, 100, 0)).toBe(20)
    await client.query('update open_item set closed_ms = 8 where deployment_id = $1', [id])
    expect(await store.queueWatermark(id, 100, 0)).toBe(50)
  })

  test('of chain events is the oldest block time of the cursor, the sightings and the unfinished runs', async () => {
    const { id, runs } = await addDeployment(client, { count: 1 })
    const at = (timeMs: number) => ({ block: { timeMs } })
    await insert('chain_cursor', { deployment_id: id, chain: 'eip155:9', brick: 'chain-event', since_ms: 5, place: at(90) })
    expect(await store.queueWatermark(id, 100, 0)).toBe(90)
    await insert('sighting', { deployment_id: id, key: 'a', name: 'a', position: [1], input: at(80), until_ms: 1 })
    expect(await store.queueWatermark(id, 100, 0)).toBe(80)
    await setRun(runs[0], `${unended}, status = 'due', turn = 'waiting', input = '${JSON.stringify(at(70))}'`)
    expect(await store.queueWatermark(id, 100, 0)).toBe(70)
  })

  test('is unknown after a restore, until the nodes have returned theirs', async () => {
    const { id } = await addDeployment(client)
    expect(await store.queueWatermark(id, 100, 5)).toBeNull()
    await store.finishRecall({ id, requests: 0 }, 5)
    expect(await store.queueWatermark(id, 100, 5)).toBe(100)
  })
})

test.each([
  ['observing', 'precondition', {}, 'precondition'],
  ['observing', 'precondition', { waitsFor: null }, null],
  ['observing', 'precondition', { to: 'attesting' }, null],
  ['observing', 'precondition', { waitsFor: 'owner' }, 'owner'],
  ['observing', 'owner', { waitsFor: 'precondition' }, 'owner'],
  ['observing', 'owner', { to: 'cancelled', endedMs: 2 }, null],
  ['settling', 'effect_retry', { waitsFor: 'relayer' }, 'effect_retry'],
  ['settling', 'effect_retry', { waitsFor: 'effect_attempt', retryingSinceMs: 1 }, 'effect_attempt'],
  ['settling', 'effect_retry', { endedMs: null }, null],
])('a run that is %s and waits for %s, after the change %j, waits for %s', async (status, waitsFor, change, expected) => {
  const [run] = (await addDeployment(client, { count: 1 })).runs
  const retrying = status === 'settling' ? 1 : null
  await setRun(run, `kind = 'event', status = '${status}', waits_for = '${waitsFor}', ended_ms = null, retrying_since_ms = ${retrying}`)
  await client.query('select advance_run($1::jsonb)', [{ run: run.id, from: [status], atMs: 2, ...change }])
  expect((await client.query('select waits_for from run where id = $1', [run.id])).rows).toEqual([{ waits_for: expected }])
})

test('a transfer records the paydays that it may have missed, and a new owner ends what the former one has handed out', async () => {
  const id = word('d1')
  const version = { n: 1, bundleId: id, bundleText: '' }
  const apply = (owner: string, nonce: number, seen: unknown, fields: object) =>
    store.applyAct({
      signed: { act: { instance: 'test', action: 'deploy', owner, nonce }, signature: '0x' },
      message: '',
      atMs: 50,
      balancePha: 0,
      seen,
      deployment: { id, status: 'running', stakePha: 1, nextMs: null, paydaysFromMs: 20, ...fields },
    })
  expect(await apply(word('d2'), 1, undefined, { version })).toBe('applied')
  for (const member of ['d2', 'd4']) {
    await insert('member', { id: member, name: member, role: 'admin', wallet: word(member), created_ms: 0 })
    for (const kind of ['invitation', 'node_invitation', 'link'])
      await insert('pass', { id: `${member} ${kind}`, kind, hash: `${member} ${kind}`, name: '', maker_id: member, created_ms: 0 })
  }
  expect(await apply(word('d3'), 2, await store.deployment(id), {})).toBe('applied')
  const ended = await client.query('select id from pass where ended_ms = 50 order by id')
  expect(ended.rows.map((pass) => pass.id)).toEqual(['d2 invitation', 'd2 link', 'd2 node_invitation'])
  const paydays = await client.query('select from_ms::int, until_ms::int, cause from payday where deployment_id = $1', [id])
  expect(paydays.rows).toEqual([{ from_ms: 20, until_ms: 50, cause: 'transfer' }])
})

test.each([
  ['only the next nonce is too high', { 5: 'open', 6: 'open' }, { released: 0, next: 7, kept: [5, 6] }],
  ['open nonces follow a missing one', { 5: 'open', 7: 'open', 8: 'open' }, { released: 2, next: 6, kept: [5] }],
  ['the first nonce after the missing one is mined', { 7: 'mined', 8: 'open' }, { released: 0, next: 9, kept: [7, 8] }],
  ['a later nonce is mined', { 7: 'open', 8: 'mined' }, { released: 0, next: 9, kept: [7, 8] }],
])('a node has mined 5 nonces, and a gap is closed only if it does not lag: %s', async (chain, statuses, expected) => {
  const account = { chain, address: zeroAddress }
  await store.openAccount({ ...account, nextNonce: 9, genesis: word('01') })
  for (const [nonce, status] of Object.entries(statuses))
    await insert('nonce', { ...account, nonce, purpose: 'feed', ref: nonce, status, '"to"': zeroAddress, data: '0x', created_ms: 0 })
  const released = await store.closeGap(account, 5)
  const { rows } = await client.query('select nonce from nonce where chain = $1 order by 1', [chain])
  const next = (await store.account(chain, zeroAddress))?.nextNonce
  expect({ released, next, kept: rows.map(({ nonce }) => nonce) }).toEqual(expected)
})

test('the releases of held values outlast a pause, and end with their version', async () => {
  const [id, owner] = [word('e1'), word('e2')]
  const versionOf = (n: number) => ({ version: { n, bundleId: id, bundleText: '' } })
  async function releasesAfter(action: string, nonce: number, fields: object) {
    const signed = { act: { instance: 'test', action, owner, nonce }, signature: '0x' }
    const deployment = { id, status: 'running', stakePha: 1, nextMs: null, ...fields }
    expect(await store.applyAct({ signed, message: '', atMs: 50, balancePha: 0, deployment })).toBe('applied')
    return (await client.query('select releases from deployment where id = $1', [id])).rows[0].releases
  }
  await releasesAfter('deploy', 1, versionOf(1))
  await client.query(`update deployment set releases = '["release"]' where id = $1`, [id])
  expect(await releasesAfter('pause', 2, { status: 'paused' })).toEqual(['release'])
  expect(await releasesAfter('upgrade', 3, versionOf(2))).toBeNull()
})

test('a version without a graph, as a transfer stores it, keeps the newest graph of the same bundle', async () => {
  const [id, owner] = [word('f1'), word('f2')]
  const versions = [['a', { name: 'First' }], ['a', { name: 'Second' }], ['b'], ['a']]
  const stored = []
  for (const [index, [bundleId, drawing]] of versions.entries()) {
    const n = index + 1
    const signed = { act: { instance: 'test', action: n === 1 ? 'deploy' : 'upgrade', owner, nonce: n }, signature: '0x' }
    const deployment = { id, status: 'running', stakePha: 1, nextMs: null, version: { n, bundleId, bundleText: '', drawing } }
    await store.applyAct({ signed, message: '', atMs: 50, balancePha: 0, deployment })
    stored.push(await store.drawingText(id, n))
  }
  expect(stored).toEqual(['{"name":"First"}', '{"name":"Second"}', undefined, '{"name":"Second"}'])

  // A migration does the same for the transfers that are already stored.
  await client.query('delete from drawing where deployment_id = $1 and n = 4', [id])
  await client.query(readFileSync('prisma/migrations/20270109123000_drawings_of_transfers/migration.sql', 'utf8'))
  expect(await Promise.all([1, 2, 3, 4].map((n) => store.drawingText(id, n)))).toEqual(stored)
})

test('the activity has the controllers, the checked problems, the oldest failing effect and the items that are work', async () => {
  const { id, runs } = await addDeployment(client, { count: 3 })
  await insert('owner', { key: id, balance_pha: 0, created_ms: 0 })
  await client.query(`insert into owner_act values ($1, 0, 'deploy', '{}', '', '', 0)`, [id])
  await client.query('update deployment set owner_key = id, nonce = 0 where id = $1', [id])
  const setTerms = (terms: object) =>
    client.query('update deployment_version set signed_act = $2 where deployment_id = $1', [id, { act: { terms } }])
  await setTerms({})
  expect(await store.deploymentActivity([id])).toMatchObject([
    { controlledChains: [], needsEnclaves: false, checked: [], retryingSinceMs: null, openItems: [], repeatFromMs: null },
  ])
  const chains = { 'eip155:1': { controller: zeroAddress }, 'eip155:2': { controller: `0x${'01'.repeat(20)}` }, 'eip155:3': {} }
  await setTerms({ chains, enclave: {} })
  const problem = { cause: 'engine_down', subject: '', message: 'It is down.' }
  await store.saveCheckedProblems([[id, [{ ...problem, cause: 'of_a_later_release' }, problem]]])
  for (const [at, fields] of [{ key: SETTINGS_LOST, opened_ms: 1 }, { key: MESSAGES_LOST }, { opened_ms: 9 }].entries()) {
    await addItem(runs[at], fields)
    await insert('effect', { run_id: runs[at].id, step: 'send', status: 'pending', created_ms: 0, failing_since_ms: 30 - at })
  }
  await setRun(runs[1], 'due_ms = 5000')
  expect(await store.deploymentActivity([id])).toMatchObject([
    {
      controlledChains: ['eip155:2'],
      needsEnclaves: true,
      checked: [problem],
      retryingSinceMs: 28,
      openItems: [{ cause: 'unknown', count: 2, oldestMs: 7 }],
      repeatFromMs: 5_000,
    },
  ])
})
