import { readFileSync } from 'node:fs'
import { createWalletClient, getContract, http, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createEvmChain, deployProxied } from '../../adapters/evm'
import { sampleConsumers } from '../../adapters/evm/samples/sample-consumers'
import { verifyEvidence } from '../../analysis/dry-run/verify-evidence'
import { SAMPLE_CONSUMERS } from '../../contracts/sample-addresses'
import { sampleUpkeepAbi } from '../../contracts/samples/abi.gen'
import { scheduledKey } from '../../protocol/schedule/due'
import { graphSchema } from '../../workflow/graph/graph'
import { setConfirmations } from '../../workflow/upgrade/set-confirmations'
import { driveRun } from '../coordinator/drive'
import { CHAIN } from '../coordinator/queue.fixture'
import { OPERATORS, openQueueSuite } from '../coordinator/queue-suite.fixture'
import { chainOf } from '../deps'
import { lowerAddress } from '../relayer/relay'
import { deployGraph } from '../testing/installation.fixture'
import { startDueRun } from '../testing/runs.fixture'
import { chainKeys, minerOf } from '../testing/saved-chain.fixture'
import { secondGeneration, type TestOperator } from '../testing/second-generation.fixture'
import { watchNonces } from './pending-transactions'
import { checkChainForReorg } from './reorg'
import { watchFinality } from './watch-finality'

const FINAL_AFTER = 64
const BLOCK_MS = 12_000
const template = graphSchema.parse(JSON.parse(readFileSync('public/templates/upkeep.json', 'utf8')))

/** Deploys the upkeep template with one run for each block. The sample contract counts every call, whether it is due or not. */
async function openKeeper(operators: TestOperator[], confirmations: number | null) {
  const { coordinator } = await openQueueSuite()
  onTestFinished(() => coordinator.close())
  const { deps, installation, clock } = coordinator
  const { store, catalogue } = deps
  const { url } = installation.anvil
  const miner = minerOf(url)
  await deployProxied({ rpcUrl: url, deployerKey: chainKeys.deployer }, sampleConsumers())
  const account = privateKeyToAccount(chainKeys.deployer)
  const client = createWalletClient({ account, chain: foundry, transport: http(url), cacheTime: 0 }).extend(publicActions)
  const upkeep = getContract({ address: SAMPLE_CONSUMERS.upkeep, abi: sampleUpkeepAbi, client })
  await miner.mine({ blocks: FINAL_AFTER, interval: 0 })
  await miner.setIntervalMining({ interval: 0 })
  await miner.setAutomine(true)

  // The coordinator, the workers and the nodes share this object, so finality lags for all of them.
  const chain = chainOf(deps, CHAIN)
  const finality = { tag: 'latest', confirmations: FINAL_AFTER, timeoutMs: 3_600_000 } as const
  Object.assign(chain, createEvmChain({ settings: { ...chain.settings, finality }, relayerKey: chainKeys.relayer }))
  const nodes = template.nodes.map((node) => (node.id === 'trigger' ? { ...node, config: { everyMs: 1_000, spreadMs: 0 } } : node))
  const graph = setConfirmations({ ...template, nodes }, catalogue, confirmations)
  const terms = { ...secondGeneration(operators), targets: template.meta.targets, validityMs: 600_000 }
  const deployment = await deployGraph(installation, graph, 4, terms)

  /** Mines a block, lets the monitor see it, and then runs the workflow unless its previous run is active. */
  async function tick() {
    clock.shiftWallClock(BLOCK_MS)
    const dueMs = Math.floor(clock.nowMs() / 1_000) * 1_000
    await miner.setNextBlockTimestamp({ timestamp: BigInt(dueMs / 1_000) })
    await miner.request({ method: 'evm_mine', params: undefined })
    const head = await checkChainForReorg(deps, chain)
    const nonces = await store.openNonces(CHAIN, lowerAddress(chain.relayer))
    await watchNonces(deps, chain, head, { nonces, settlements: await store.openSettlements(CHAIN) })
    await watchFinality(deps, chain, await store.openSettlements(CHAIN), head)
    const start = { deployment, triggerKey: scheduledKey('interval', dueMs), input: { scheduledAtMs: dueMs }, dueMs }
    await startDueRun(store, { ...start, atMs: clock.nowMs(), exclusive: true })
    for (const run of await store.runs({ deployment, limit: 100 })) if (run.wakeMs !== null) await driveRun(deps, run)
  }

  return {
    upkeep,
    miner,
    tick,
    client,
    /** Makes the upkeep due, and returns the block in which it is performed. */
    async perform() {
      const before = await upkeep.read.performCount()
      await upkeep.write.makeDue()
      for (let ticks = 0; ticks < 2 * FINAL_AFTER; ticks++) {
        await tick()
        await vi.waitFor(async () => expect((await miner.getTxpoolStatus()).pending).toBe(0), 10_000)
        if ((await upkeep.read.performCount()) > before) return Number(await client.getBlockNumber())
      }
      throw new Error([...new Set((await store.runs({ deployment, limit: 200 })).map(({ reason }) => reason))].join('\n'))
    },
    async verifySettledRun() {
      const run = (await store.runs({ deployment, limit: 200 })).find(({ status }) => status === 'settled')
      return verifyEvidence(JSON.parse(JSON.stringify(await installation.engine.getEvidence(run?.id ?? '0x'))), catalogue)
    },
  }
}

test.each([
  ['simulated workers', null, []],
  ['simulated workers', 3, []],
  ['nodes', null, OPERATORS],
  ['nodes', 3, OPERATORS],
])('a keeper on %s with %s confirmations waits that long, and calls once each time', { timeout: 180_000 }, async (_, chosen, operators) => {
  const { perform, tick, upkeep, verifySettledRun } = await openKeeper(operators, chosen)
  const [first, second] = [await perform(), await perform()]

  expect(second - first).toBeGreaterThan(chosen ?? FINAL_AFTER)
  expect(second - first).toBeLessThanOrEqual((chosen ?? FINAL_AFTER) + 4)
  for (let block = 0; block < 7; block++) await tick()
  expect(await upkeep.read.performCount()).toBe(2n)
  expect(await verifySettledRun()).toMatchObject({ ok: true })
})

// Ethereum’s beacon chain had a reorg of seven blocks on 25 May 2022.
test('a reorg that is as deep as the confirmations repeats no call', { timeout: 180_000 }, async () => {
  const depth = 7
  const { perform, tick, upkeep, miner, client } = await openKeeper(OPERATORS, depth)
  await perform()
  for (let block = 1; block < depth; block++) await tick()
  await miner.setAutomine(false)
  await client.transport.request({ method: 'anvil_reorg', params: [depth, []] })
  expect([await upkeep.read.isDue(), await upkeep.read.performCount()]).toEqual([true, 0n])
  // The call stays out of the new branch for longer than its confirmations, while the contract is due again.
  for (let block = 0; block < depth + 3; block++) {
    await tick()
    await client.transport.request({ method: 'anvil_dropAllTransactions' })
  }
  expect(await upkeep.read.performCount()).toBe(0n)
  for (let block = 0; block < 2 * depth; block++) await tick()
  expect([await upkeep.read.isDue(), await upkeep.read.performCount()]).toEqual([false, 1n])
})
