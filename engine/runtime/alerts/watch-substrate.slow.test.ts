import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { LOCAL_SUBSTRATE_CHAIN as CHAIN } from '../../../bricks/kit/chains/chain-id'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import { systemClock } from '../../adapters/clock/system-clock'
import { connect } from '../../adapters/prisma/connect'
import { type AlertRecord, createStore } from '../../adapters/prisma/store'
import { createTestDatabase, type TestDatabase } from '../../adapters/prisma/test-database'
import { createSubstrateChain } from '../../adapters/substrate'
import { startTestSubstrate } from '../../host/supervisor/substrate/test-node.fixture'
import type { Incident } from '../../interfaces'
import { catalogueOf } from '../../workflow/compile/resolve'
import { assessDeployments, type HealthDeps } from '../health/assess-deployments'
import { createChainProbe } from '../health/chain-probes'
import { bundleOf, feedGraph } from '../testing/installation.fixture'
import { nextAlertState } from './alert-state'
import { watchSubstrate } from './watch-substrate'

const owner: Hex = `0x${'a1'.repeat(32)}`
const id: Hex = `0x${'d1'.repeat(32)}`
const RELAYER: Hex = `0x${'e1'.repeat(32)}`

let node: Awaited<ReturnType<typeof startTestSubstrate>>
let database: TestDatabase
let deps: HealthDeps & { log(): void }
let nowMs = Date.now()
let isDown = false

beforeAll(async () => {
  ;[node, database] = await Promise.all([startTestSubstrate(), createTestDatabase()])
  const fetch: typeof globalThis.fetch = (...args) => (isDown ? Promise.reject(new Error('No route.')) : globalThis.fetch(...args))
  deps = {
    store: createStore(database.url, { connections: 3 }),
    clock: { ...systemClock, nowMs: () => nowMs },
    catalogue: catalogueOf(bricks),
    chains: new Map(),
    substrateChains: new Map([[CHAIN, createSubstrateChain({ settings: node.settings, fetch })]]),
    log: () => {},
  }
  const bundle = bundleOf(feedGraph('https://prices.example'))
  const signedAct = { act: { terms: { targets: { write: [{ chain: CHAIN, contract: 'feed' }] } } } }
  const client = await connect(database.url)
  await client.query('insert into owner (key, balance_pha, created_ms) values ($1, 0, 0)', [owner])
  await client.query(
    `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ($1, 0, 'deploy', '{}', '', '', 0)`,
    [owner],
  )
  await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [bundle.id, bundle.text])
  await client.query(
    `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ($1, $2, 0, 'A feed', 'running', 1, 1, $3, $3)`,
    [id, owner, nowMs],
  )
  await client.query('insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $2, $3, 0)', [
    id,
    bundle.id,
    signedAct,
  ])
  await client.end()
})

afterAll(async () => {
  await Promise.all([node.close(), deps.store.close()])
  await database.drop()
})

const problem = async () => (await assessDeployments(deps, { probeChain: createChainProbe(), isEngineUp: true })).get(id)?.problem
const asAlerts = (incidents: Incident[]): AlertRecord[] => incidents.flatMap((one) => nextAlertState(undefined, one, nowMs) ?? [])
const codesOf = (incidents: Incident[]) => incidents.map(({ code }) => code)

test('a relayer that is low on funds is reported in the chain’s token, also through an outage, until it is funded', async () => {
  const { token, ss58Prefix } = node.settings
  const scan = watchSubstrate(deps)
  await deps.store.saveInstance({ id: 'phat-test', rosterSeed: id, rosterSize: 0 }, nowMs)
  await deps.store.saveSubstrateRelayerAccount(RELAYER)
  const low = await scan([])
  expect(low).toMatchObject([
    {
      deploymentId: id,
      code: 'relayer_low',
      text: expect.stringMatching(new RegExp(`has 0 ${token.symbol} .* 20 updates, \\d+\\.\\d+ ${token.symbol}\\.`)),
      remedy: expect.stringContaining(encodeSs58(RELAYER, ss58Prefix)),
    },
  ])

  isDown = true
  expect(await problem()).toMatchObject({ cause: 'chain_down' })
  expect(codesOf(await scan(asAlerts(low)))).toEqual(['relayer_low'])
  nowMs += 300_000
  const down = await scan(asAlerts(low))
  expect(codesOf(down)).toEqual(['relayer_low', 'chain_unreachable'])
  expect(codesOf(await watchSubstrate(deps)(asAlerts(down)))).toEqual(codesOf(down))

  isDown = false
  await expect.poll(problem, { timeout: 30_000 }).toMatchObject({ cause: 'relayer_unfunded' })
  await node.fund([RELAYER], 10n ** 18n)
  expect(await scan(asAlerts(down))).toEqual([])
  await expect.poll(problem, { timeout: 30_000 }).toBeNull()
})

test('an account that cannot be opened shows in the health at once, and raises an alert with its reason after five minutes', async () => {
  const scan = watchSubstrate(deps)
  const client = await connect(database.url)
  await client.query(
    `insert into substrate_account (chain, deployment_id, status, problem) values ($1, $2, 'opening', 'Two founders are offline.')`,
    [CHAIN, id],
  )
  await expect.poll(problem, { timeout: 30_000 }).toMatchObject({ cause: 'account_not_open' })
  expect(await scan([])).toEqual([])
  nowMs += 300_000
  const failing = await scan([])
  expect(failing).toMatchObject([{ code: 'account_not_open', text: expect.stringContaining('Two founders are offline.') }])
  await client.query('update substrate_account set problem = null')
  await client.end()
  expect(await scan(asAlerts(failing))).toEqual([])
})

test('a stall shows in the deployment’s health, and is dropped with its chain', async () => {
  await deps.store.saveChainStall({ chain: CHAIN, name: 'Asset Hub', block: 1_000, sinceMs: 0 })
  await expect
    .poll(problem, { timeout: 30_000 })
    .toMatchObject({ cause: 'chain_stalled', message: expect.stringContaining('finalizes no') })
  await watchSubstrate({ ...deps, substrateChains: new Map() })([])
  expect(await deps.store.chainStalls()).toEqual([])
})
