// A feed’s worst day, with every safeguard at once. The tests are the steps of one story, so they run in order.
import { execFile } from 'node:child_process'
import { generateKeyPairSync, sign } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { keccak256, parseEther } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { readKey } from '@/engine/cli/deploying/read-key'
import { createTestNode, type TestNode } from '@/engine/host/node/node-process.fixture'
import { readPidFile } from '@/engine/host/supervisor/postgres/pid-file'
import { isAlive } from '@/engine/host/supervisor/processes'
import { seededKey } from '@/engine/runtime/testing/seed.fixture'
import { type Instance, PHAT, startInstance } from '../../instance'
import { API_KEY, CHAIN, RECEIVER, startOutside } from './outside.fixture'
import { feedsGraph, ordersGraph } from './workflows.fixture'

const WAIT = { timeout: 300_000, interval: 2_000 }
const PAIRS = Array.from({ length: 20 }, (_, at) => `PAIR${at + 1}`)
const ORDERS = Array.from({ length: 12 }, (_, at) => at + 1)
const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-drill-'))
const sender = generateKeyPairSync('ed25519')
const acceptedMs = new Map<number, number>()
let outside: Awaited<ReturnType<typeof startOutside>>
let instance: Instance
let nodes: TestNode[] = []
let [owner, approvers, feeds, orders, repeatFromMs] = []

function save(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text, { mode: 0o600 })
  return path.join(folder, name)
}

async function createKey(name: string, type = 'sr25519') {
  const file = save(name, seededKey('owner').slice(2))
  return { ...(await readKey({ 'key-file': file, 'key-type': type })), args: ['--key-file', file, '--key-type', type] }
}

/** Runs a command with `--json`, checks its exit code, and returns its output. */
async function phat(exitCode: number, ...args: string[]) {
  const { DATABASE_URL: _, ...inherited } = process.env
  const env = { ...inherited, PHAT_DIR: instance.home, PHAT_URL: instance.url, PHAT_SECRET_API_KEY: API_KEY }
  const { code, out, err } = await new Promise((resolve) => {
    const done = (error, out, err) => resolve({ code: error?.code ?? 0, out, err })
    execFile(process.execPath, [PHAT, ...args, '--json'], { env, maxBuffer: 1e8 }, done).stdin.end()
  })
  expect(code, `phat ${args.join(' ')}\n${err}\n${out.slice(0, 3_000)}`).toBe(exitCode)
  return JSON.parse(out)
}

async function api(route: string, body?: object) {
  const post = body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  const response = await fetch(`${instance.url}/api/v1/${route}`, post)
  if (!response.ok) throw new Error(`${route}: ${await response.text()}`)
  return response.json()
}

async function install(port = '0') {
  const hosts = [outside.sourceHost, new URL(outside.node.url).host]
  const env = { PORT: port, PHAT_ALLOW_HOSTS: hosts.join(), PHAT_MONITOR_URL: `http://${outside.monitorHost}/ping` }
  instance = await startInstance({ log: path.resolve('test-results/drill.log'), env })
  await api('chain-settings', { name: 'Slow chain', rpcUrls: [outside.node.url] })
  await vi.waitFor(async () => {
    const chain = (await api('chain-settings')).chains.find(({ id }) => id === CHAIN)
    for (const { address } of chain.setup?.accounts ?? []) await outside.chain.setBalance({ address, value: parseEther('100') })
    expect(chain.state, JSON.stringify(chain)).toBe('ready')
  }, WAIT)
}

async function admitNodes() {
  for (const { name, address } of nodes) await api('operators', { name, address })
}

const untilOnline = () =>
  expect.poll(async () => (await api('operators')).operators.filter(({ isOnline }) => isOnline), WAIT).toHaveLength(4)
const healthOf = async ({ id }) => (await api(`deployments/${id}`)).health
const readFeeds = () => outside.readFeeds(feeds.targets.map(({ address }) => address))
const untilFeedsShow = (price: number) => expect.poll(readFeeds, WAIT).toEqual(PAIRS.map(() => price))

async function approve({ url }) {
  const { hash } = await phat(0, 'approve', url)
  await phat(0, 'approve', url, '--yes', hash, ...approvers[0].args)
  return phat(0, 'approve', url, '--yes', hash, ...approvers[1].args)
}

async function sendOrder(order: number) {
  const [body, time] = [`{"id":"${order}"}`, `${Math.floor(Date.now() / 1000)}`]
  const signature = sign(null, Buffer.from(`${time}.${body}`), sender.privateKey).toString('hex')
  const headers = { 'content-type': 'application/json', 'x-timestamp': time, 'x-signature': signature }
  const response = await fetch(`${instance.url}/api/v1/deployments/${orders.id}/hook`, { method: 'POST', body, headers })
  expect(response.status, await response.text()).toBe(202)
  acceptedMs.set(order, Date.now())
}

beforeAll(async () => {
  outside = await startOutside()
  ;[owner, ...approvers] = await Promise.all([createKey('owner'), createKey('first'), createKey('second', 'ethereum'), createKey('third')])
})
afterAll(async () => {
  await Promise.all(nodes.map((node) => node.close()))
  await instance?.stop()
  await outside?.close()
  rmSync(folder, { recursive: true })
})

test('20 grouped pairs with a sealed key go live on four nodes, under 2 of 3 approvers', async () => {
  vi.stubEnv('NODE_EXTRA_CA_CERTS', save('source.pem', outside.certificate))
  await install()
  const options = { at: instance.url, rpc: { [CHAIN]: outside.node.url }, owners: [owner.address], allow: [outside.sourceHost] }
  nodes = ['North', 'East', 'South', 'West'].map((name) => createTestNode({ name, ...options }))
  await admitNodes()
  await Promise.all(nodes.map((node) => node.start()))
  await untilOnline()
  const terms = [
    ...nodes.flatMap(({ name, address }) => ['--operator', `${name}=${address}`]),
    ...approvers.flatMap(({ address }) => ['--approver', address]),
    ...['--approvals', '2', ...owner.args],
  ]
  const deploy = async (graph, ...flags: string[]) =>
    (await phat(0, 'deploy', save('graph.json', JSON.stringify(graph)), ...terms, ...flags)).deployment
  feeds = await deploy(feedsGraph(CHAIN, `https://${outside.sourceHost}`, PAIRS), '--group', `${CHAIN}=on`, '--seal', 'API_KEY')
  const publicKey = Buffer.from(sender.publicKey.export({ format: 'jwk' }).x, 'base64url').toString('hex')
  // A lost call can be signed again only after its report has expired, which takes ten minutes by default.
  orders = await deploy(ordersGraph(CHAIN, RECEIVER, publicKey), '--validity', '2')
  await sendOrder(1)
  await untilFeedsShow(100)
  await expect.poll(outside.paidOrders, WAIT).toEqual([1])
})

test('three signatures put a fall of 30 % on chain, and the prices that keep falling', async () => {
  outside.market.price = 70
  await expect.poll(async () => (await healthOf(feeds)).heldValues, WAIT).toHaveLength(PAIRS.length)
  const { proposal } = await phat(4, 'deployments', 'release', feeds.id, ...owner.args)
  outside.market.price = 62
  expect(await readFeeds()).toEqual(PAIRS.map(() => 100))
  expect(await approve(proposal)).toMatchObject({ status: 'applied' })
  await untilFeedsShow(62)
  outside.market.price = 54
  await untilFeedsShow(54)
})

test('the monitor notices that the installation is destroyed during a burst of orders', async () => {
  await expect.poll(outside.monitorState, WAIT).toBe('up')
  const postgres = readPidFile(path.join(instance.home, 'postgres/data')).pid
  const burst = Promise.all(ORDERS.slice(1).map(sendOrder))
  // The second payment of the burst is signed and sent, but never reaches the chain.
  await new Promise<void>((resolve) => {
    const payments = new Set()
    outside.node.answers.eth_sendRawTransaction = ([raw]) => {
      if (raw.includes(RECEIVER.slice(2))) payments.add(raw)
      if (payments.size < 2) return undefined
      resolve()
      return keccak256(raw)
    }
  })
  await burst
  process.kill(instance.pid, 'SIGKILL')
  await expect.poll(() => isAlive(postgres), WAIT).toBe(false)
  await instance.stop()
  delete outside.node.answers.eth_sendRawTransaction
  await expect.poll(outside.monitorState, WAIT).toBe('down')
  expect(await outside.paidOrders()).toHaveLength(2)
})

test('the recovered feeds go on with their sealed key, and the orders do not show as healthy', async () => {
  outside.market.price = 52
  await install(new URL(instance.url).port)
  await admitNodes()
  await untilOnline()
  for (const { proposal } of (await phat(4, 'recover', '--all', ...owner.args)).results) await approve(proposal)
  const { deployments, results } = await phat(0, 'recover', '--all', ...owner.args)
  expect(results.map(({ outcome, status }) => `${outcome}, ${status}`)).toEqual(['recovered, running', 'recovered, running'])
  repeatFromMs = deployments.find(({ id }) => id === orders.id).repeatFromMs
  expect(await healthOf(orders)).toMatchObject({ state: 'failing' })
  await untilFeedsShow(52)
  await expect.poll(outside.monitorState, WAIT).toBe('up')
})

test('each order is paid once, after the sender’s repeats and the owner’s retries', async () => {
  for (const order of ORDERS) if (acceptedMs.get(order) >= repeatFromMs) await sendOrder(order)
  await expect.poll(async () => (await healthOf(orders)).queue ?? null, WAIT).toBeNull()
  const lostCalls = async () => (await api(`deployments/${orders.id}/open-items`)).items.filter(({ canRetry }) => canRetry)
  await expect.poll(async () => (await outside.paidOrders()).length + (await lostCalls()).length, WAIT).toBe(ORDERS.length)
  for (const { runNumber, slot } of await lostCalls()) {
    const retry = () => phat(4, 'deployments', 'retry', orders.id, '--item', `${runNumber}/${slot}`, ...owner.args)
    // The installation refuses a retry until the lost report’s expiry is final.
    await approve((await vi.waitFor(retry, { timeout: 480_000, interval: 15_000 })).proposal)
  }
  await expect.poll(outside.paidOrders, WAIT).toEqual(ORDERS)
  expect(await lostCalls()).toEqual([])
})
