import type { Client } from 'pg'
import type { Hex } from 'viem'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../../engine/adapters/http/loopback.fixture'
import { connect } from '../../engine/adapters/prisma/connect'
import { createStore } from '../../engine/adapters/prisma/store'
import {
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  untilEnded,
} from '../../engine/runtime/testing/installation.fixture'
import { LIGHTWEIGHT, spawnEngine } from '../../engine/runtime/testing/spawn-engine.fixture'
import { type Bundler, startBundler } from './arweave.fixture'
import { phatJson } from './read-cli.fixture'
import { type Kubo, startKubo } from './servers.fixture'

const WALLET_KEY = '4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318'

let kubo: Kubo
let bundler: Bundler
let installation: Installation
let client: Client
let owner: Hex

beforeAll(async () => {
  ;[kubo, bundler] = await Promise.all([startKubo(), startBundler()])
}, 120_000)
beforeEach(async () => {
  installation = await openInstallation()
  installation.settings.allow.push(...kubo.hosts, bundler.host)
  client = await connect(installation.settings.databaseUrl)
  owner = installation.owner.key
}, 60_000)
afterEach(async () => {
  await client.end()
  await installation.close()
})
afterAll(() => Promise.all([kubo.close(), bundler.close()]))

async function addressOf(subject: string): Promise<string> {
  const rows = async () => (await client.query('select status, uri, problem from publication where subject = $1', [subject])).rows
  await expect.poll(rows, { timeout: 60_000 }).toMatchObject([{ status: 'published' }])
  return (await rows())[0].uri
}

const verify = async (uri: string, gateway: string) => (await phatJson('verify', uri, '--gateway', gateway)).json

/** Serves an item that the bundler has accepted as an ar.io gateway does, and returns the gateway’s origin. */
async function gatewayOf(id: string): Promise<string> {
  const { data, signature, owner: key, tags } = bundler.items.get(id) ?? {}
  const transaction = { signature, owner: { key }, tags, anchor: '', recipient: '' }
  const gateway = await startLoopback(({ url }, response) =>
    response.end(url === `/raw/${id}` ? data : JSON.stringify({ data: { transaction } })),
  )
  onTestFinished(gateway.close)
  return gateway.origin
}

async function prune(run: Hex): Promise<void> {
  const store = createStore(installation.settings.databaseUrl, { connections: 1 })
  await store.pruneRuns({ days: 30, runs: null }, Date.now() + 31 * 86_400_000, 10).finally(store.close)
  await expect(installation.engine.getEvidence(run)).rejects.toMatchObject({ code: 'details_cleared' })
}

test('evidence of several blocks and its bundle are verified from kubo after the run is pruned', async () => {
  const { engine } = installation
  await engine.start()
  await engine.putPublishingStore(owner, { to: 'ipfs', service: 'kubo', nodeUrl: kubo.rpc, gateway: kubo.gateway })
  const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 7)
  await engine.setAutoPublish(owner, deployment, true)
  await engine.publishBundle(owner, deployment)
  // This run is refused for its price. Its workers record over 1 MiB of responses together, so a thread uploads its evidence.
  installation.setPrice('no price '.repeat(22_000))
  const large = await pressRun(installation, deployment)
  await untilEnded(engine, large)
  installation.setPrice('1999.25')
  const settled = await pressRun(installation, deployment)
  expect((await untilEnded(engine, settled)).run.status).toBe('settled')
  const evidence = await engine.getEvidence(settled)
  const [largeUri, settledUri] = [await addressOf(large), await addressOf(settled)]
  await prune(settled)

  expect(largeUri).toMatch(/^ipfs:\/\/bafybei/)
  expect(JSON.parse(await kubo.ipfs('cat', settledUri.slice('ipfs://'.length)))).toEqual(evidence)
  expect(await addressOf(evidence.bundle.id)).toBe(`ipfs://${evidence.bundle.id}`)
  for (const uri of [largeUri, await addressOf(settled), `ipfs://${evidence.bundle.id}`])
    expect(await verify(uri, kubo.gateway), uri).toMatchObject({ ok: true })
})

test('after kill -9 between upload and record, another engine records the same Arweave item', async () => {
  const { engine } = installation
  const child = await spawnEngine(installation.settings, 'publication.uploaded', LIGHTWEIGHT)
  await engine.putPublishingStore(owner, { to: 'arweave', walletKey: WALLET_KEY, bundlerUrl: bundler.origin })
  const deployment = await deployGraph(installation, feedGraph(installation.source.origin), 4)
  await engine.setAutoPublish(owner, deployment, true)
  const run = await pressRun(installation, deployment)
  expect(await child.ended).toBe('SIGKILL')
  const [id = ''] = bundler.items.keys()
  expect((await client.query('select status, tries from publication')).rows).toEqual([{ status: 'pending', tries: 1 }])

  // The dead engine’s lease has ended by this clock.
  installation.clock.shiftWallClock(5 * 60_000)
  await engine.start()
  expect(await addressOf(run)).toBe(`ar://${id}`)
  expect(bundler.asked).toEqual(['/v1/tx', '/v1/tx'])
  expect([...bundler.items.keys()]).toEqual([id])
  expect(bundler.items.get(id)?.tags).toContainEqual({ name: 'Phat-Run', value: run })
  await prune(run)
  expect(await verify(`ar://${id}`, await gatewayOf(id))).toMatchObject({ ok: true })
})
