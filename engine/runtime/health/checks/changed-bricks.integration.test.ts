import { json } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { systemClock } from '../../../adapters/clock/system-clock'
import { createHttp } from '../../../adapters/http'
import { startLoopback } from '../../../adapters/http/loopback.fixture'
import { connect } from '../../../adapters/prisma/connect'
import { createStore } from '../../../adapters/prisma/store'
import { createTestDatabase } from '../../../adapters/prisma/test-database'
import { secretVault } from '../../../adapters/vault/secret-keys'
import type { Bundle } from '../../../workflow/bundle/bundle'
import { earlierBundle, earlierGraph, todaysBundle } from '../../../workflow/bundle/earlier-bundles.fixture'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { createAlertScanner } from '../../alerts/alert-loop'
import { alertCases } from '../../use-cases/alerts'
import { assessDeployments } from '../assess-deployments'
import { PAGE_CHECKS } from '.'

const OWNER = `0x${'a1'.repeat(32)}` as const
const ID = `0x${'d1'.repeat(32)}` as const
const catalogue = catalogueOf(bricks)
const vault = secretVault(() => [`0x${'77'.repeat(32)}`])

/** Stores a running deployment with only the rows that an earlier release left, and an alert channel. */
async function install(first: Bundle) {
  const database = await createTestDatabase()
  const client = await connect(database.url)
  const messages: string[] = []
  const hook = await startLoopback(async (request, response) => {
    messages.push((await json(request)).message)
    response.end('{}')
  })
  let nowMs = Date.UTC(2027, 0, 4)
  const clock = { ...systemClock, nowMs: () => nowMs }
  const http = createHttp({ clock, allow: () => true })
  onTestFinished(async () => {
    await Promise.all([client.end(), http.close(), hook.close()])
    await database.drop()
  })

  /** Works with a store of its own, and so without caches, as a restarted or second process does. */
  async function inNewProcess(work) {
    const store = createStore(database.url, { connections: 2 })
    const deps = { store, catalogue, clock, chains: new Map(), substrateChains: new Map(), secrets: vault, http, log: () => {} }
    return work(deps).finally(() => store.close())
  }

  async function deploy(version: number, { id, text }: typeof first) {
    await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [id, text])
    await client.query(
      `insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, $2, $3, '{}', 0)`,
      [ID, version, id],
    )
    await client.query('update deployment set version = $1', [version])
  }

  /** Scans two hours later, which is past an alert’s cooldown, and returns the messages that were sent. */
  async function scan() {
    nowMs += 7_200_000
    await inNewProcess((deps) => createAlertScanner(deps).fullScan())
    return messages.splice(0)
  }

  const findings = async () =>
    (await inNewProcess((deps) => assessDeployments(deps, { checks: PAGE_CHECKS, isEngineUp: true }))).get(ID).findings

  await client.query('insert into owner (key, balance_pha, created_ms) values ($1, 0, 0)', [OWNER])
  await client.query(
    `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ($1, 0, 'deploy', '{}', '', '', 0)`,
    [OWNER],
  )
  await client.query(
    `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ($1, $2, 0, 'Weights', 'running', 1, 1, $3, $3)`,
    [ID, OWNER, nowMs],
  )
  await deploy(1, first)
  await inNewProcess((deps) =>
    alertCases(deps, vault).putDestination(OWNER, null, { channel: 'webhook', url: hook.origin }, 'https://oracle.example'),
  )
  const storeGraph = (graph: object) =>
    client.query('insert into drawing (deployment_id, n, text) values ($1, 1, $2)', [ID, JSON.stringify(graph)])
  return { deploy, scan, findings, storeGraph }
}

const TEST_MESSAGE = expect.stringContaining('test message')

test('a held deployment has one finding and one alert across restarts, until its bricks are upgraded', async () => {
  const { deploy, scan, findings } = await install(earlierBundle('weights'))
  expect(await findings()).toMatchObject([{ cause: 'bricks_held', level: 'failing', detail: expect.stringContaining('5000') }])
  expect(await scan()).toEqual([TEST_MESSAGE, expect.stringContaining('Choose Upgrade bricks')])
  expect([await scan(), await scan()]).toEqual([[], []])

  await deploy(2, todaysBundle('weights'))
  expect(await findings()).toEqual([])
  expect(await scan()).toEqual([expect.stringContaining('Recovered: Weights')])
  expect(await scan()).toEqual([])
})

test('an earlier version that gives the same values has no finding and no alert', async () => {
  const { scan, findings } = await install(earlierBundle('quoted weights'))
  expect(await findings()).toEqual([])
  expect(await scan()).toEqual([TEST_MESSAGE])
})

test('a correction before a message gives one alert that names it', async () => {
  const { scan, findings } = await install(earlierBundle('id in a message'))
  expect(await findings()).toMatchObject([{ cause: 'bricks_changed', level: 'advice', detail: expect.stringContaining('JSON select') }])
  expect(await scan()).toEqual([TEST_MESSAGE, expect.stringContaining('goes on')])
  expect(await scan()).toEqual([])
})

test('a value that the signed bundle lacks is found in the stored graph, and holds the deployment', async () => {
  const { findings, storeGraph } = await install(earlierBundle('ignored threshold'))
  await storeGraph(earlierGraph('ignored threshold'))
  expect(await findings()).toMatchObject([{ cause: 'bricks_held', detail: expect.stringContaining('ignores the value 3000') }])
})
