import { zeroAddress } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { ChainNodes, ChainPreset, ChainSettings, ChainSurvey, Problem } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { fundLocal, startAnvil } from '@/engine/adapters/evm'
import { type PublicNode, startPublicNode } from '@/engine/adapters/evm/public-node.fixture'
import { openVault } from '@/engine/adapters/vault'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const {
  listChainPresets: presets,
  changeChain: change,
  removeChain: remove,
  addChain: add,
  listChainSettings: list,
  surveyChain: survey,
  listChainNodes: nodes,
  getDeployment,
} = handlers

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 })

const chain = 'eip155:7331'
let node: PublicNode
let older: PublicNode
let installation: Installation
let deployment: `0x${string}`

beforeAll(async () => {
  const finalityLag = { noneBecause: 'Runs become final in real time here.' }
  node = await startPublicNode({ blockTimeSeconds: 1, finalityLag }, { eth_getBlockByNumber: ([at]) => (at === 'safe' ? null : undefined) })
  installation = await serveInstallation({ isRunning: false })
  older = await startPublicNode({ chainId: 7_332, hardfork: 'shanghai' })
  const hosts = [node, older].map(({ url }) => new URL(url).host)
  installation.settings.allow.push(...hosts)
  process.env.PHAT_ALLOW_HOSTS = `${process.env.PHAT_ALLOW_HOSTS},${hosts.join()}`
  await installation.engine.start()
})
afterAll(async () => {
  await installation.close()
  await Promise.all([node.close(), older.close()])
})

const settings = async () => (await ask<{ chains: ChainSettings[] }>(list)).body.chains
const find = async (id = chain) => (await settings()).find((one) => one.id === id)

test('chains that are known by name come with their coins and addresses', async () => {
  const { body } = await ask<{ presets: ChainPreset[] }>(presets)
  expect(body.presets).toHaveLength(16)
  expect(body.presets.find(({ id }) => id === 'eip155:420420419')).toMatchObject({ name: 'Polkadot Hub', symbol: 'DOT', isTest: false })
  expect(body.presets.every(({ rpcUrls }) => rpcUrls.every((url) => url.startsWith('https://')))).toBe(true)
})

test('a node in a private network is asked only where an admin allows it', async () => {
  const other = await startAnvil({ chainId: 99 })
  try {
    const body = { rpcUrl: `${other.url}/v3/a-key` }
    const refused = await ask<Problem>(survey, { method: 'POST', body })
    expect(refused).toMatchObject({ status: 422, body: { code: 'http_refused_address' } })
    expect(JSON.stringify(refused.body)).not.toContain('a-key')
    const added = await ask<Problem>(add, { method: 'POST', body: { name: 'Private', rpcUrls: [body.rpcUrl] } })
    expect(added.body.code).toBe('http_refused_address')
  } finally {
    await other.stop()
  }
})

test('an address that is none of HTTP is refused by a sentence', async () => {
  const { status, body } = await ask<Problem>(survey, { method: 'POST', body: { rpcUrl: 'wss://node.example' } })
  expect(status).toBe(400)
  expect(body.detail).toContain('WebSockets are not supported. Use the provider’s https:// endpoint instead.')
})

test('a node says what its chain is like', async () => {
  const { body } = await ask<ChainSurvey>(survey, { method: 'POST', body: { rpcUrl: node.url } })
  expect(body).toMatchObject({ id: chain, feeKind: 'eip1559', tags: { safe: false, finalized: true }, logRange: 10_000, isAdded: false })
})

test('the setup of a chain without the Cancun opcodes stops before it asks for funds', async () => {
  const id = 'eip155:7332'
  const added = await ask(add, { method: 'POST', body: { name: 'Older chain', rpcUrls: [older.url] } })
  expect(added).toMatchObject({ status: 202, body: { id, features: { contracts: 'unsupported' } } })
  await expect
    .poll(async () => (await find(id))?.setup, { timeout: 30_000 })
    .toMatchObject({ isStopped: true, accounts: [], problem: expect.stringContaining('Cancun') })
  await ask(remove, { method: 'DELETE', params: { chain: id } })
})

test('a chain that is added names whom to fund, goes on once they are, and a feed settles there', async () => {
  const added = await ask(add, { method: 'POST', body: { name: 'Second chain', rpcUrls: [`${node.url}/?key=a-secret`] } })
  expect(added).toMatchObject({ status: 202, body: { id: chain } })
  const again = await ask<Problem>(add, { method: 'POST', body: { name: 'Second chain', rpcUrls: [node.url] } })
  expect(again).toMatchObject({ status: 409, body: { code: 'chain_known' } })

  const accounts = await vi.waitFor(async () => {
    const found = (await find())?.setup?.accounts ?? []
    expect(found).toHaveLength(2)
    return found
  }, 60_000)
  const { keys } = openVault(installation.settings.phatDir)
  expect(accounts.map(({ address }) => address)).toEqual([keys.deployer, keys.relayer].map((key) => privateKeyToAddress(key)))
  expect(accounts.every(({ neededWei }) => BigInt(neededWei) > 0n)).toBe(true)
  // Just what is named has to do.
  for (const { address, neededWei } of accounts) await fundLocal(node.anvil.url, address, BigInt(neededWei))

  const ready = await vi.waitFor(async () => {
    const found = await find()
    expect(found?.state, JSON.stringify(found?.setup)).toBe('ready')
    // The routes and the engine reload the chains separately, and the deployment below goes directly to the engine.
    expect(installation.engine.chains.has(chain)).toBe(true)
    return found
  }, 90_000)
  expect(ready?.setup).toMatchObject({ step: 'done', problem: null, trial: expect.stringMatching(/^0x[0-9a-f]{64}$/) })
  expect(JSON.stringify(await settings())).not.toContain('a-secret')

  const targets = { write: [{ chain, contract: 'feed' as const }] }
  deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4, { targets })
  const { run } = await untilEnded(installation.engine, await pressRun(installation, deployment), 120_000)
  expect(run.status, run.reason).toBe('settled')

  const inUse = await ask<Problem>(remove, { method: 'DELETE', params: { chain } })
  expect(inUse).toMatchObject({ status: 409, body: { code: 'chain_in_use', detail: '“A feed” writes to this chain.' } })
})

test('a further node is held to the allowed addresses too, and each node says how it stands', async () => {
  const fork = await startPublicNode({ blockTimeSeconds: 1 })
  const { host } = new URL(fork.url)
  process.env.PHAT_ALLOW_HOSTS = `${process.env.PHAT_ALLOW_HOSTS},${host}`
  try {
    const refused = await ask<Problem>(change, { method: 'PUT', params: { chain }, body: { addRpcUrls: [fork.url] } })
    expect(refused.body.code).toBe('http_refused_address')
  } finally {
    await fork.close()
  }
  const { body } = await ask<ChainNodes>(nodes, { params: { chain } })
  expect(body.nodes).toMatchObject([
    { host: new URL(node.url).host, agrees: true, problem: null, keptState: { blocks: expect.any(Number) } },
  ])
})

test('settings that are changed count at once; the first chain stays', async () => {
  const finality = { tag: 'latest', confirmations: 3, timeoutMs: 60_000 } as const
  expect(await ask(change, { method: 'PUT', params: { chain }, body: { name: 'Renamed', finality } })).toMatchObject({ status: 200 })
  await vi.waitFor(async () => expect(await find()).toMatchObject({ name: 'Renamed', settings: { finality } }), 20_000)
  const first = await ask<Problem>(remove, { method: 'DELETE', params: { chain: 'eip155:31337' } })
  expect(first).toMatchObject({ status: 409, body: { code: 'chain_first' } })
})

test('a minimum tip is offered, kept by a client that omits it, and removed by null', async () => {
  const fees = { kind: 'eip1559', multiplier: 2, capWei: '500000000000' }
  const save = (more: object) => ask<Problem>(change, { method: 'PUT', params: { chain }, body: { fees: { ...fees, ...more } } })
  const expectSaved = (more: object) =>
    expect.poll(async () => (await find())?.settings?.fees, { timeout: 20_000 }).toEqual({ ...fees, ...more })
  await save({ minTipWei: '25000000000' })
  await save({ multiplier: 3 })
  await expectSaved({ multiplier: 3, minTipWei: '25000000000' })
  const offeredTip = async () =>
    (await installation.engine.chains.get(chain)?.sign({ to: zeroAddress, data: '0x', gas: 21_000n }, 0))?.maxPriorityFeePerGasWei
  await expect.poll(offeredTip, { timeout: 20_000 }).toBe(25_000_000_000n)
  expect(await save({ capWei: '1' })).toMatchObject({ status: 422, body: { code: 'min_tip_above_cap' } })
  await save({ minTipWei: null })
  await expectSaved({})
})

test('a finality tag that the chain does not know is not saved', async () => {
  const body = { finality: { tag: 'safe', confirmations: 0, timeoutMs: 60_000 } }
  expect(await ask(change, { method: 'PUT', params: { chain }, body })).toMatchObject({
    status: 422,
    body: { code: 'finality_tag_unsupported' },
  })
})

test('a chain stays while it wakes a deployment; one that wrote to it can still be looked at once that is removed', async () => {
  await installation.engine.act(installation.owner.act('close', deployment))
  const woken = await deployGraph(installation, feedGraph(installation.source.origin, { brick: 'new-block', config: { chain } }), 4)
  await installation.engine.act(installation.owner.act('pause', woken))
  expect(await ask(remove, { method: 'DELETE', params: { chain } })).toMatchObject({
    status: 409,
    body: { detail: 'This chain triggers “A feed”.' },
  })
  await installation.engine.act(installation.owner.act('close', woken))
  expect(await ask(remove, { method: 'DELETE', params: { chain } })).toMatchObject({ status: 200 })
  await vi.waitFor(async () => expect(await find()).toBeUndefined(), 20_000)
  expect(await ask(getDeployment, { params: { id: deployment } })).toMatchObject({ status: 200, body: { targets: [] } })
})
