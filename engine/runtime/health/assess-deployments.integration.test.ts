import { expect, onTestFinished, test } from 'vitest'
import example from '../../../bricks/evm-read/example.json'
import { systemClock } from '../../adapters/clock/system-clock'
import { connect } from '../../adapters/prisma/connect'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { graphSchema } from '../../workflow/graph/graph'
import { catalogue, chainSettings, CHAIN as READ } from '../member/fake-deps.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { assessDeployments } from './assess-deployments'

const [ID, OWNER] = [idOf(1), idOf(2)]
const [WRITTEN, UNUSED] = ['eip155:7001', 'eip155:7002']

test('a deployment has its stored problems and the stalls of the chains that it writes or reads, until it is paused', async () => {
  const database = await createTestDatabase()
  const client = await connect(database.url)
  const store = createStore(database.url, { connections: 2 })
  onTestFinished(async () => {
    await Promise.all([client.end(), store.close()])
    await database.drop()
  })
  const bundle = makeBundle(compile(graphSchema.parse(example), catalogue).compiled)
  const signedAct = { act: { terms: { targets: { feed: [{ chain: WRITTEN, contract: 'feed' }] } } } }
  const stored = [{ check: 'funds', cause: 'relayer_low', subject: '(funds)', chain: WRITTEN, message: 'The relayer is low on funds.' }]
  await client.query('insert into owner (key, balance_pha, created_ms) values ($1, 0, 0)', [OWNER])
  await client.query(
    `insert into owner_act (owner_key, nonce, action, act, message, signature, created_ms) values ($1, 0, 'deploy', '{}', '', '', 0)`,
    [OWNER],
  )
  await client.query(
    `insert into deployment (id, owner_key, nonce, name, status, stake_pha, version, created_ms, updated_ms)
      values ($1, $2, 0, 'Reserve', 'running', 1, 1, 0, 0)`,
    [ID, OWNER],
  )
  await client.query('insert into bundle (cid, text, created_ms) values ($1, $2, 0)', [bundle.id, bundle.text])
  await client.query('insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, $2, $3, 0)', [
    ID,
    bundle.id,
    JSON.stringify(signedAct),
  ])
  await client.query('insert into health_check (deployment_id, problems) values ($1, $2)', [ID, JSON.stringify(stored)])
  for (const chain of [WRITTEN, READ, UNUSED]) await store.saveChainStall({ chain, name: chain, block: 1, sinceMs: 0 })

  const chains = new Map([[WRITTEN, { settings: { ...chainSettings, id: WRITTEN } }]])
  const deps = { store, catalogue, chains, substrateChains: new Map(), clock: { ...systemClock, nowMs: () => 0 } }
  async function findings() {
    const health = await assessDeployments(deps, { ids: [ID] })
    return health.get(ID).findings.map(({ cause, chain = '' }) => `${cause} ${chain}`.trim())
  }
  expect((await findings()).sort()).toEqual([
    `chain_stalled ${WRITTEN}`,
    'engine_down',
    `read_chain_stalled ${READ}`,
    `relayer_low ${WRITTEN}`,
  ])
  await client.query(`update deployment set status = 'paused'`)
  expect(await findings()).toEqual([])
})
