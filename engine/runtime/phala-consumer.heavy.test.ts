import { json } from 'node:stream/consumers'
import { createWalletClient, encodeAbiParameters, getContract, type Hex, http, parseAbiParameters, publicActions, slice } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../adapters/http/loopback.fixture'
import { ANCHOR_ADDRESS } from '../contracts/addresses.gen'
import { requestQueueAbi, requestQueueBytecode } from '../contracts/test/receivers.gen'
import { forwarderAddress } from '../protocol/settle/addresses'
import { templateForm, unwrap } from '../workflow/graph/custom/custom.fixture'
import { applyParameters } from '../workflow/graph/parameters/apply-parameters'
import { deployGraph, openInstallation, pressRun, untilEnded } from './testing/installation.fixture'
import { eventually } from './testing/requests.fixture'
import { chainKeys, minerOf } from './testing/saved-chain.fixture'
import { secondGeneration } from './testing/second-generation.fixture'

const NEVER_MS = 366 * 86_400_000
const OPTIONS = { timeout: 600_000 }

/** Encodes a request for a profile that has 100 posts more than the request’s id. */
const request = (id: number, profile = String(100 + id)) =>
  encodeAbiParameters(parseAbiParameters('uint256, string'), [BigInt(id), profile])
const response = (id: number) => [0, id, 100 + id]
const notFound = (id: number) => [2, id, 1]
const MALFORMED = [2, 0, 4]

/** Starts a GraphQL API. A profile’s name is its number of posts, and any other name is unknown. */
async function startApi() {
  const state = { isDown: false }
  const server = await startLoopback(async (incoming, outgoing) => {
    const { variables } = await json(incoming)
    if (state.isDown) return outgoing.writeHead(503).end()
    const profile = /^\d+$/.test(variables.id) ? { stats: { posts: Number(variables.id) } } : null
    outgoing.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ data: { profile } }))
  })
  onTestFinished(server.close)
  return { server, state }
}

/** Deploys a queue, and the shipped template with its form filled in. */
async function start(everyMs: number) {
  const api = await startApi()
  const installation = await openInstallation({ allow: [api.server.host] })
  onTestFinished(() => installation.close())
  const { engine, owner, anvil } = installation
  const account = privateKeyToAccount(chainKeys.deployer)
  const client = createWalletClient({ account, chain: foundry, transport: http(anvil.url), cacheTime: 0 }).extend(publicActions)
  async function mined(sent: Promise<Hex>) {
    const hash = await sent
    await expect.poll(() => client.getTransactionReceipt({ hash }), eventually).toMatchObject({ status: 'success' })
    return client.getTransactionReceipt({ hash })
  }
  const { contractAddress: contract } = await mined(client.deployContract({ abi: requestQueueAbi, bytecode: requestQueueBytecode }))
  const queue = getContract({ address: contract, abi: requestQueueAbi, client })
  await engine.start()

  const { graph } = unwrap(applyParameters(templateForm('phala-consumer'), { contract, url: `${api.server.origin}/graphql`, everyMs }))
  const deployment = await deployGraph(installation, graph, 4, { ...secondGeneration(), targets: graph.meta.targets })
  await mined(queue.write.setAttestor([forwarderAddress({ anchor: ANCHOR_ADDRESS, deployment })]))

  return {
    installation,
    deployment,
    api: api.state,
    replies: async () => (await queue.read.allReplies()).map((reply) => reply.map(Number)),
    push: (...messages: Hex[]) => mined(queue.write.push([messages])),
    setLocked: (isLocked: boolean) => mined(queue.write.setLocked([isLocked])),
    act: (action: 'pause' | 'resume') => engine.act(owner.act(action, deployment)),
    runs: () => engine.listRuns({ deployment, limit: 1_000 }),
    /** Starts a run once its time is past the newest block's, so that it reads that block. Returns the run when it has ended. */
    async runOnce() {
      const { timestamp } = await client.getBlock()
      await expect.poll(Date.now, eventually).toBeGreaterThan(Number(timestamp) * 1_000)
      return (await untilEnded(engine, await pressRun(installation, deployment), eventually.timeout)).run
    },
  }
}

test('each run answers the oldest request, and a run that fails leaves it in the queue', OPTIONS, async () => {
  const { api, push, setLocked, replies, runOnce } = await start(NEVER_MS)
  const expected: number[][] = []
  async function expectAnswers(...answers: number[][]) {
    for (const answer of answers) {
      const { status, reason } = await runOnce()
      expect(status, reason).toBe('settled')
      expected.push(answer)
      expect(await replies()).toEqual(expected)
    }
  }
  async function expectNoAnswer(words: string) {
    expect((await runOnce()).reason).toContain(words)
    expect(await replies()).toEqual(expected)
  }

  await expectNoAnswer('The queue has no request.')
  await push(request(1), request(2, 'nobödy'), request(3), request(4), request(5))
  await expectAnswers(response(1), notFound(2), response(3), response(4), response(5))

  await push(request(6), request(7))
  api.isDown = true
  await expectNoAnswer('503')
  await expectNoAnswer('503')
  api.isDown = false
  await expectAnswers(response(6), response(7))

  await push(request(8), request(9))
  await setLocked(true)
  await expectNoAnswer('consumer is locked')
  await expectNoAnswer('consumer is locked')
  await setLocked(false)
  await expectAnswers(response(8), response(9))

  const cutOff = slice(request(10), 0, 97)
  await push('0xdeadbeef', '0x', cutOff, request(11))
  await expectAnswers(MALFORMED, MALFORMED, MALFORMED, response(11))
  await expectNoAnswer('The queue has no request.')
})

test('the schedule answers every request once, including those from a pause', OPTIONS, async () => {
  const { push, act, runs, replies } = await start(10_000)
  await push(request(1), request(2))
  await expect.poll(replies, eventually).toEqual([1, 2].map(response))

  await act('pause')
  await expect.poll(async () => (await runs()).every(({ endedMs }) => endedMs), eventually).toBe(true)
  await push(request(3), request(4))
  expect(await replies()).toEqual([1, 2].map(response))
  await act('resume')
  await expect.poll(replies, eventually).toEqual([1, 2, 3, 4].map(response))
})

test('of two runs that answer the same head, the contract accepts one, and the next request is kept', OPTIONS, async () => {
  const { installation, deployment, push, replies, runOnce } = await start(NEVER_MS)
  const { engine, anvil } = installation
  const miner = minerOf(anvil.url)
  await push(request(1), request(2), request(3))
  // The first answer also registers the committee.
  expect(await runOnce()).toMatchObject({ status: 'settled' })

  await miner.setAutomine(false)
  await miner.setIntervalMining({ interval: 0 })
  const both = [await pressRun(installation, deployment), await pressRun(installation, deployment)]
  const statuses = () => Promise.all(both.map(async (id) => (await engine.getRun(id)).run.status))
  await expect.poll(statuses, eventually).toEqual(['settling', 'settling'])
  await miner.setIntervalMining({ interval: 1 })
  await expect.poll(async () => (await statuses()).sort(), eventually).toEqual(['failed', 'settled'])
  expect(await replies()).toEqual([response(1), response(2)])

  expect(await runOnce()).toMatchObject({ status: 'settled' })
  expect(await replies()).toEqual([response(1), response(2), response(3)])
})
