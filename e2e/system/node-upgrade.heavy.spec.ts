import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect } from '@playwright/test'
import { createPublicClient, type Hex, http } from 'viem'
import type { DeploymentSummary, NodeOperator } from '@/app/_schemas'
import { type Anvil, startAnvil } from '@/engine/adapters/evm'
import { EXIT } from '@/engine/cli/command'
import { feedAbi } from '@/engine/contracts/abi.gen'
import type { Graph } from '@/engine/core'
import { openFolder } from '@/engine/host/node/folder'
import { createTestNode, type TestNode } from '@/engine/host/node/node-process.fixture'
import packageJson from '@/package.json' with { type: 'json' }
import { provideVersion } from '@/scripts/provide-version.mjs'
import { findPreviousVersion } from '@/scripts/release/release-list.mjs'
import { test } from '../csp-test.fixture'
import { type Instance, PHAT, startInstance } from '../instance'
import { previousRelease } from '../released/releases.fixture'
import { counter } from './counter.fixture'
import { type Restart, startWorkloads, type Workloads } from './upgrade-workloads.fixture'

const CHAIN = 'eip155:31337'
const root = path.resolve(import.meta.dirname, '../..')
const nodes: TestNode[] = []
/** The previous release’s executable. */
let previous: string
let folder: string
let anvil: Anvil
let instance: Instance
let workloads: Workloads

const previousVersion = findPreviousVersion() ?? ''
test.skip(previousVersion === '', 'This clone lacks the commit of the previous release.')

test.beforeAll(async () => {
  // The release is built on first use, unless PHAT_E2E_PREVIOUS names a folder that has it.
  test.setTimeout(1_800_000)
  previous = path.join(provideVersion(root, previousVersion), 'phat.mjs')
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-node-upgrade-'))
  mkdirSync(path.join(folder, 'first'))
  // Under root, Postgres runs as another user, who must be able to traverse these folders.
  for (const dir of [folder, path.join(folder, 'first')]) chmodSync(dir, 0o711)
  // The chain is external, so that a restore does not roll it back.
  anvil = await startAnvil({ blockTimeSeconds: 1, mixedMining: true })
  workloads = await startWorkloads(anvil.url)
})

test.afterAll(async () => {
  await Promise.all([...nodes.map((node) => node.close()), instance?.stop(), workloads?.close()])
  await anvil?.stop()
  if (folder) rmSync(folder, { recursive: true, force: true })
})

/** Runs a command that must succeed on a data folder, and returns its output. */
function run(phat: string, home: string, ...args: string[]): Promise<{ stdout: string; stderr: string }> {
  const { DATABASE_URL: _, ...inherited } = process.env
  const env = { ...inherited, PHAT_DIR: path.join(folder, home), CHAIN_RPC_URL: anvil.url, PHAT_PASSPHRASE: 'correct horse battery' }
  return promisify(execFile)(process.execPath, [phat, ...args], { env, cwd: folder })
}

/** Replaces the running installation, at the same URL. */
async function start(phat: string, home: string) {
  const PORT = instance ? new URL(instance.url).port : '0'
  await instance?.stop()
  const log = path.join(root, 'test-results/node-upgrade.log')
  instance = await startInstance({
    phat,
    home: path.join(folder, home),
    log,
    env: { CHAIN_RPC_URL: anvil.url, PHAT_ALLOW_HOSTS: workloads.host, PORT },
  })
}

const api = async (route: string) => (await fetch(`${instance.url}/api/v1/${route}`)).json()
const asOwner = (phat: string, ...args: string[]) => run(phat, 'first', ...args, '--url', instance.url, '--key-file', 'owner.key')

async function addNode(name: string, owner: string) {
  const provideFolder = (dir: string) => {
    execFileSync(process.execPath, [previous, 'node', 'init', '--dir', dir])
    return openFolder(dir)
  }
  const node = createTestNode({
    name,
    at: instance.url,
    rpc: { [CHAIN]: anvil.url },
    owners: [owner],
    allow: [workloads.host],
    provideFolder,
  })
  nodes.push(node)
  await run(previous, 'first', 'operators', 'add', name, node.address)
  await node.start({ phat: previous })
}

/** Verifies the evidence of a deployment’s settled runs. Returns the strikes other than lateness, and the runs that were not replayed. */
async function examineRuns(deployment: Hex) {
  const { runs }: { runs: { id: Hex }[] } = await api(`runs?deployment=${deployment}&status=settled&limit=200`)
  for (const { id } of runs) writeFileSync(path.join(folder, id), JSON.stringify(await api(`runs/${id}/evidence`)))
  const args = [PHAT, 'offences', '--json', ...runs.map(({ id }) => id)]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' })
  expect([EXIT.ok, EXIT.notReplayed], stdout + stderr).toContain(status)
  const { strikes, notReplayed = [] }: { strikes: { kind: string }[]; notReplayed?: object[] } = JSON.parse(stdout)
  return { strikes: strikes.filter(({ kind }) => kind !== 'late'), notReplayed }
}

test('feeds, a pay list and calls go on while the installation and its nodes are upgraded, and it can be rolled back', async () => {
  test.setTimeout(1_800_000)
  const chain = createPublicClient({ transport: http(anvil.url), cacheTime: 0 })
  let feed: { address: Hex; abi: typeof feedAbi }
  const latestRound = async () => (await chain.readContract({ ...feed, functionName: 'latestRoundData' }).catch(() => [0n]))[0]
  /** Waits for two more rounds, because the first may have been signed before the change. */
  async function expectToContinue() {
    const before = await latestRound()
    await expect.poll(latestRound, { timeout: 180_000, intervals: [500] }).toBeGreaterThan(before + 1n)
  }
  async function deploy(file: string): Promise<{ id: Hex; targets: [{ address: Hex }] }> {
    const operators = nodes.flatMap(({ name, address }) => ['--operator', `${name}=${address}`])
    const { stdout } = await asOwner(previous, 'deploy', file, ...operators, '--history', `${CHAIN}=full`, '--json')
    return JSON.parse(stdout).deployment
  }
  const restarts: Restart[] = []
  async function restart(action: () => Promise<void>) {
    const fromMs = Date.now()
    await action()
    restarts.push({ fromMs, untilMs: Date.now() })
    await Promise.all([expectToContinue(), workloads.expectProgress()])
  }
  const copies = async () =>
    (await api('deployments')).deployments.flatMap(({ recovery }: DeploymentSummary) => recovery?.nodes.map(({ copy }) => copy))
  const countBehind = async () => (await api('operators')).operators.filter(({ isBehind }: NodeOperator) => isBehind).length

  await test.step('the previous release runs a counter on four nodes, and is backed up', async () => {
    await start(previous, 'first')
    writeFileSync(path.join(folder, 'owner.key'), randomBytes(32).toString('hex'), { mode: 0o600 })
    writeFileSync(path.join(folder, 'counter.json'), JSON.stringify(counter))
    const manual = counter.nodes.map((node) => (node.id === 'trigger' ? { ...node, brick: 'manual', config: {} } : node))
    writeFileSync(path.join(folder, 'idle.json'), JSON.stringify({ ...counter, name: 'Idle', nodes: manual }))
    const { owner } = JSON.parse((await asOwner(previous, 'deploy', 'counter.json', '--dry-run', '--json')).stdout)
    await Promise.all(['Alpine', 'Baltic', 'Cedar', 'Delta'].map((name) => addNode(name, owner)))
    feed = { address: (await deploy('counter.json')).targets[0].address, abi: feedAbi }
    await deploy('idle.json')
    await expectToContinue()
    await run(previous, 'first', 'backup', 'before-upgrade.backup')
  })

  const deployed = await test.step('it also runs a price feed, a pay list and a webhook’s calls', async () => {
    function deployGraph(graph: Graph) {
      writeFileSync(path.join(folder, 'workflow.json'), JSON.stringify(graph))
      return deploy('workflow.json')
    }
    const ids = await workloads.deploy(instance.url, deployGraph)
    await workloads.expectProgress()
    return ids
  })

  await test.step('after the installation’s upgrade, the old nodes also keep the deployment that has never run', async () => {
    await restart(() => start(PHAT, 'first'))
    await expect.poll(copies).toEqual(Array(20).fill('confirmed'))
    expect((await asOwner(PHAT, 'deployments')).stderr).toContain('5 of 5 deployments on nodes would survive')
    expect(await countBehind()).toBe(previousRelease.version === packageJson.version ? 0 : 4)
  })

  for (const node of nodes)
    await test.step(`${node.name} is upgraded, and the committee settles`, () => restart(() => node.stop().then(() => node.start())))

  await test.step('the upgraded nodes confirm all deployments again', async () => {
    expect(await countBehind()).toBe(0)
    await expect.poll(copies).toEqual(Array(20).fill('confirmed'))
  })

  await test.step('the price feed missed no round except during a restart', async () =>
    expect.soft(await workloads.findMissedRounds(restarts)).toEqual([]))

  await test.step('the chain shows each order and each row once', () => workloads.expectEachPaidOnce())

  await test.step('the evidence verifies, and disproves no member', async () => {
    for (const id of [deployed.payList, deployed.orders]) expect.soft(await examineRuns(id)).toEqual({ strikes: [], notReplayed: [] })
    // The price feed has corrected bricks, so its runs on the previous release need not replay.
    expect.soft((await examineRuns(deployed.priceFeed)).strikes).toEqual([])
  })

  await test.step('the previous release restores the backup, and continues with the newer nodes', async () => {
    await instance.stop()
    await run(previous, 'restored', 'restore', 'before-upgrade.backup')
    await start(previous, 'restored')
    await expectToContinue()
  })

  await test.step('every count was written once, in order', async () => {
    const rounds = Array.from({ length: Number(await latestRound()) }, (_, at) => BigInt(at + 1))
    const answerOf = async (round: bigint) => (await chain.readContract({ ...feed, functionName: 'getRoundData', args: [round] }))[1]
    expect(await Promise.all(rounds.map(answerOf))).toEqual(rounds)
  })

  await test.step('the previous release still starts on an upgraded node’s folder', async () => {
    for (const node of nodes.slice(0, 1)) {
      await node.stop()
      await node.start({ phat: previous })
      await expect.poll(() => node.status().notReady).toEqual([])
    }
  })
})
