import { execFileSync } from 'node:child_process'
import { renameSync, rmSync, writeFileSync } from 'node:fs'
import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { createStore } from '../../adapters/prisma/store'
import { termsHash } from '../../protocol/deploy/terms'
import {
  bundleOf,
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  termsOf,
  untilEnded,
} from '../../runtime/testing/installation.fixture'
import { lintMetrics } from '../telemetry/promtool.fixture'
import { LOCAL_CHAIN } from './chains'
import { initFolder, openFolder } from './folder'
import { openNodeHub, runBy } from './installation.fixture'
import type { TestNode } from './node-process.fixture'
import { allowOwner } from './policy'
import { saveSettings, withStartOptions } from './settings'

const PATIENT = { timeout: 180_000, interval: 100 }
const API_KEY = 'a-provider-key-0123456789'

let installation: Installation
let hub: Awaited<ReturnType<typeof openNodeHub>>
let node: TestNode
let deployment: Hex

const graph = () => feedGraph(installation.source.origin)
const deploy = () => deployGraph(installation, graph(), 1, runBy([node]))
const runOnce = async (id = deployment) => (await untilEnded(installation.engine, await pressRun(installation, id), PATIENT.timeout)).run
const lastRefusal = () => expect.poll(() => node.status().refusals[0]?.fault, PATIENT)

beforeAll(async () => {
  installation = await openInstallation()
  hub = await openNodeHub(installation)
  await installation.engine.start()
  const down = await startLoopback(() => {})
  await down.close()
  node = await hub.add('Solo', { rpc: { [LOCAL_CHAIN]: installation.anvil.url, 'eip155:1': `${down.origin}/${API_KEY}` } })
  saveSettings(node.folder, withStartOptions({ rpc: {} }, '0', {}))
  await node.start()
  deployment = await deploy()
}, 600_000)

afterAll(async () => {
  await hub?.close()
  await installation?.close()
})

test('a node serves although one of its RPC URLs is down, and shows that URL nowhere', async () => {
  expect(await runOnce()).toMatchObject({ status: 'settled' })
  const { output } = await node.command(['status'])
  expect(output).toMatch(/eip155:1, 1 RPC URL: .*refuses connections/)
  expect(output).toContain(`hosts    ${installation.source.host}`)
  expect(JSON.stringify([output, node.log(), node.status(), await installation.engine.listOperators()])).not.toContain(API_KEY)
  expect(node.status()).toMatchObject({ journalSinceMs: 0, instance: installation.owner.act('run', deployment).act.instance })
})

test('a node serves its probes, and reports its limit and its hosts', async () => {
  const url = /metrics at (\S+)\./.exec(node.log())?.[1]
  await expect.poll(() => fetch(`${url}/readyz`).then((response) => response.text()), PATIENT).toBe('not ready: cannot read eip155:1\n')
  const metrics = await (await fetch(`${url}/metrics`)).text()
  expect(metrics).toContain('phat_node_chain_up{chain="eip155:31337"} 1')
  expect(lintMetrics(metrics)).toEqual({ status: 0, output: '' })
  const [operator] = await installation.engine.listOperators()
  expect(operator?.about).toMatchObject({ requestsPerDay: 100_000, allowedHosts: [installation.source.host], refusedHosts: [] })
})

test('a second start in the same folder is refused', async () => {
  expect(await node.command(['start'])).toMatchObject({ code: 3, output: expect.stringContaining('is already running') })
  expect(node.status().isRunning).toBe(true)
})

test('pinned terms stop an upgrade until the operator pins the new ones', async () => {
  const { engine, owner } = installation
  const bundle = bundleOf(graph())
  const first = { ...termsOf(bundle, 1), ...runBy([node]) }
  const second = { ...first, validityMs: 180_000 }
  allowOwner(node.folder.paths.policy, owner.key, [termsHash(first)])
  expect(await runOnce()).toMatchObject({ status: 'settled' })
  await engine.deploy({ signed: owner.upgrade(deployment, second), bundleText: bundle.text, name: 'A feed' })
  const run = await pressRun(installation, deployment)
  await lastRefusal().toMatchObject({ code: 'node_terms_refused', remedy: expect.stringContaining(`--terms ${termsHash(second)}`) })
  expect((await engine.getRun(run)).settlements).toEqual([])
  expect(await node.command(['allow', owner.key, '--terms', termsHash(second)])).toMatchObject({ code: 0 })
  await untilEnded(engine, run, PATIENT.timeout)
  expect(await runOnce()).toMatchObject({ status: 'settled' })
})

test('a folder that is moved to a new machine keeps its settings and its journal', async () => {
  await node.stop()
  const from = node.folder.paths.dir
  node = hub.create(node.name, {
    provideFolder(dir) {
      renameSync(from, dir)
      return openFolder(dir)
    },
  })
  await node.start({ flags: [] })
  expect(await runOnce()).toMatchObject({ status: 'settled' })
  expect(node.status().journalSinceMs).toBe(0)
})

test('a node refuses an installation that lacks an act, as after a restore, and gives that act back', async () => {
  const { owner, settings } = installation
  const id = await deploy()
  expect(await runOnce(id)).toMatchObject({ status: 'settled' })
  const lost = owner.sign({ ...owner.act('pause', id).act, nonce: 1_000 })
  const file = `${node.folder.paths.dir}/pause.json`
  writeFileSync(file, JSON.stringify({ signed: lost }))
  expect((await node.command(['tell', file])).output).toContain('Recorded pause (number 1000)')
  await node.stop('SIGKILL')
  expect((await node.command(['tell', file])).output).toContain('Recorded pause (number 1000)')
  expect(node.postgresPid()).toBeUndefined()
  await node.start()

  expect(await runOnce(id)).toMatchObject({ status: 'refused' })
  await lastRefusal().toMatchObject({ code: 'task_refused', message: expect.stringContaining('number 1000') })
  const store = createStore(settings.databaseUrl, { connections: 1 })
  expect(await store.owner(owner.key).finally(store.close)).toMatchObject({ nextNonce: 1_001 })
  while (owner.nextNonce() < 1_000);
})

test('a node whose folder was restored from an older copy notices, and refuses runs that its key may have signed', async () => {
  const { dir } = node.folder.paths
  expect(node.status().journalSinceMs).toBe(0)
  await node.stop()
  execFileSync('cp', ['-a', dir, `${dir}.copy`])
  await node.start()
  expect(await runOnce()).toMatchObject({ status: 'settled' })
  await node.stop()
  rmSync(dir, { recursive: true })
  renameSync(`${dir}.copy`, dir)
  await node.start()
  expect(node.log()).toContain('restored from an older copy')
  expect(await runOnce()).toMatchObject({ status: 'refused', reason: expect.stringContaining('The node of Solo reported an error.') })
  await lastRefusal().toMatchObject({ message: expect.stringContaining('may have signed this run before') })
})

test('a node whose database was deleted refuses runs that its key may have signed', async () => {
  await node.stop()
  rmSync(node.folder.paths.postgres, { recursive: true })
  const startMs = Date.now()
  await node.start()
  expect(await runOnce()).toMatchObject({ status: 'refused' })
  await lastRefusal().toMatchObject({ message: expect.stringContaining('may have signed this run before') })
  expect(node.status().journalSinceMs).toBeGreaterThanOrEqual(startMs)
})

test('a node that is created from a kept key does the same, also after a restart', async () => {
  await node.stop()
  const { privateKey } = node.folder
  node = hub.create(node.name, { provideFolder: (dir) => initFolder(dir, privateKey) })
  await node.start()
  await expect.poll(() => node.status().journalSinceMs, PATIENT).toBeGreaterThan(0)
  const { journalSinceMs } = node.status()
  await node.stop()
  await node.start()
  expect(await runOnce()).toMatchObject({ status: 'refused' })
  await lastRefusal().toMatchObject({ message: expect.stringContaining(new Date(journalSinceMs).toISOString()) })
})
