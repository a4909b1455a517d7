import { type Hex, zeroAddress } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { ChainSettings, DeliveryGas, Problem } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { type ForkingNode, startForkingNode } from '@/engine/adapters/evm/forking-node.fixture'
import { openVault } from '@/engine/adapters/vault'
import { deployWhenFunded } from '@/engine/host/start/deploy-when-funded'
import { startEngine } from '@/engine/host/start/start-engine'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { openTestEngine } from '@/engine/runtime/testing/test-engine.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { retryChainSetup: retry, changeChain: change, addChain: add, listChainSettings: list, checkDeliveryGas: deliveryGas } = handlers

vi.setConfig({ testTimeout: 240_000, hookTimeout: 240_000 })

interface TestChain {
  id: string
  node: ForkingNode
}

let installation: Installation
let forked: TestChain
let forking: TestChain
let lagging: TestChain
let misleading: TestChain

beforeAll(async () => {
  const start = async (chainId: number, hardfork: 'osaka' | 'amsterdam') => ({
    id: `eip155:${chainId}`,
    node: await startForkingNode(chainId, hardfork),
  })
  forked = await start(7_001, 'amsterdam')
  forking = await start(7_002, 'osaka')
  misleading = await start(7_003, 'amsterdam')
  misleading.node.setQuirk('ignores_call_gas')
  lagging = await start(7_004, 'osaka')
  lagging.node.setQuirk('hides_feed_values')
  const chains = [forked, forking, misleading, lagging]
  const allow = chains.map(({ node }) => new URL(node.url).host)
  installation = await serveInstallation({ isRunning: false, allow })
  installation.settings.allow.push(...allow)
  await installation.engine.start()
  await Promise.all(chains.map(addAndFund))
})
afterAll(async () => {
  await installation.engine.close()
  await installation.close()
  await Promise.all([forked, forking, misleading, lagging].map(({ node }) => node.close()))
})

/** How long a setup pauses while it waits for funds, and after a failure. */
const SETUP_PAUSES_MS = [5_000, 10_000]

/** Waits until a chain’s settings satisfy `isReached`, and meanwhile ends the pauses of the setups. */
const until = ({ id }: TestChain, isReached: (chain: ChainSettings) => unknown) =>
  vi.waitFor(
    async () => {
      const chain = (await ask<{ chains: ChainSettings[] }>(list)).body.chains.find((one) => one.id === id)
      if (chain && isReached(chain)) return chain
      for (const ms of SETUP_PAUSES_MS) await installation.clock.wakeSleepers(ms, 0)
      throw new Error(JSON.stringify(chain))
    },
    { timeout: 120_000, interval: 250 },
  )
/** The web app and the engine learn of a change separately, so this waits for both. */
const untilReady = (chain: TestChain) => until(chain, ({ id, state }) => state === 'ready' && installation.engine.chains.has(id))

/** Adds a chain, and gives its accounts exactly the requested amounts. */
async function addAndFund(chain: TestChain) {
  await ask(add, { method: 'POST', body: { name: 'Test chain', rpcUrls: [chain.node.url] } })
  const { setup } = await until(chain, (found) => found.setup?.accounts.length)
  for (const { address, neededWei } of setup?.accounts ?? []) await chain.node.fund(address, BigInt(neededWei))
}

const deployFeed = ({ id }: TestChain) =>
  deployGraph(installation, feedGraph(installation.source.origin), 4, { targets: { write: [{ chain: id, contract: 'feed' }] } })
const runOnce = async (deployment: Hex) => untilEnded(installation.engine, await pressRun(installation, deployment), 120_000)
const delivered = { run: { status: 'settled' }, settlements: [{ delivered: true }] }
const checkGas = async ({ id }: TestChain) => (await ask<DeliveryGas>(deliveryGas, { params: { chain: id } })).body

/** Changes the multiplier, and returns the first run that uses it. The engine learns of the change a moment after the API’s reply. */
async function runWithMultiplier({ id }: TestChain, deployment: Hex, deliveryMultiplier: number) {
  await ask(change, { method: 'PUT', params: { chain: id }, body: { gas: { estimateMultiplier: 1.25, deliveryMultiplier } } })
  return vi.waitFor(async () => {
    const ended = await runOnce(deployment)
    expect(ended.run.prepared?.targets.write).toMatchObject([{ deliveryMultiplier }])
    return ended
  }, 120_000)
}

describe('a chain where new storage costs five times as much', () => {
  test('becomes ready with the measured multiplier after one test report, and a feed is written', async () => {
    const { settings } = await untilReady(forked)
    expect(settings?.gas.deliveryMultiplier).toBe(4)
    expect(forked.node.mined).toHaveLength(5)
    expect(await runOnce(await deployFeed(forked))).toMatchObject(delivered)
    expect(await checkGas(forked)).toEqual({ gasLimit: 480_000, shortfall: null })
  })

  test('becomes ready after one wasted report if its node ignores the gas limit of a simulation', async () => {
    const { settings } = await untilReady(misleading)
    expect(settings?.gas.deliveryMultiplier).toBe(4)
    expect(misleading.node.mined).toHaveLength(6)
  })
})

test('after a fork, the run and the chain name the multiplier, nothing is paid, and setting it makes the feed work again', async () => {
  const { node } = forking
  await untilReady(forking)
  const deployment = await deployFeed(forking)
  expect(await runOnce(deployment)).toMatchObject(delivered)
  expect(await checkGas(forking)).toEqual({ gasLimit: 120_000, shortfall: null })

  await node.fork('amsterdam')
  const paid = node.mined.length
  const { run, events } = await runOnce(deployment)
  expect(run).toMatchObject({ status: 'failed', reason: expect.stringContaining('out of gas') })
  expect(JSON.stringify(events)).toContain('“Gas multiplier” in the settings of Test chain to 4')
  expect(node.mined).toHaveLength(paid)
  // The web server caches its reads of a chain, so its answer from before the fork may still be served.
  await vi.waitFor(async () => expect(await checkGas(forking)).toMatchObject({ shortfall: { deliveryMultiplier: 4 } }), 20_000)

  expect(await runWithMultiplier(forking, deployment, 4)).toMatchObject(delivered)
  await vi.waitFor(async () => expect(await checkGas(forking)).toEqual({ gasLimit: 480_000, shortfall: null }), 20_000)
})

test('`phat setup` measures the multiplier too', async () => {
  const vault = openVault(installation.settings.phatDir)
  const { keys } = vault
  const options = { deployerKey: keys.deployer, pauser: privateKeyToAddress(keys.pauser), relayer: zeroAddress, recoveryDelayS: 86_400 }
  const registrars = vault.registrars().map(({ address }) => address)
  const { settings } = await deployWhenFunded({ ...options, registrars, rpcUrl: forked.node.url })
  expect(settings.gas.deliveryMultiplier).toBe(4)
})

test('a setup that keeps failing stops after three paid reports, stays stopped after a restart, and can be retried', async () => {
  const { id, node } = lagging
  const { setup } = await until(lagging, (chain) => chain.setup?.isStopped)
  expect(setup?.problem).toMatch(/^The setup stopped after 3 paid attempts to settle the test report\. The last error was: .* new value\.$/)
  expect(node.mined).toHaveLength(7)
  expect(setup?.spentWei).toBe(String(node.mined.reduce((sum, { feeWei }) => sum + feeWei, 0n)))

  node.setQuirk(undefined)
  await installation.engine.close()
  installation.engine = openTestEngine(installation.settings, { run: startEngine })
  await installation.engine.start()
  expect(await runOnce(await deployFeed(forked))).toMatchObject(delivered)
  expect(node.mined).toHaveLength(7)

  for (const { address, neededWei } of setup?.accounts ?? []) await node.fund(address, 2n * BigInt(neededWei))
  expect(await ask(retry, { method: 'POST', params: { chain: id } })).toMatchObject({ status: 202 })
  expect(await ask<Problem>(retry, { method: 'POST', params: { chain: id } })).toMatchObject({
    status: 409,
    body: { code: 'setup_not_stopped' },
  })
  await untilReady(lagging)
  expect(node.mined).toHaveLength(8)
})

test('a delivery just below the transaction gas cap is sent, and one above it fails the run with the reason', async () => {
  for (const { address } of (await untilReady(lagging)).setup?.accounts ?? []) await lagging.node.fund(address, 10n ** 18n)
  const deployment = await deployFeed(lagging)
  expect(await runWithMultiplier(lagging, deployment, 130)).toMatchObject(delivered)
  const { run } = await runWithMultiplier(lagging, deployment, 140)
  expect(run).toMatchObject({ status: 'failed', reason: expect.stringContaining('16,800,000 gas, which is more than a transaction') })
})
