import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { decodeEventLog, parseEventLogs } from 'viem'
import { afterEach, expect, test } from 'vitest'
import { bricks } from '../../bricks'
import { DEMO_BEACON, roundTimeMs } from '../../bricks/kit/drand/beacons'
import { signDemoRound } from '../../bricks/kit/drand/demo'
import { signatureOnChain } from '../../bricks/kit/drand/points'
import { createStore } from '../adapters/prisma/store'
import { verifyEvidence } from '../analysis/dry-run/verify-evidence'
import { randomnessAbi, requestsAbi } from '../contracts/abi.gen'
import { catalogueOf } from '../workflow/compile/resolve'
import { type Installation, openInstallation } from './testing/installation.fixture'
import { eventually, openRequests } from './testing/requests.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from './testing/spawn-engine.fixture'

let installation: Installation
let children: EngineChild[] = []

afterEach(async () => {
  for (const child of children) child.kill('SIGKILL')
  await Promise.all(children.map(({ ended }) => ended))
  children = []
  await installation?.close()
})

async function start(change = {}, crashAfter?: string, env = {}): Promise<EngineChild> {
  const child = await spawnEngine({ ...installation.settings, ...change }, crashAfter, { ...LIGHTWEIGHT, ...env })
  children.push(child)
  return child
}

async function triggerProblem() {
  const store = createStore(installation.settings.databaseUrl, { connections: 1 })
  const [cursor] = await store.chainCursors(installation.settings.homeChain).finally(store.close)
  return cursor?.problem?.code
}

test.each(['vrf', 'functions'] as const)(
  '%s: 12 requests are each answered exactly once through an outage, kill −9, a second engine and a 5-block reorg',
  { timeout: 600_000 },
  async (protocol) => {
    installation = await openInstallation()
    // The demo market serves the beacon, so this engine has an outage of it. For Functions, the outage is that of all engines.
    const clockFile = path.join(installation.settings.phatDir, 'clock')
    writeFileSync(clockFile, '0')
    const first = await start({ demoMarket: protocol !== 'vrf' }, undefined, { PHAT_TEST_CLOCK: clockFile })
    const { ask, calls, client, miner, receiver, runs } = await openRequests(installation, protocol)
    const askTimes = async (count: number) => {
      for (let i = 0; i < count; i++) await ask()
    }

    if (protocol === 'vrf') {
      await askTimes(6)
      // The engine reports a round as missing only once it is 10 s overdue.
      writeFileSync(clockFile, '15000')
      await expect.poll(triggerProblem, { ...eventually, interval: 500 }).toBe('beacon_unavailable')
      expect(await runs()).toEqual([])
    } else await expect.poll(() => client.getCode({ address: receiver }), eventually).toBeTruthy()
    first.kill('SIGKILL')
    if (protocol !== 'vrf') await askTimes(6)
    expect(await calls()).toBe(0)

    for (const moment of ['agreement.reached', 'settlement.signed', 'settlement.broadcast'])
      expect(await (await start({}, moment)).ended).toBe('SIGKILL')
    const [doomed] = [await start(), await start()]
    await expect.poll(calls, eventually).toBe(6)
    await expect.poll(triggerProblem, { ...eventually, interval: 500 }).toBeUndefined()

    // The five blocks hold three requests and two answers. The relayer sends those answers again before their requests are back.
    await miner.setIntervalMining({ interval: 0 })
    await miner.setAutomine(true)
    const fork = await client.getBlockNumber()
    for (const answered of [7, 8]) {
      await ask()
      await expect.poll(calls, eventually).toBe(answered)
    }
    for (const child of children) child.kill('SIGSTOP')
    await ask()
    expect(await client.getBlockNumber()).toBe(fork + 5n)
    const relayer = { address: (await client.getBlock({ blockNumber: fork + 2n, includeTransactions: true })).transactions[0].from }
    const sent = await client.getTransactionCount(relayer)
    await miner.request({ method: 'anvil_rollback', params: [5] })
    expect(await calls()).toBe(6)
    await miner.mine({ blocks: 6, interval: 0 })
    for (const child of children) child.kill('SIGCONT')
    await expect.poll(() => client.getTransactionCount(relayer), eventually).toBeGreaterThanOrEqual(sent)

    await askTimes(3)
    doomed.kill('SIGKILL')
    await askTimes(3)
    await miner.setIntervalMining({ interval: 1 })
    await expect.poll(calls, eventually).toBe(12)
    await expect.poll(async () => (await runs()).filter(({ endedMs }) => endedMs === null), eventually).toEqual([])

    const abi = protocol === 'vrf' ? randomnessAbi : requestsAbi
    const logs = parseEventLogs({ abi, logs: await client.getLogs({ address: receiver, fromBlock: 0n }) })
    const idsOf = (name: string) => logs.flatMap(({ eventName, args }) => (eventName === name ? [args.id] : [])).sort()
    expect(new Set(idsOf('Requested')).size).toBe(12)
    expect(idsOf('Answered')).toEqual(idsOf('Requested'))
    expect(await calls()).toBe(12)
    // The engine may redeliver the two kept answers when their requests are back. Those requests then have two settled runs each.
    expect((await runs()).filter(({ status }) => status === 'settled').length).toBeOneOf([12, 13, 14])
  },
)

test('with the engine stopped a stranger delivers the random words, and the engine then sends nothing', { timeout: 300_000 }, async () => {
  installation = await openInstallation()
  const stopped = await start()
  const { ask, calls, send, receiver, ended } = await openRequests(installation, 'vrf')
  stopped.kill('SIGKILL')
  await stopped.ended
  const { id, round } = decodeEventLog({ abi: randomnessAbi, eventName: 'Requested', ...(await ask()) }).args
  await expect.poll(Date.now, eventually).toBeGreaterThan(roundTimeMs(DEMO_BEACON, round))
  const { transactionHash } = await send(receiver, randomnessAbi, 'answer', [id, signatureOnChain(signDemoRound(round))])
  expect(await calls()).toBe(1)

  await installation.engine.start()
  const run = await ended(1)
  expect(run).toMatchObject({ status: 'settled', reason: expect.stringContaining(`${transactionHash} had already answered`) })
  expect((await installation.engine.getRun(run.id)).settlements).toEqual([])
  expect(await verifyEvidence(await installation.engine.getEvidence(run.id), catalogueOf(bricks))).toMatchObject({ ok: true })
})
