import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { createTestClient, type Hex, http, keccak256, parseEther } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Loopback, startLoopback } from '../../adapters/http/loopback.fixture'
import { feedAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS, POOL_ADDRESS } from '../../contracts/addresses.gen'
import { digestOf } from '../../protocol/offences/equivocation'
import { readCurrentSet } from '../../runtime/testing/anchor.fixture'
import {
  bundleOf,
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  termsOf,
  untilEnded,
} from '../../runtime/testing/installation.fixture'
import { type EngineChild, LIGHTWEIGHT, spawnEngine } from '../../runtime/testing/spawn-engine.fixture'
import type { Graph } from '../../workflow/graph/graph'
import { LOCAL_CHAIN } from './chains'
import { openNodeHub, runBy } from './installation.fixture'
import type { TestNode } from './node-process.fixture'
import { putSecret } from './secrets'

const PATIENT = { timeout: 180_000, interval: 100 }
const POOL = ['--pool', `${LOCAL_CHAIN}:${POOL_ADDRESS}`]
const RECIPIENT = '0x00000000000000000000000000000000000000aa'

let installation: Installation
let hub: Awaited<ReturnType<typeof openNodeHub>>
let source: Loopback
let a: TestNode
let b: TestNode
let c: TestNode
let d: TestNode
let fifth: TestNode
let graph: Graph
let deployment: Hex
let feed: Hex
const engines: EngineChild[] = []

/** The source knows each node by its own API key, so it can give one of them a wrong price. */
const market = { price: 2_000, liesTo: '', gate: Promise.resolve() }
const keyOf = ({ name }: TestNode) => `api-key-of-${name}`

function giveSecret(node: TestNode): TestNode {
  putSecret(node.folder.paths.secrets, { owner: installation.owner.key, name: 'KEY', hosts: [source.host], value: keyOf(node) })
  return node
}

const graphWith = (fetch: Graph['nodes'][number]['config']): Graph => {
  const plain = feedGraph(source.origin)
  const config = { url: `${source.origin}/price?key={secret:KEY}`, ...fetch }
  return { ...plain, nodes: plain.nodes.map((node) => (node.id === 'fetch' ? { ...node, config } : node)) }
}

const startEngine = async () => engines.push(await spawnEngine(installation.settings, undefined, LIGHTWEIGHT))

beforeAll(async () => {
  source = await startLoopback(async (request, response) => {
    await market.gate
    const price = market.liesTo && request.url?.endsWith(market.liesTo) ? 1 : market.price
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ price: String(price) }))
  })
  installation = await openInstallation({ pool: { chain: LOCAL_CHAIN, address: POOL_ADDRESS }, allow: [source.host] })
  hub = await openNodeHub(installation)
  await startEngine()
  const start = async (name: string) => {
    const node = giveSecret(await hub.add(name, { allow: [source.host] }))
    await node.start()
    return node
  }
  ;[a, b, c, d] = await Promise.all([start('A'), start('B'), start('C'), start('D')])
  // The long timeout gives a killed process time to start again on a slow machine.
  graph = graphWith({ timeoutMs: 30_000 })
  deployment = await deployGraph(installation, graph, 4, runBy([a, b, c, d]))
  feed = (await installation.engine.getDeployment(deployment)).targets.write?.[0]?.receiver ?? '0x'
}, 600_000)

afterAll(async () => {
  for (const engine of engines) engine.kill('SIGKILL')
  await hub?.close()
  await Promise.all([installation?.close(), source?.close()])
})

let rounds = 0n

/** Starts a run with a new price, and checks that it adds exactly one round with that price. Returns the run’s evidence. */
async function settle(meanwhile?: () => Promise<void>) {
  market.price += 1
  const run = await pressRun(installation, deployment)
  await meanwhile?.()
  expect((await untilEnded(installation.engine, run, PATIENT.timeout)).run).toMatchObject({ status: 'settled' })
  const [round, answer] = await readerOf(installation).readContract({ address: feed, abi: feedAbi, functionName: 'latestRoundData' })
  expect([round, answer]).toEqual([++rounds, BigInt(market.price) * 10n ** 8n])
  return installation.engine.getEvidence(run)
}

const addresses = (...nodes: TestNode[]) => nodes.map(({ address }) => address).sort()

test('an engine that is killed while the nodes fetch loses no run, and no node fetches twice', async () => {
  let open = () => {}
  const killed = engines[0]
  const evidence = await settle(async () => {
    market.gate = new Promise((resolve) => (open = resolve))
    await expect.poll(() => source.asked.length, PATIENT).toBe(4)
    killed?.kill('SIGKILL')
    await killed?.ended
    open()
    await Promise.all([startEngine(), startEngine()])
  })
  expect(source.asked.toSorted()).toEqual([a, b, c, d].map((node) => `/price?key=${keyOf(node)}`))
  expect(JSON.stringify(evidence)).not.toContain('api-key-of')
})

test('a node whose source lies does not move the value', async () => {
  market.liesTo = keyOf(d)
  await settle()
  market.liesTo = ''
})

test('a node that is suspended does not hold the run back', async () => {
  d.signal('SIGSTOP')
  const { agreement } = await settle().finally(() => d.signal('SIGCONT'))
  expect(agreement?.members).toEqual(addresses(a, b, c))
})

test.each([40_000, -40_000])('a node whose clock is off by %i ms does not stop the run, and shows its offset', async (clockOffsetMs) => {
  await d.stop()
  await d.start({ clockOffsetMs })
  await settle()
  expect(Math.abs((d.status().connection.clockOffsetMs ?? 0) - clockOffsetMs)).toBeLessThan(15_000)
})

test('three nodes settle while the fourth is stopped', async () => {
  await d.stop()
  expect((await settle()).agreement?.members).toEqual(addresses(a, b, c))
  expect(d.status()).toMatchObject({ isRunning: false, connection: { isConnected: false }, deployments: [{ id: deployment }] })
})

test('a node that the quorum needs is killed after signing, leaves no Postgres, and completes the run when it is back', async () => {
  await c.stop()
  await c.start({ crashAfter: 'worker.signed' })
  const before = source.asked.length
  const { attestations } = await settle(async () => {
    await expect.poll(() => c.status().isRunning, PATIENT).toBe(false)
    await expect.poll(() => c.postgresPid(), PATIENT).toBeUndefined()
    await c.start()
  })
  expect(attestations.filter(({ worker, slot }) => worker === c.address && slot === 0)).toHaveLength(1)
  expect(source.asked.length - before).toBe(3)
})

test('a node that nobody added is refused by name, and connects once it has joined the pool', async () => {
  fifth = giveSecret(hub.create('E', { owners: [], allow: [source.host] }))
  await fifth.start()
  expect(fifth.log()).toContain(`(node_unknown): ${fifth.address} is not an operator of this installation.`)

  const notAPool = await fifth.command(['join-pool', '--pool', `${LOCAL_CHAIN}:${ANCHOR_ADDRESS}`, '--faucet', '--yes'])
  expect(notAPool).toMatchObject({ code: 3, output: expect.stringContaining('not a Phat Bricks pool') })
  const preview = await fifth.command(['join-pool', ...POOL])
  expect(preview.output).toMatch(new RegExp(`Bond +1 coin .*Nothing was sent\\. Send at least 1\\.\\d+ coins to ${fifth.address}`, 's'))
  expect(fifth.status().policy?.owners).toEqual([])

  expect(await fifth.command(['join-pool', ...POOL, '--faucet', '--yes'])).toMatchObject({ code: 0 })
  await expect.poll(() => fifth.status(), PATIENT).toMatchObject({ connection: { isConnected: true }, policy: { owners: 'any' } })
})

test('an upgrade replaces a lost key by the pool’s member at the same feed, which loses its bond when it signs twice', async () => {
  const bundle = bundleOf(graph)
  const signed = installation.owner.upgrade(deployment, { ...termsOf(bundle, 4), ...runBy([a, b, c, fifth]) })
  await installation.engine.deploy({ signed, bundleText: bundle.text, name: graph.name })
  const evidence = await settle()
  expect(await readCurrentSet(installation, deployment)).toMatchObject({ version: 2 })

  // Whoever holds the key outside the node can sign what its journal would refuse.
  const signedBy = (report: (typeof evidence.reports)[number]) => {
    const digest = digestOf({ of: 'report', ...report })
    const attestation = { worker: fifth.address, slot: report.slot, digest, signature: fifth.folder.signer.sign(digest) }
    return { ...evidence, reports: [{ ...report, digest }], attestations: [attestation] }
  }
  const versions = evidence.reports.flatMap((one) => [one, { ...one, report: { ...one.report, payloadHash: keccak256('0x01') } }])
  const files = versions.map((report, index) => {
    const file = path.join(a.folder.paths.dir, `evidence-${index}.json`)
    writeFileSync(file, JSON.stringify(signedBy(report)))
    return file
  })
  expect(await a.command(['slash', ...files, ...POOL, '--faucet'])).toMatchObject({ code: 0 })
  const balance = () => readerOf(installation).getBalance({ address: a.address })
  const before = await balance()
  expect((await a.command(['slash', ...files, ...POOL, '--yes'])).output).toContain(`Slashed ${fifth.address}`)
  expect((await balance()) - before).toBeGreaterThan(parseEther('0.49'))
  expect(await fifth.command(['leave-pool', '--yes'])).toMatchObject({ code: 3, output: expect.stringContaining('was slashed') })
})

test('with two of four nodes stopped, the run is refused with that reason', async () => {
  const short = await deployGraph(installation, graphWith({ timeoutMs: 2_000, retries: 0 }), 4, runBy([a, b, c, fifth]))
  await untilEnded(installation.engine, await pressRun(installation, short), PATIENT.timeout)
  await Promise.all([c.stop(), fifth.stop()])
  const { run } = await untilEnded(installation.engine, await pressRun(installation, short), PATIENT.timeout)
  expect(run).toMatchObject({ status: 'refused', reason: expect.stringMatching(/2 of 4/) })
})

// This test is last, because it moves the chain’s clock.
test('an operator leaves the pool, and gets the bond back after 14 days and not before', async () => {
  expect(await d.command(['join-pool', ...POOL, '--faucet', '--yes'])).toMatchObject({ code: 0 })
  expect(await d.command(['leave-pool', '--yes'])).toMatchObject({ code: 0 })
  expect(await d.command(['withdraw', '--yes'])).toMatchObject({ code: 3, output: expect.stringContaining('locked until') })
  const anvil = createTestClient({ mode: 'anvil', transport: http(installation.anvil.url) })
  await anvil.increaseTime({ seconds: 14 * 86_400 })
  await anvil.mine({ blocks: 1 })
  expect(await d.command(['withdraw', '--to', RECIPIENT, '--yes'])).toMatchObject({ code: 0 })
  expect(await readerOf(installation).getBalance({ address: RECIPIENT })).toBeGreaterThan(parseEther('1.99'))
})
