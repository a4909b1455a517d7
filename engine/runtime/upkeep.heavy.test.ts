import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { concatHex, createWalletClient, getContract, type Hex, http, publicActions, toFunctionSelector } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { expect, onTestFinished, test } from 'vitest'
import { deployProxied } from '../adapters/evm'
import { sampleConsumers } from '../adapters/evm/samples/sample-consumers'
import { SAMPLE_CONSUMERS } from '../contracts/sample-addresses'
import { sampleCreReceiverAbi, sampleUpkeepAbi } from '../contracts/samples/abi.gen'
import { type Graph, graphSchema } from '../workflow/graph/graph'
import { deployGraph, type Installation, openInstallation, pressRun, readerOf, untilEnded } from './testing/installation.fixture'
import { placeReceiver, revertingWith } from './testing/receivers.fixture'
import { chainKeys, minerOf } from './testing/saved-chain.fixture'

const PATIENTLY = { timeout: 90_000, interval: 250 }
const INTERVAL_S = 1
const NEVER = { everyMs: 366 * 86_400_000 }

async function start() {
  const installation = await openInstallation()
  onTestFinished(() => installation.close())
  const { url } = installation.anvil
  expect(await deployProxied({ rpcUrl: url, deployerKey: chainKeys.deployer }, sampleConsumers())).toBeNull()
  await installation.engine.start()
  const account = privateKeyToAccount(chainKeys.deployer)
  const client = createWalletClient({ account, chain: foundry, transport: http(url), cacheTime: 0 }).extend(publicActions)
  return { installation, miner: minerOf(url), upkeep: getContract({ address: SAMPLE_CONSUMERS.upkeep, abi: sampleUpkeepAbi, client }) }
}

/** Deploys a template with its own targets, unless others are given. `settings` are merged into its bricks’, by node. */
function deployTemplate(
  installation: Installation,
  slug: string,
  settings: Record<string, Graph['nodes'][number]['config']>,
  targets = {},
) {
  const graph = graphSchema.parse(JSON.parse(readFileSync(`public/templates/${slug}.json`, 'utf8')))
  const nodes = graph.nodes.map((node) => ({ ...node, config: { ...node.config, ...settings[node.id] } }))
  return deployGraph(installation, { ...graph, nodes }, 4, { targets: { ...graph.meta.targets, ...targets } })
}

// The sample’s performUpkeep does not check that it is due, so it counts every repeated call.
test('the upkeep template performs once each time the upkeep is due', { timeout: 600_000 }, async () => {
  const { installation, miner, upkeep } = await start()
  // The time offset is longer than the interval, so the first run after each upkeep reads a block from before it.
  const settings = { trigger: { everyMs: INTERVAL_S * 1_000, spreadMs: 0 }, check: { behindMs: INTERVAL_S * 2_500 } }
  const deployment = await deployTemplate(installation, 'upkeep', settings)
  const runs = () => installation.engine.listRuns({ deployment, limit: 1_000 })
  const count = async (reason: RegExp) => (await runs()).filter((run) => reason.test(run.reason)).length
  const untilPerformed = (times: bigint) => expect.poll(upkeep.read.performCount, PATIENTLY).toBeGreaterThanOrEqual(times)
  async function expectIdleAfter(times: bigint) {
    await untilPerformed(times)
    await expect.poll(() => count(/not due/), PATIENTLY).toBeGreaterThan((await count(/not due/)) + 1)
    expect([await upkeep.read.dueCount(), await upkeep.read.performCount()]).toEqual([times, times])
    expect(BigInt(await upkeep.read.lastPerformData())).toBe(times)
  }
  await expect.poll(() => count(/not due/), PATIENTLY).toBeGreaterThan(0)

  await upkeep.write.makeDue()
  await expectIdleAfter(1n)

  // It is due again as soon as it has been performed.
  await upkeep.write.makeDue()
  await untilPerformed(2n)
  await upkeep.write.makeDue()
  await expectIdleAfter(3n)

  // The transaction is pending for three intervals. Mining stops before the upkeep is due, so that the engine cannot be faster, and at a
  // block that is newer than the previous write, so that Perform once accepts the check.
  const idleAtMs = Date.now()
  await expect.poll(async () => Number((await readerOf(installation).getBlock()).timestamp) * 1_000, PATIENTLY).toBeGreaterThan(idleAtMs)
  await miner.setAutomine(false)
  await miner.setIntervalMining({ interval: 0 })
  await upkeep.write.makeDue()
  await miner.mine({ blocks: 1, interval: 0 })
  expect(await upkeep.read.isDue()).toBe(true)
  await expect.poll(async () => (await miner.getTxpoolStatus()).pending, PATIENTLY).toBeGreaterThan(0)
  await sleep(3 * INTERVAL_S * 1_000)
  expect(await upkeep.read.performCount()).toBe(3n)
  await miner.setIntervalMining({ interval: 1 })
  await expectIdleAfter(4n)

  // Blocks are three intervals apart.
  await miner.setIntervalMining({ interval: 3 * INTERVAL_S })
  await upkeep.write.makeDue()
  await expectIdleAfter(5n)

  expect((await runs()).filter(({ status }) => status === 'settled')).toHaveLength(5)
  expect(await count(/older than the previous write/)).toBeGreaterThan(0)
})

/**
 * Runtime code whose `checkUpkeep` reverts unless `tx.origin` is zero, as `cannotExecute` does, writes to storage, and returns true with empty
 * `performData`. Any other call stores the size of its call data in slot 0.
 */
const SIMULATED_ONLY = concatHex([
  ...(['0x5f3560e01c63', toFunctionSelector('checkUpkeep(bytes)'), '0x14601257'] as const),
  '0x365f5500',
  ...(['0x5b32602957', '0x6001600155', '0x60015f52', '0x6040602052', '0x60605ff3'] as const),
  '0x5b5f5ffd',
])

test('the upkeep template serves a check that is not a view, and shows one that reverts as refused', { timeout: 180_000 }, async () => {
  const { installation } = await start()
  const { address, setCode } = await placeReceiver(installation, SIMULATED_ONLY)
  const settings = { trigger: NEVER, check: { contract: address, behindMs: 0 } }
  const deployment = await deployTemplate(installation, 'upkeep', settings, { perform: [{ chain: 'eip155:31337', contract: address }] })
  async function runWith(code: Hex) {
    await setCode(code)
    await minerOf(installation.anvil.url).mine({ blocks: 1, interval: 0 })
    await sleep(2_000)
    return (await untilEnded(installation.engine, await pressRun(installation, deployment))).run
  }
  expect(await runWith(SIMULATED_ONLY)).toMatchObject({ status: 'settled' })
  const storage = (slot: Hex) => readerOf(installation).getStorageAt({ address, slot })
  // A selector, an offset and a length of 0. The check’s own write was only simulated.
  expect([Number(await storage('0x0')), Number(await storage('0x1'))]).toEqual([4 + 32 + 32, 0])
  expect(await runWith(revertingWith('paused'))).toMatchObject({ status: 'refused', reason: expect.stringContaining('paused') })
})

test('the CRE template’s report passes the receiver’s checks, and one with another name fails', { timeout: 180_000 }, async () => {
  const { installation } = await start()
  async function report(settings: Record<string, string>) {
    const deployment = await deployTemplate(installation, 'cre-report', { trigger: { expression: '0 0 29 2 *' }, report: settings })
    return (await untilEnded(installation.engine, await pressRun(installation, deployment))).run
  }
  expect(await report({})).toMatchObject({ status: 'settled' })
  expect(await report({ workflowName: 'other' })).toMatchObject({ status: 'failed', reason: expect.stringContaining('workflow name') })
  const receiver = getContract({ address: SAMPLE_CONSUMERS.cre, abi: sampleCreReceiverAbi, client: readerOf(installation) })
  expect(await receiver.read.reportCount()).toBe(1n)
  expect(await receiver.read.price()).toBeGreaterThan(100n * 10n ** 8n)
})
