import { once } from 'node:events'
import { json } from 'node:stream/consumers'
import type { Client } from 'pg'
import { numberToHex, zeroAddress } from 'viem'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import cron from '../../../bricks/cron'
import deviation from '../../../bricks/deviation'
import feedWrite from '../../../bricks/feed-write'
import httpFetch from '../../../bricks/http-fetch'
import jsonSelect from '../../../bricks/json-select'
import median from '../../../bricks/median'
import newBlock from '../../../bricks/new-block'
import notify from '../../../bricks/notify'
import { systemClock } from '../../adapters/clock/system-clock'
import { createEvmChain } from '../../adapters/evm/create-evm-chain'
import { type ClosableHttp, createHttp } from '../../adapters/http'
import { type Loopback, startLoopback } from '../../adapters/http/loopback.fixture'
import { connect } from '../../adapters/prisma/connect'
import { type CursorChange, createStore, type Store } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import { secretVault } from '../../adapters/vault/secret-keys'
import type { RunEnd } from '../../protocol/record/statuses'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { toQueuedSighting } from '../chain-triggers/deps'
import { assessDeployments } from '../health/assess-deployments'
import { backupsCheck } from '../health/checks/backups'
import { createHeartbeat } from '../health/sample-uptime'
import { skippedRun } from '../runs/new-run'
import { bundleOf, feedGraph, termsOf } from '../testing/installation.fixture'
import { createManualClock } from '../testing/test-clock.fixture'
import { alertCases } from '../use-cases/alerts'
import { secretCases } from '../use-cases/secrets'
import { type AlertDeps, createAlertScanner, startAlertLoop } from './alert-loop'
import { createStandbyPoll } from './standby'

const MINUTE = 60_000
const owner = `0x${'a1'.repeat(32)}` as const
const id = `0x${'d1'.repeat(32)}` as const
const catalogue = catalogueOf([cron, httpFetch, jsonSelect, median, deviation, feedWrite, notify, newBlock])
const node = (id: string, version = 1, config = {}) => ({ id, brick: id, version, config, position: { x: 0, y: 0 } })
const wire = (from: string, out: string, to: string, into: string) => ({ from: { node: from, port: out }, to: { node: to, port: into } })
/** Every hour, 28 minutes after the tests begin; written when it moved, or once an hour. */
const { compiled } = compile(
  graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Feed',
    nodes: [
      node('cron', 1, { expression: '0 * * * *' }),
      node('http-fetch', httpFetch.version, { url: 'https://api.example.com/price' }),
      node('json-select', jsonSelect.version, { path: '$.price', as: 'decimal' }),
      node('median', median.version),
      node('deviation', deviation.version, { heartbeatMs: 60 * MINUTE }),
      node('feed-write', feedWrite.version),
    ],
    wires: [
      wire('cron', 'run', 'http-fetch', 'run'),
      wire('http-fetch', 'body', 'json-select', 'json'),
      wire('json-select', 'value', 'median', 'value'),
      wire('median', 'value', 'deviation', 'value'),
      wire('deviation', 'value', 'feed-write', 'value'),
      wire('deviation', 'pass', 'feed-write', 'run'),
    ],
    meta: {},
  }),
  catalogue,
)
const vault = secretVault(() => [`0x${'77'.repeat(32)}`])

let database: TestDatabase
let client: Client
let store: Store
let hook: Loopback
let http: ClosableHttp
let told: { message: string; key: unknown }[]
let status: number
let nowMs: number
let deps: AlertDeps

beforeEach(async () => {
  database = await createTestDatabase()
  client = await connect(database.url)
  store = createStore(database.url, { connections: 3 })
  told = []
  status = 200
  nowMs = 1_795_357_920_000
  hook = await startLoopback((request, response) => {
    let body = ''
    request.on('data', (chunk: Buffer) => (body += chunk))
    request.on('end', () => {
      if (status === 200) told.push({ message: JSON.parse(body).message, key: request.headers['idempotency-key'] })
      response.writeHead(status).end('{}')
    })
  })
  const clock = { ...systemClock, nowMs: () => nowMs }
  http = createHttp({ clock, allow: () => true })
  const mail = { send: async () => {} }
  deps = { store, catalogue, clock, chains: new Map(), substrateChains: new Map(), secrets: vault, http, mail, log: () => {} }
  if (!compiled) throw new Error('The test’s graph does not compile.')
  const bundle = makeBundle(compiled)
  await client.query('insert into owner (key, balance_pha, created_ms) values ($1, 0, 0)', [owner])
  await client.query(
    `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ($1, 0, 'deploy', '{}', '', '', 0)`,
    [owner],
  )
  await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [bundle.id, bundle.text])
  await client.query(
    `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ($1, $2, 0, 'ETH/USD feed', 'running', 1, 1, $3, $3)`,
    [id, owner, nowMs],
  )
  await client.query(`insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $2, '{}', 0)`, [
    id,
    bundle.id,
  ])
})
afterEach(async () => {
  await Promise.all([client.end(), http.close(), hook.close()])
  await store.close()
  await database.drop()
})

let endedRuns = 0

/** A run that ended, as the engine leaves it. */
async function end(how: RunEnd, reason = 'the median of 5 of 7', { code = 'agreement_shortfall', hasAgreed = false } = {}) {
  const run = numberToHex(++endedRuns, { size: 32 })
  await client.query(
    `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, reason, created_ms, ended_ms)
      values ($1, (select count(*) + 1 from run), $2, 1, $1, '{}', 0, 0, $3, $4, $5, $5)`,
    [run, id, how, reason, nowMs],
  )
  if (hasAgreed) await client.query(`insert into agreement (run_id, set_hash, agreement, created_ms) values ($1, '', '{}', 0)`, [run])
  const data = { end: how, reason, ...(how === 'refused' ? { code, remedy: 'Look at the sources.' } : {}) }
  await client.query(`insert into event (run_id, seq, type, data, at_ms) values ($1, 1, 'run.ended', $2, $3)`, [run, data, nowMs])
  return run
}
/** A minute passes, at whose end an engine looks that has only just begun. */
async function look(minutes = 1) {
  nowMs += minutes * MINUTE
  // A chain trigger that works keeps checking its chain.
  await client.query('update chain_cursor set place = $1', [
    { digest: id, from: 2, block: { number: 1, hash: id, timeMs: 0 }, lookedMs: nowMs },
  ])
  await createAlertScanner(deps).fullScan()
}
const cases = () => alertCases(deps, vault)

test('the web app alerts once after three minutes without an engine, and the returning engine sends the recovery', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: `${hook.origin}/hook` }, 'https://oracle.example')
  await look()
  told = []
  const poll = createStandbyPoll(store, createAlertScanner({ ...deps, isStandby: true }).fullScan)
  async function standBy(minutes: number) {
    for (let minute = 0; minute < minutes; minute++, nowMs += MINUTE) await poll()
  }
  // An engine, an outage of the database and a restored copy’s hold each restart the count.
  await standBy(3)
  const engine = await store.join()
  await standBy(1).finally(() => engine.close())
  await expect.poll(() => store.engines()).toBe(0)
  await standBy(3)
  vi.spyOn(store, 'engines').mockRejectedValueOnce(new Error('The database is down.'))
  await standBy(4)
  const held = { backupMs: 0, restoredMs: nowMs, state: 'held' }
  await client.query(`insert into instance (id, roster_seed, roster_size, created_ms, restore) values ('', '', 1, 0, $1)`, [held])
  await standBy(1)
  await client.query('delete from instance')
  await standBy(3)
  expect(told).toEqual([])
  await standBy(1)
  expect(told).toMatchObject([{ message: expect.stringContaining('No engine is running') }])
  await standBy(2)
  expect(told).toHaveLength(1)
  // Only an engine records incidents.
  expect((await client.query('select kind from incident')).rows).toEqual([])
  await end('settled')
  await look()
  await look()
  expect(told.slice(1)).toMatchObject([{ message: expect.stringContaining('An engine is running again.') }])
})

test('an engine that crashes every 40 seconds still scans, but its first start does not', async () => {
  await client.query(`insert into instance (id, roster_seed, roster_size, created_ms) values ('', '', 1, 0)`)
  const scans = vi.spyOn(store, 'deploymentActivity')
  async function runFor40Seconds() {
    const [endMs, crash] = [nowMs + 40_000, new EventTarget()]
    async function sleep(ms: number, { loop }: { loop: AbortSignal }) {
      nowMs += ms
      if (nowMs < endMs) return
      crash.dispatchEvent(new Event('crash'))
      await once(loop, 'abort')
    }
    const alerts = startAlertLoop({ ...deps, clock: { ...deps.clock, monotonicMs: () => nowMs, sleep } })
    await once(crash, 'crash')
    await alerts.stop()
    return scans.mock.calls.length
  }
  expect([await runFor40Seconds(), await runFor40Seconds(), await runFor40Seconds(), await runFor40Seconds()]).toEqual([0, 1, 1, 2])
})

test('the first full scan is a minute after a start, and the next a minute later', async () => {
  await client.query(`insert into instance (id, roster_seed, roster_size, created_ms) values ('', '', 1, 0)`)
  const scans = vi.spyOn(store, 'deploymentActivity')
  const clock = createManualClock(nowMs)
  const alerts = startAlertLoop({ ...deps, clock })
  const counts = []
  for (const ms of [59_999, 1, 59_999, 1]) {
    await clock.advance(ms)
    counts.push(scans.mock.calls.length)
  }
  await alerts.stop()
  expect(counts).toEqual([0, 1, 1, 2])
})

test('an owner is told once that runs keep failing, and once that it is over, by whatever engine', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: `${hook.origin}/hook/private` }, 'https://oracle.example/phat')
  await createAlertScanner(deps).quickScan()
  expect(told).toMatchObject([{ message: expect.stringContaining('test message') }])
  expect(await cases().listDestinations(owner)).toMatchObject([{ deployment: null, host: hook.host, sentMs: nowMs, problem: null }])
  expect(await secretCases(deps, vault).listSecrets(owner)).toEqual([])

  for (let runs = 0; runs < 5; runs++) await end('refused', '2 of 7 agree')
  for (let minute = 0; minute < 3; minute++) await look()
  expect(told).toHaveLength(2)
  expect(told[1]?.message).toBe(
    `Alert: ETH/USD feed\n2 of 7 agree. Results are not being delivered. 5 runs in a row did not succeed. Look at the sources.\nhttps://oracle.example/phat/deployments/${id}#finding-runs`,
  )
  await end('settled')
  for (let minute = 0; minute < 3; minute++) await look()
  expect(told).toHaveLength(3)
  expect(told[2]?.message).toBe(`Recovered: ETH/USD feed\nRuns succeed again.\nhttps://oracle.example/phat/deployments/${id}`)
  expect(new Set(told.map(({ key }) => key)).size).toBe(3)
  const { rows } = await client.query('select kind, runs, (ended_ms - started_ms)::int as ms from incident')
  expect(rows).toEqual([{ kind: 'agreement_shortfall', runs: 5, ms: 4 * MINUTE }])
})

test('the owner’s threshold counts failures of any kind, and only a newer run that reached agreement ends them', async () => {
  deps.publicUrl = 'https://public.example'
  await expect(cases().putAlertThreshold(owner, null, 3)).rejects.toMatchObject({ code: 'alert_channel_missing' })
  expect(await cases().hasDestination(owner, id)).toBe(false)
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin }, 'http://127.0.0.1:3000')
  await cases().putAlertThreshold(owner, null, 3)
  expect(await cases().putDestination(owner, id, { channel: 'webhook', url: hook.origin })).toMatchObject({ failures: 3 })
  expect(await cases().hasDestination(owner, id)).toBe(true)
  await client.query('delete from notice')
  const scanner = createAlertScanner(deps)
  const poll = async () => (await scanner.isQuickScanDue()) && scanner.quickScan().then(() => true)

  const slowRun = await end('cancelled')
  await end('refused', 'first', { code: 'http_status' })
  const slowRunInStreak = await end('cancelled')
  await end('partly_settled')
  expect(await poll()).toBe(false)
  await end('refused', `Base cannot be reached at key.node.example: ${'x'.repeat(5_000)}`)
  expect([await poll(), await poll()]).toEqual([true, false])
  expect(messages()).toEqual([
    expect.stringMatching(
      /^Alert: .*\nBase cannot be reached at \[hidden\]:… .* 3 runs in a row did not succeed\. Base cannot be reached at \[hidden\]: x.{1,1500}\nhttps:\/\/public\.example\/deployments/,
    ),
  ])

  for (const run of [slowRun, slowRunInStreak])
    await client.query(`insert into event (run_id, seq, type, data, at_ms) values ($1, 2, 'run.ended', '{"end": "settled"}', 0)`, [run])
  expect((await client.query('select runs from failing')).rows).toEqual([{ runs: 2 }])
  await end('skipped', 'The gas budget is used up.')
  expect(await poll()).toBe(false)
  await end('skipped', 'moved 0.1 %', { hasAgreed: true })
  expect([await poll(), await poll()]).toEqual([true, false])
  expect(messages().slice(1)).toEqual([expect.stringMatching(/^Recovered: /)])
})

test('a feed that is written no more is told where its deployment has a place of its own; who pauses it is told nothing', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: 'https://hooks.example.com/all' })
  await cases().putDestination(owner, id, { channel: 'slack', url: `${hook.origin}/services/T0/B0/XYZ` })
  await client.query(`delete from notice`)
  nowMs += 29 * MINUTE
  await end('settled')
  await look()
  expect(await store.alerts(id)).toEqual([])
  await look(2)
  // Slack takes the same road with another body.
  expect(await store.alerts(id)).toMatchObject([{ code: 'feed_stopped', state: 'told', problem: null }])
  await client.query(`update deployment set status = 'paused'`)
  await look()
  expect(await store.alerts(id)).toEqual([])
  expect(told).toHaveLength(1)
})

test('a message that is not taken is shown with why, without what is private, and is sent later', async () => {
  status = 404
  await cases().putDestination(owner, null, { channel: 'webhook', url: `${hook.origin}/hook/private` })
  for (let runs = 0; runs < 5; runs++) await end('refused')
  await look()
  const [place] = await cases().listDestinations(owner)
  expect(place).toMatchObject({ sentMs: null, problem: expect.stringContaining('answered 404') })
  const [alert] = await store.alerts(id)
  expect(alert).toMatchObject({ state: 'new', tries: 1, problem: expect.stringContaining('answered 404') })
  expect(JSON.stringify([place, alert])).not.toContain('private')
  status = 200
  await look(2)
  expect(told).toHaveLength(2)
  expect(await store.alerts(id)).toMatchObject([{ state: 'told', problem: null }])
})

test('what befalls many deployments at once comes as one message', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await createAlertScanner(deps).quickScan()
  for (let nonce = 1; nonce <= 30; nonce++) {
    const other = `0x${nonce.toString(16).padStart(64, '0')}`
    await client.query(
      `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ($1, $2, 'deploy', '{}', '', '', 0)`,
      [owner, nonce],
    )
    await client.query(
      `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
        values ($1, $2, $3, 'Feed ' || $3::int, 'running', 1, 1, 0, 0)`,
      [other, owner, nonce],
    )
    await client.query(
      `insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) select $1, 1, bundle_cid, '{}', 0 from deployment_version limit 1`,
      [other],
    )
  }
  await look()
  await look()
  expect(told).toHaveLength(2)
  expect(told[1]?.message).toMatch(
    /^Alerts: 30 new, 0 recovered\n(?:- Alert: Feed \d+\. The sources have not been read.*\n){10}and 20 more\n\/deployments$/,
  )
})

test('a place that cannot work is refused before it is kept', async () => {
  for (const settings of [{ channel: 'telegram' }, { channel: 'email', from: 'a@b.example' }, { channel: 'pigeon' }, { url: 'hooks' }])
    await expect(cases().putDestination(owner, null, settings)).rejects.toMatchObject({ code: 'notify_incomplete' })
  await expect(cases().putDestination(`0x${'b2'.repeat(32)}`, id, { url: hook.origin })).rejects.toMatchObject({ code: 'act_foreign' })
  expect(await cases().listDestinations(owner)).toEqual([])
})

test('an owner is told once of each thing that an admin does', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: `${hook.origin}/hook/private` })
  await look()
  async function toldOf(next: 'running' | 'paused' | 'closed', reason?: string) {
    const seen = await store.deployment(id)
    if (!seen) throw new Error('The test’s deployment is gone.')
    const operatorStop = next === 'running' || reason === undefined ? null : { status: next, reason, atMs: nowMs, ownerPaused: false }
    await store.applyStop({ seen, status: next, operatorStop, nextMs: null, cancel: null, atMs: nowMs })
    told = []
    for (let minute = 0; minute < 3; minute++) await look()
    return told.map(({ message }) => message)
  }
  for (const after of ['running', 'paused'] as const) {
    expect(await toldOf('paused', 'Too much gas.')).toEqual([
      expect.stringContaining('An admin has paused the deployment: “Too much gas.”'),
    ])
    expect(await toldOf(after)).toEqual([expect.stringContaining('An admin has lifted the pause.')])
  }
  expect(await toldOf('paused', 'Again.')).toHaveLength(1)
  expect(await toldOf('closed', 'No answer.')).toEqual([
    expect.stringContaining('closed the deployment: “No answer.” Its stake was returned'),
  ])
  await look(8 * 24 * 60)
  expect([told.length, await store.alerts(id)]).toEqual([1, []])
})

test('an unconfirmed restore alerts the owner of a running deployment once', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await store.saveInstance({ id: 'here', rosterSeed: '0x00', rosterSize: 1 }, 0)
  await client.query('update instance set restore = $1', [{ backupMs: 0, restoredMs: nowMs, state: 'unconfirmed' }])
  await look(1)
  await look(1)
  expect(messages().filter((message) => message.includes('restored from a backup'))).toHaveLength(1)
})

/** Gives the deployment operators, and returns a function that lets a minute pass in which all but the named ones poll. */
async function useOperators(...names: string[]) {
  const operators = names.map((name, index) => ({ name, address: numberToHex(index + 1, { size: 20 }) }))
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query(`delete from notice; update deployment set founders = '[]'`)
  await client.query('update deployment_version set signed_act = $1', [{ act: { terms: { committee: { operators } } } }])
  for (const operator of operators) await store.saveOperator({ ...operator, source: 'added' }, nowMs)
  return async (scanner: ReturnType<typeof createAlertScanner>, ...offline: string[]) => {
    nowMs += MINUTE
    await client.query('update operator set seen_ms = $1 where name <> all($2)', [nowMs, offline])
    await scanner.fullScan()
  }
}

test('a deployment fails once a quorum of its nodes has been offline for a minute', async () => {
  const minute = await useOperators('North', 'East', 'South', 'West')
  const scanner = createAlertScanner(deps)
  await minute(scanner)
  for (const isFailing of [false, true]) {
    await minute(scanner, 'East', 'West')
    expect((await health())?.problem?.cause === 'operators_offline').toBe(isFailing)
  }
})

test('a committee without a spare member is reported once, and restarts neither raise nor end the alert', async () => {
  const minute = await useOperators('North', 'East', 'South', 'West')
  const scanner = createAlertScanner(deps)
  for (const offline of [['North', 'East', 'South', 'West'], [], ['North'], ['East'], ['West']]) await minute(scanner, ...offline)
  expect(told).toEqual([])
  await minute(scanner, 'West')
  const text = 'Operators available: 3 of 4. A run needs 3, so one more failure stops the deployment. West is offline.'
  expect(messages()).toEqual([expect.stringContaining(text)])
  expect(await store.tallies(nowMs, 5)).toMatchObject({ degraded: 1 })

  const restarted = createAlertScanner(deps)
  await minute(restarted, 'East', 'West')
  expect(await store.alerts(id)).toMatchObject([{ state: 'told', text: expect.stringContaining('succeed. East and West are offline.') }])
  await end('refused')
  await minute(restarted)
  expect(told).toHaveLength(1)
  await end('settled')
  await minute(restarted)
  expect(messages().slice(1)).toEqual([expect.stringContaining('a member to spare again')])
  expect((await client.query('select (ended_ms - started_ms)::int as ms from incident')).rows).toEqual([{ ms: 3 * MINUTE }])
})

test.each([
  [1, 1],
  [2, 1],
  [3, 1],
  [7, 2],
])('a committee of %i is reported once %i of its members are missing', async (n, limit) => {
  const names = Array.from({ length: n }, (_, index) => `Operator ${index}`)
  const minute = await useOperators(...names)
  const scanner = createAlertScanner(deps)
  for (const missing of [limit - 1, limit - 1, limit]) await minute(scanner, ...names.slice(0, missing))
  expect(told).toEqual([])
  await minute(scanner, ...names.slice(0, limit))
  expect(told).toHaveLength(1)
})

test('an engine outage is one incident and counts as downtime, but a clock step, a wrong clock or a pause is none', async () => {
  let monotonicMs = 0
  const engine = (offsetMs = 0) =>
    createHeartbeat({ store, log: deps.log, clock: { ...systemClock, nowMs: () => Date.now() + offsetMs, monotonicMs: () => monotonicMs } })
  /** Makes the stored heartbeat older, and returns the outages after the engines’ next heartbeats. */
  async function outagesAfter(gapMs: number, ...engines: (() => Promise<void>)[]) {
    await client.query('delete from incident; delete from uptime_day')
    await client.query('update engine_heartbeat set seen_ms = seen_ms - $1', [gapMs])
    await Promise.all(engines.map((beat) => beat()))
    const { rows } = await client.query(`select ((ended_ms - started_ms) / 60000)::int as minutes,
      (select sum(down_ms) from uptime_day) = ended_ms - started_ms as "isDowntime" from incident where kind = 'engine_outage'`)
    return rows
  }
  await client.query('update deployment set updated_ms = 0')
  const running = engine()
  expect(await outagesAfter(0, running), 'the first start').toEqual([])
  expect(await outagesAfter(10_000, engine()), 'a quick restart').toEqual([])
  expect(await outagesAfter(0, engine(60 * MINUTE), engine(-60 * MINUTE)), 'engines with wrong clocks').toEqual([])
  expect(await outagesAfter(60 * MINUTE, running), 'a clock step').toEqual([])
  expect(await outagesAfter(2 * MINUTE, engine(), engine()), 'a kill').toEqual([{ minutes: 2, isDowntime: true }])
  monotonicMs += 3 * MINUTE
  expect(await outagesAfter(3 * MINUTE, running), 'a hang').toEqual([{ minutes: 3, isDowntime: true }])
  await client.query('update deployment set updated_ms = $1', [Date.now() - MINUTE])
  expect(await outagesAfter(5 * MINUTE, engine()), 'a resume meanwhile').toEqual([{ minutes: 1, isDowntime: true }])
  await client.query(`update deployment set status = 'paused'`)
  expect(await outagesAfter(5 * MINUTE, engine()), 'a pause').toEqual([])
})

test('each failover sends one alert, before and after a dismissal, except for a deployment that was created later', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query('delete from notice')
  await store.saveInstance({ id: 'here', rosterSeed: '0x00', rosterSize: 1 }, 0)
  async function titlesAfter(change: Promise<unknown>) {
    await change
    await look()
    await look()
    return told.splice(0).map(({ message }) => message.split(':')[0])
  }
  const failOver = (noticedMs = nowMs) =>
    client.query('update instance set failovers = failovers || $1::jsonb', [{ intactUntilMs: noticedMs - MINUTE, noticedMs }])
  expect(await titlesAfter(failOver(nowMs - 1))).toEqual([])
  expect(await titlesAfter(failOver())).toEqual(['Alert'])
  expect(await titlesAfter(failOver())).toEqual(['Alert'])
  expect(await titlesAfter(store.dismissFailovers(nowMs))).toEqual(['Recovered', 'Recovered'])
  expect(await titlesAfter(failOver())).toEqual(['Alert'])
})

/** The deployment follows a chain, and what an engine writes down of that. */
async function followChain() {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query('delete from notice')
  const bundle = bundleOf(feedGraph('https://api.example.com', { brick: 'new-block', config: {} }))
  await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [bundle.id, bundle.text])
  await client.query('update deployment_version set bundle_cid = $1', [bundle.id])
  await client.query(`insert into chain_cursor (deployment_id, chain, brick, since_ms) values ($1, 'eip155:31337', 'new-block', 0)`, [id])
  const own = { deployment: id, version: 1 }
  const keep = (change: Partial<CursorChange>) => store.enqueueSightings([{ ...own, sinceMs: 0, sighted: [], ...change }])
  const skip = (code: string) =>
    keep({ gap: skippedRun({ ...own, triggerKey: code, input: null, dueMs: nowMs, atMs: nowMs }, { code, reason: `It is ${code}.` }) })
  return { keep, skip }
}
const messages = () => told.map(({ message }) => message)
const health = async () => (await assessDeployments(deps, { ids: [id], isEngineUp: true })).get(id)

test('open items raise an alert of their own at once, which lasts through later successes until none is left', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query('delete from notice')
  const scanner = createAlertScanner(deps)
  const poll = async () => (await scanner.isQuickScanDue()) && scanner.quickScan().then(() => true)
  for (let runs = 0; runs < 5; runs++) await end('refused', '2 of 7 agree')
  expect([await poll(), await poll()]).toEqual([true, false])

  nowMs += 3 * MINUTE
  const runId = await end('failed')
  await client.query(
    `insert into open_item (run_id, slot, deployment_id, run_number, kind, reason, remedy, opened_ms)
      select $1, slot, $2, 6, 'call', 'the call reverted', '', $3 from generate_series(0, 1200) slot`,
    [runId, id, nowMs],
  )
  expect([await poll(), await poll()]).toEqual([true, false])
  await end('settled')
  await look()
  expect(await health()).toMatchObject({ state: 'failing', problem: { cause: 'open_items' }, openItems: { count: 1000 } })
  expect(await store.tallies(nowMs, 5)).toMatchObject({ openItems: 1201 })
  await store.dismissOpenItems(id, { runId, slot: 0 }, nowMs)
  expect(await poll()).toBe(false)
  await store.dismissOpenItems(id, { openedUntilMs: nowMs, total: 1200 }, nowMs)
  expect([await poll(), await poll()]).toEqual([true, false])
  expect(messages().map((message) => message.split('\n')[1])).toEqual([
    expect.stringContaining('5 runs in a row did not succeed.'),
    expect.stringContaining('1,000 or more items are open. This work waits for you. Run 6: The call reverted.'),
    'Runs succeed again.',
    'No item is open any more.',
  ])
})

test('a new cause alerts at once behind more items than are counted, also if its items are payments', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query('delete from notice')
  const scanner = createAlertScanner(deps)
  const poll = async () => (await scanner.isQuickScanDue()) && scanner.quickScan().then(() => true)
  const runId = await end('settled')
  await client.query(
    `insert into open_item (run_id, slot, deployment_id, run_number, kind, cause, reason, remedy, opened_ms)
      select $1, slot, $2, 1, 'call', 'delivery_reverted', 'the call reverted', '', $3 from generate_series(0, 1200) slot`,
    [runId, id, nowMs],
  )
  expect([await poll(), await poll()]).toEqual([true, false])

  await client.query(
    `insert into payment (deployment_id, chain, safe, job, key, variant, state, cause, description, reason, remedy, is_polled, item_run_id,
        item_run_number, item_slot, opened_ms, reported_by, created_ms)
      select $2, '', '', '', n, '', 'held', 'row_dropped', '', 'row ' || n || ' has left', '', true, $1, 1, 600000 + n, $3, '{}', $3
      from generate_series(1, 5) n`,
    [runId, id, nowMs],
  )
  expect([await poll(), await poll()]).toEqual([true, false])
  nowMs += MINUTE
  await client.query('delete from payment')
  expect([await poll(), await poll()]).toEqual([true, false])
  expect(messages().map((message) => message.split('\n')[1])).toEqual([
    expect.stringContaining('1,000 or more items are open. This work waits for you. Run 1: The call reverted.'),
    expect.stringContaining('5 items are open for this cause, and 1,000 or more in all. This work waits for you. Run 1: Row 1 has left.'),
    'The items with the cause row_dropped are gone. Other items are still open.',
  ])
})

test('a queued run is late after five minutes and alerts with its reason a minute later, and its wait does not make it stuck', async () => {
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  await client.query('delete from notice')
  const run = numberToHex(++endedRuns, { size: 32 })
  await client.query(
    `insert into run (id, number, deployment_id, version, trigger_key, input, due_ms, epoch, status, turn, reason, created_ms)
      values ($1, 1, $2, 1, $1, '{}', 0, 0, 'due', 'active', 'Waiting until Base responds.', $3)`,
    [run, id, nowMs],
  )
  await look(5.9)
  expect([(await health())?.problem?.cause, messages()]).toEqual(['queue_delayed', []])
  await look()
  expect(messages()).toEqual([expect.stringMatching(/7\smin\. .* length is 1\. Waiting until Base responds\./)])
  await client.query(`update run set status = 'observing'`)
  await client.query(`insert into event (run_id, seq, type, data, at_ms) values ($1, 1, 'committee.ready', '{}', $2)`, [run, nowMs])
  await look()
  expect([(await health())?.state, messages()[1]]).toEqual(['healthy', expect.stringContaining('The queue has caught up.')])
})

test('a chain event waits in the queue from when its block became final', async () => {
  nowMs += 60 * MINUTE
  const sightedMs = nowMs
  const block = { number: 1, hash: id, timeMs: sightedMs - 15 * MINUTE }
  const step = { watch: { kind: 'block', brick: 'new-block', backfillMs: 0 }, final: block }
  const { untilMs } = toQueuedSighting(step, { kind: 'block', block }, sightedMs)
  await client.query(`insert into sighting (deployment_id, key, name, position, input, until_ms) values ($1, '', '', '{1}', '{}', $2)`, [
    id,
    untilMs,
  ])
  nowMs += MINUTE
  expect((await health())?.queue).toEqual({ count: 1, oldestMs: sightedMs })
})

test('a stalled chain is reported only to the deployments that use it', async () => {
  await followChain()
  const stall = { chain: 'eip155:31337', name: 'Far chain', block: 77, sinceMs: nowMs }
  await store.saveChainStall(stall)
  await store.saveChainStall({ ...stall, chain: 'eip155:3133' })
  await look()
  await store.clearChainStall(stall.chain)
  await look()
  expect(messages()).toEqual([expect.stringContaining('no new block since block 77'), expect.stringContaining('new blocks again')])
})

test('a chain that is quiet for a week is no trouble; one that cannot be followed for minutes is', async () => {
  const { keep, skip } = await followChain()
  await skip('own_write')
  await look()
  await look(7 * 24 * 60)
  await keep({ moved: { place: null, problem: { code: 'rpc_error', message: 'No answer.', remedy: 'Add a node.', sinceMs: nowMs } } })
  await look(4)
  expect(told).toEqual([])
  await look()
  await look()
  await keep({ moved: { place: null, problem: null } })
  await look()
  expect(messages()).toEqual([expect.stringContaining('No answer. Add a node.'), expect.stringContaining('can read its chain again')])
})

test.each(['blocks_left_out', 'sighting_too_old'])('%s is told once though runs follow, and is over after an hour', async (code) => {
  await (await followChain()).skip(code)
  await end('settled')
  await look()
  await look()
  expect(messages()).toEqual([expect.stringContaining(`It is ${code}.`)])
  await look(60)
  expect(messages().slice(1)).toEqual([expect.stringMatching(/are not (scanned again|run)/)])
})

test('an event that cannot be read stays a trouble until another one can', async () => {
  await (await followChain()).skip('abi_mismatch')
  await look()
  await look(600)
  expect(messages()).toEqual([expect.stringContaining('could not be read')])
  await end('settled')
  await look()
  expect(messages().slice(1)).toEqual([expect.stringContaining('No more events')])
})

test('an owner whose calls may fail after an announced Glamsterdam is warned once, and no other owner', async () => {
  const chain = 'eip155:1337'
  let next: object = { activationTime: 1_800_000_000, systemContracts: {} }
  let isDown = false
  const rpc = await startLoopback(async (request, response) => {
    const { id, method } = await json(request)
    const results = { eth_chainId: '0x539', eth_getBlockByNumber: { gasLimit: '0x3938700' }, eth_config: { current: {}, next, last: next } }
    response
      .writeHead(isDown ? 503 : 200, { 'content-type': 'application/json' })
      .end(isDown ? '' : JSON.stringify({ id, result: results[method] }))
  })
  onTestFinished(() => rpc.close())
  async function warnings(contract = zeroAddress, more = {}) {
    const terms = {
      ...termsOf(makeBundle(compiled), 4),
      targets: { 'feed-write': [{ chain, contract }] },
      chains: { [chain]: { controller: zeroAddress, ...more } },
    }
    await client.query('update deployment_version set signed_act = $1', [{ act: { terms } }])
    const settings = {
      id: chain,
      name: 'Geth',
      rpcUrls: [rpc.origin],
      local: false,
      blockTimeMs: 1_000,
      gas: {},
      fees: {},
      finality: { timeoutMs: 0 },
    }
    const opened = { ...createEvmChain({ settings, relayerKey: owner }), isRevive: async () => false }
    await opened.gasRules().catch(() => {})
    deps.chains = new Map([[chain, opened]])
    await look()
    return told.map(({ message }) => message).filter((message) => message.includes('Glamsterdam'))
  }
  const deliver = async (gas: number) =>
    client.query(
      `insert into settlement (run_id, slot, chain, account, nonce, anchor, receiver, payload, report, data, status, delivered, gas_used,
         valid_until_ms, created_ms, updated_ms) values ($1, 0, $2, '0x', $3, '0x', '0x', '0x', '{}', '0x', 'final', true, $4, $5, $5, $5)`,
      [await end('settled'), chain, endedRuns, gas, nowMs],
    )
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin }, '')
  expect(await warnings(), 'another fork').toEqual([])
  next = { activationTime: 1_800_000_000, systemContracts: { BUILDER_DEPOSIT_CONTRACT_ADDRESS: zeroAddress } }
  expect(await warnings('feed'), 'a feed').toEqual([])
  for (const gas of [280_000, 95_000]) await deliver(gas)
  expect(await warnings(), 'a cheap call').toEqual([])

  await deliver(130_000)
  expect(await warnings()).toEqual([expect.stringMatching(/2027-01-15 08:00 UTC.*“feed-write”.*--gas-multiplier eip155:1337=5/)])
  for (isDown of [true, false]) expect(await warnings()).toHaveLength(1)
  expect(await warnings(zeroAddress, { deliveryMultiplier: 5 })).toEqual([expect.anything(), expect.stringMatching(/^Recovered/)])
  expect((await client.query(`select from incident where kind = 'fork_gas_low'`)).rows).toEqual([])
})

test('a live deployment alerts once about an overdue backup, unless that is waived, and recovers with the next one', async () => {
  const [DAY, local] = [1_440, 'eip155:31337']
  const settings = { id: local, name: 'Local', local: true, rpcUrls: [], blockTimeMs: 1_000, finality: { timeoutMs: 0 } }
  deps.substrateChains = new Map([[local, { settings }]])
  const actOn = (chain: string) => ({ act: { terms: { targets: { 'feed-write': [{ chain, contract: 'feed' }] } } } })
  const overdueAfter = async (minutes: number) => {
    nowMs += minutes * MINUTE
    return (await assessDeployments(deps, { checks: [backupsCheck] })).get(id)?.findings.some(({ cause }) => cause === 'backup_overdue')
  }
  await client.query('update deployment_version set signed_act = $1', [actOn(local)])
  expect(await overdueAfter(30 * DAY), 'a trial').toBe(false)
  await client.query(
    `insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms)
      select deployment_id, 2, bundle_cid, $1, $2 from deployment_version`,
    [actOn('eip155:1'), nowMs],
  )
  await client.query('update deployment set version = 2')
  expect([await overdueAfter(7 * DAY - 1), await overdueAfter(1)], 'since it went live').toEqual([false, true])

  deps.substrateChains = new Map()
  await cases().putDestination(owner, null, { channel: 'webhook', url: hook.origin }, '')
  const messages = () => told.map(({ message }) => message).filter((message) => message.includes('backup'))
  for (const minutes of [1, DAY]) await look(minutes)
  expect(messages()).toEqual([expect.stringMatching(/^Alert.*No backup is recorded.* phat backup phat-[\dT-]+\.backup\n/s)])
  await client.query(`insert into instance (id, roster_seed, roster_size, created_ms, backup_ms) values ('', '', 1, 0, $1)`, [nowMs])
  await look()
  expect(messages()).toEqual([expect.anything(), expect.stringMatching(/^Recovered/)])

  expect([await overdueAfter(7 * DAY - 2), await overdueAfter(1)], 'since the backup').toEqual([false, true])
  await client.query(`insert into checklist_waiver (deployment_id, item, risks, reason, created_ms) values ($1, 'backup', $2, '', 0)`, [
    id,
    JSON.stringify([{ key: 'backup', severity: 1 }]),
  ])
  expect([await overdueAfter(1), await overdueAfter(7 * DAY)], 'until the waiver lapses').toEqual([false, true])
})
