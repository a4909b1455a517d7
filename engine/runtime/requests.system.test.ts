import { parseEventLogs } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bricks } from '../../bricks'
import { verifyEvidence } from '../analysis/dry-run/verify-evidence'
import { requestsAbi } from '../contracts/abi.gen'
import { catalogueOf } from '../workflow/compile/resolve'
import { bundleOf, type Installation, openInstallation, termsOf } from './testing/installation.fixture'
import { CALLBACK, eventually, functionsData, openRequests } from './testing/requests.fixture'
import { secondGeneration } from './testing/second-generation.fixture'

let installation: Installation

beforeAll(async () => {
  installation = await openInstallation()
  await installation.engine.start()
}, 120_000)
afterAll(() => installation?.close())

const slow = { timeout: 300_000 }
const sendAgain = (run) => installation.engine.resendReports(installation.owner.key, run.id)
const payloadOf = async (run) => (await installation.engine.getEvidence(run.id)).reports[0].payload

test.each(['functions', 'any-api', 'vrf'] as const)(
  '%s: a callback that reverts or burns its gas fails its run, blocks no later request, and gets the same answer when sent again',
  slow,
  async (protocol) => {
    const { ask, configure, calls, ended, runs } = await openRequests(installation, protocol)
    await configure(CALLBACK.revert)
    await ask()
    const reverted = await ended(1)
    expect(reverted).toMatchObject({ status: 'failed', reason: expect.stringContaining('callback reverted: “not now”') })
    await configure(CALLBACK.burnGas)
    await ask()
    const burnt = await ended(2)
    expect(burnt).toMatchObject({ status: 'failed', reason: expect.stringContaining('uses up all the gas') })
    await configure(CALLBACK.accept)
    await ask()
    expect(await ended(3)).toMatchObject({ status: 'settled' })
    expect(await calls()).toBe(1)

    for (const run of [reverted, burnt]) {
      const payload = await payloadOf(run)
      await sendAgain(run)
      await expect.poll(async () => (await runs())[run.number - 1].status, eventually).toBe('settled')
      expect((await installation.engine.getRun(run.id)).settlements).toMatchObject([{ payload, delivered: true }])
    }
    expect(await calls()).toBe(3)
  },
)

test('a callback that needs more gas than it requested gets it when the answer is sent again', slow, async () => {
  const { ask, configure, calls, ended, runs } = await openRequests(installation, 'functions')
  await configure(CALLBACK.accept, 900_000n)
  await ask()
  const run = await ended(1)
  expect(run).toMatchObject({ status: 'failed', reason: expect.stringContaining('callback ran out of gas') })
  await sendAgain(run)
  await expect.poll(async () => (await runs())[0].status, eventually).toBe('settled')
  expect(await calls()).toBe(1)
})

test('bad Functions requests get an error answer, and an unlisted consumer starts no run', slow, async () => {
  const { ask, createConsumer, client, receiver, ended, runs } = await openRequests(installation, 'functions')
  await ask({ from: await createConsumer() })
  const bad = ['0x', '0x66ff', functionsData({ source: 'return 1' }), functionsData({ args: ['A'.repeat(60_000)] })] as const
  for (const data of [...bad, functionsData({ args: ['NO SUCH COIN'] })]) await ask({ data })
  await ask()
  expect(await ended(6)).toMatchObject({ status: 'settled' })
  await ended(5)
  const all = await runs()
  expect(all.map(({ status }) => status)).toEqual([...Array(5).fill('partly_settled'), 'settled'])
  expect(all[4].reason.match(/NO SUCH COIN/g)).toHaveLength(1)
  const answers = parseEventLogs({
    abi: requestsAbi,
    eventName: 'Answered',
    logs: await client.getLogs({ address: receiver, fromBlock: 0n }),
  })
  expect(answers.map(({ args }) => args.isError)).toEqual([true, true, true, true, true, false])
  for (const { id } of all)
    expect(await verifyEvidence(await installation.engine.getEvidence(id), catalogueOf(bricks))).toMatchObject({ ok: true })
})

test('a source that fails gives a Functions consumer an error, and the run names the cause', slow, async () => {
  const requests = await openRequests(installation, 'functions')
  const { graph, ask, calls, ended } = requests
  // The installation’s loopback source has no timestamp, so the reader refuses its response at every worker.
  const nodes = graph.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { url: installation.source.origin } } : node))
  await upgrade({ ...requests, graph: { ...graph, nodes } })
  await ask()
  expect(await ended(1)).toMatchObject({
    status: 'partly_settled',
    reason: expect.stringMatching(/price: The response has no field “time”.*4 of 4 workers/),
  })
  expect(await calls()).toBe(1)
})

test('a malformed Any API request costs the relayer nothing, and the next one is answered', slow, async () => {
  const { ask, calls, ended } = await openRequests(installation, 'any-api')
  await ask({ data: '0x66ff' })
  await ask()
  const malformed = await ended(1)
  expect(malformed.reason).toContain('CBOR')
  expect((await installation.engine.getRun(malformed.id)).settlements).toEqual([])
  expect(await ended(2)).toMatchObject({ status: 'settled' })
  expect(await calls()).toBe(1)
})

test('a run whose answer is mined after a stranger’s ends as settled', slow, async () => {
  const { ask, calls, client, miner, receiver, ended, runs } = await openRequests(installation, 'vrf')
  await ask()
  await ended(1)
  await ask({ confirmations: 10 })
  await miner.setIntervalMining({ interval: 0 })
  await miner.setAutomine(false)
  const settlementsOf = async () => (await installation.engine.getRun((await runs())[1].id)).settlements
  await expect.poll(settlementsOf, eventually).toMatchObject([{ status: 'broadcast' }])
  const fees = { gas: 1_000_000n, maxFeePerGas: 10n ** 12n, maxPriorityFeePerGas: 10n ** 12n }
  const hash = await client.sendTransaction({ to: receiver, data: (await settlementsOf())[0].payload, chain: null, ...fees })
  await miner.setIntervalMining({ interval: 1 })
  const run = await ended(2)
  expect(run).toMatchObject({ status: 'settled', reason: expect.stringContaining(`${hash} had already answered`) })
  expect(await calls()).toBe(2)
  expect(await verifyEvidence(await installation.engine.getEvidence(run.id), catalogueOf(bricks))).toMatchObject({ ok: true })
})

function upgrade({ deployment, graph, terms }, change = {}) {
  const { engine, owner } = installation
  const bundle = bundleOf(graph)
  const signed = owner.upgrade(deployment, { ...termsOf(bundle, 4), ...terms, ...change }, graph.name)
  return engine.deploy({ signed, bundleText: bundle.text, name: graph.name })
}

test('an upgrade keeps the router, and one with another controller is refused', slow, async () => {
  const requests = await openRequests(installation, 'functions')
  const { deployment, receiver, ask, ended } = requests
  await upgrade(requests, { stakePha: 11 })
  expect(Object.values((await installation.engine.getDeployment(deployment)).targets)).toMatchObject([[{ receiver }]])
  await ask()
  expect(await ended(1)).toMatchObject({ status: 'settled', version: 2 })
  await expect(upgrade(requests, secondGeneration([], { controller: `0x${'11'.repeat(20)}` }))).rejects.toThrow('another address')
})

test('a request that waits for a late round holds up no other, and survives an upgrade that lists another consumer', slow, async () => {
  const requests = await openRequests(installation, 'vrf')
  const { graph, consumer, ask, calls, createConsumer, ended } = requests
  const added = await createConsumer()
  await ask({ confirmations: 200 })
  // The queue is ordered by round, so the first request is queued once this one has run.
  await ask()
  await ended(1)
  const consumers = [consumer, added]
  const nodes = graph.nodes.map((node) => (node.config.consumers ? { ...node, config: { ...node.config, consumers } } : node))
  await upgrade({ ...requests, graph: { ...graph, nodes } })
  await ask({ from: added })
  expect(await ended(2)).toMatchObject({ status: 'settled', version: 2 })
  installation.clock.shiftWallClock(210_000)
  expect(await ended(3)).toMatchObject({ status: 'settled', version: 2 })
  expect(await calls()).toBe(2)
})
