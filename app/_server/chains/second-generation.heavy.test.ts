import { createPublicClient, type Hex, http, zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { ChainInfo, ChainSettings } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { type ForkingNode, startForkingNode } from '@/engine/adapters/evm/forking-node.fixture'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { ANCHOR_ADDRESS } from '@/engine/contracts/addresses.gen'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { cancelSecondGeneration: cancel, deploySecondGeneration: request, addChain: add, listChainSettings: list, listChains } = handlers

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })
const patiently = { timeout: 240_000, interval: 250 }

interface TestChain {
  id: string
  node: ForkingNode
}

let installation: Installation
let forking: TestChain
let withoutProxy: TestChain

beforeAll(async () => {
  forking = { id: 'eip155:7011', node: await startForkingNode(7_011, 'osaka') }
  withoutProxy = { id: 'eip155:7012', node: await startForkingNode(7_012, 'amsterdam') }
  await forking.node.installProxy()
  const allow = [forking, withoutProxy].map(({ node }) => new URL(node.url).host)
  installation = await serveInstallation({ isRunning: false, allow })
  installation.settings.allow.push(...allow)
  await installation.engine.start()
  await Promise.all([forking, withoutProxy].map(addAndFund))
})
afterAll(async () => {
  await installation.engine.close()
  await installation.close()
  await Promise.all([forking, withoutProxy].map(({ node }) => node.close()))
})

/** Waits until a chain’s settings satisfy `isReached`. */
const until = ({ id }: Pick<TestChain, 'id'>, isReached: (chain: ChainSettings) => unknown) =>
  vi.waitFor(async () => {
    const chain = (await ask<{ chains: ChainSettings[] }>(list)).body.chains.find((one) => one.id === id)
    if (!chain || !isReached(chain)) throw new Error(JSON.stringify(chain))
    return chain
  }, patiently)

/** Adds a chain, and sets it up with exactly the requested amounts. */
async function addAndFund(chain: TestChain) {
  await ask(add, { method: 'POST', body: { name: 'Test chain', rpcUrls: [chain.node.url] } })
  const { setup } = await until(chain, (found) => found.setup?.accounts.length)
  for (const { address, neededWei } of setup?.accounts ?? []) await chain.node.fund(address, BigInt(neededWei))
  await until(chain, ({ id, state }) => state === 'ready' && installation.engine.chains.has(id))
}

const infoOf = async ({ id }: TestChain) => (await ask<{ chains: ChainInfo[] }>(listChains)).body.chains.find((one) => one.id === id)
const runOnce = async (deployment: Hex) => untilEnded(installation.engine, await pressRun(installation, deployment), patiently.timeout)

test('a new chain gets both generations, and two feeds of one run keep being written across a fork that reprices storage', async () => {
  const { id, node } = forking
  const before = await until(forking, () => true)
  expect(before.secondGenerationSetup).toBeNull()
  expect(before.setup?.spentWei).toBe(String(node.mined.reduce((sum, { feeWei }) => sum + feeWei, 0n)))
  expect(await infoOf(forking)).toMatchObject({ secondAnchor: ANCHOR_ADDRESS, deliveryMultiplier: 1 })
  for (const { address } of before.setup?.accounts ?? []) await node.fund(address, 10n ** 18n)

  const one = feedGraph(installation.source.origin)
  const graph = {
    ...one,
    nodes: one.nodes.flatMap((brick) => (brick.id === 'write' ? [brick, { ...brick, id: 'other' }] : [brick])),
    wires: [...one.wires, { from: { node: 'agree', port: 'value' }, to: { node: 'other', port: 'value' } }],
  }
  const target = [{ chain: id, contract: 'feed' as const }]
  const terms = { targets: { write: target, other: target }, chains: { [id]: { controller: zeroAddress } }, validityMs: 600_000 }
  const deployment = await deployGraph(installation, graph, 4, terms)
  const reader = createPublicClient({ transport: http(node.url) })
  async function expectWritten(price: number, round: number) {
    installation.setPrice(String(price))
    const { run, settlements } = await runOnce(deployment)
    expect(run.status, run.reason).toBe('settled')
    expect(settlements).toHaveLength(2)
    for (const { receiver: address } of settlements) {
      const [id, answer] = await reader.readContract({ address, abi: feedAbi, functionName: 'latestRoundData' })
      expect([id, answer]).toEqual([BigInt(round), BigInt(price) * 10n ** 8n])
    }
  }
  await expectWritten(2_000, 1)

  await node.fork('amsterdam')
  const paid = node.mined.length
  await expectWritten(2_001, 2)
  await expectWritten(2_002, 3)
  expect(node.mined).toHaveLength(paid + 4)
  expect((await until(forking, () => true)).settings).toEqual(before.settings)
})

test('a chain without the proxy gets the first generation and says why, and gets the second when an admin asks', async () => {
  const { id, node } = withoutProxy
  const params = { chain: id }
  const before = await until(withoutProxy, () => true)
  expect(before.secondGenerationSetup).toMatchObject({ isStopped: true, problem: expect.stringContaining('lacks the deterministic') })
  expect(await infoOf(withoutProxy)).toMatchObject({ secondAnchor: null, deliveryMultiplier: 4 })
  const targets = { write: [{ chain: id, contract: 'feed' as const }] }
  const deploy = (terms = {}) =>
    deployGraph(installation, feedGraph(installation.source.origin), 4, { targets, validityMs: 600_000, ...terms })
  const second = { chains: { [id]: { controller: zeroAddress } } }
  await expect(deploy(second)).rejects.toMatchObject({ code: 'anchor_missing' })
  const first = await deploy()

  expect(await ask(cancel, { method: 'DELETE', params })).toMatchObject({ status: 200 })
  await until(withoutProxy, (chain) => chain.secondGenerationSetup === null)
  await node.installProxy()
  // What the setup left over might pay for the anchor.
  for (const { role, address } of before.setup?.accounts ?? []) await node.fund(address, role === 'deployer' ? 0n : 10n ** 18n)
  expect(await ask(request, { method: 'POST', params })).toMatchObject({ status: 202 })
  const { secondGenerationSetup: waiting } = await until(withoutProxy, (chain) => chain.secondGenerationSetup?.accounts.length)
  expect(waiting).toMatchObject({ step: 'fund', accounts: [{ role: 'deployer' }] })
  expect((await runOnce(first)).run.status).toBe('settled')

  const paid = node.mined.length
  for (const { address, neededWei } of waiting?.accounts ?? []) await node.fund(address, BigInt(neededWei))
  const after = await until(withoutProxy, (chain) => chain.secondGenerationSetup === null)
  expect(after).toEqual({ ...before, secondGenerationSetup: null })
  expect(node.mined).toHaveLength(paid + 1)
  await expect.poll(() => infoOf(withoutProxy), patiently).toMatchObject({ secondAnchor: ANCHOR_ADDRESS })
  expect((await runOnce(await deploy(second))).run.status).toBe('settled')
})

test('a request for a chain that has the second generation ends without a transaction, and an unknown chain is refused', async () => {
  const { homeChain: id } = installation.settings
  expect(await ask(request, { method: 'POST', params: { chain: id } })).toMatchObject({ status: 202 })
  await expect.poll(async () => (await database().chain.findUnique({ where: { id } }))?.setup, patiently).toEqual({})
  expect(await ask(request, { method: 'POST', params: { chain: 'eip155:5' } })).toMatchObject({ body: { code: 'chain_unknown' } })
})
