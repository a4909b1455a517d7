import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import http2 from 'node:http2'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import tls from 'node:tls'
import { type Hex, toHex } from 'viem'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { RunTask } from '../../interfaces'
import { startTemporalServer, type TemporalServer } from '../../runtime/testing/temporal-server.fixture'
import { type TemporalSettings, temporalSettingsFromEnv } from './settings'
import { openTemporalQueue } from './task-queue'

let server: TemporalServer
let folder: string
const file = (name: string) => path.join(folder, name)

beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-temporal-'))
  // One self-signed certificate is the server’s, the client’s and their CA.
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=temporal.test'.split(' ')
  const extensions = ['-addext', 'subjectAltName=DNS:temporal.test', '-addext', 'basicConstraints=critical,CA:FALSE']
  execFileSync('openssl', [...request, ...extensions, '-keyout', file('key.pem'), '-out', file('cert.pem')], { stdio: 'pipe' })
  // Temporal orders tasks within each partition of a queue.
  server = await startTemporalServer({ 'matching.numTaskqueueReadPartitions': 1, 'matching.numTaskqueueWritePartitions': 1 })
}, 120_000)

afterAll(async () => {
  await server?.kill()
  rmSync(folder, { recursive: true })
})

let opened = 0
async function open(settings: TemporalSettings) {
  const received: Hex[] = []
  const problems: string[] = []
  const queue = await openTemporalQueue({
    settings,
    name: `queue-${opened++}`,
    onTask: async (run) => void received.push(run),
    onProblem: (code, detail) => problems.push(`${code}: ${detail}`),
    log: () => {},
  })
  onTestFinished(queue.close)
  return { queue, received, problems }
}

let made = 0
function taskOf(deployment: number, weight: number, isUrgent = false): RunTask {
  const run = toHex(++made, { size: 32 })
  return { id: run, run, deployment: toHex(deployment, { size: 32 }), weight, isUrgent }
}

async function listen(listener: net.Server): Promise<string> {
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void listener.close())
  return `127.0.0.1:${(listener.address() as net.AddressInfo).port}`
}

const keys = () => ({ key: readFileSync(file('key.pem')), cert: readFileSync(file('cert.pem')) })
const overTls = (address: string, more: Record<string, string> = {}) =>
  temporalSettingsFromEnv({
    TEMPORAL_ADDRESS: address,
    TEMPORAL_TLS_SERVER_CA_CERT_PATH: file('cert.pem'),
    TEMPORAL_TLS_SERVER_NAME: 'temporal.test',
    ...more,
  }) as TemporalSettings

test('an engine gets only as many tasks as it allows: urgent ones first, then by weight, and each once', async () => {
  const { queue, received } = await open(server.settings)
  const light = Array.from({ length: 30 }, () => taskOf(1, 0.1))
  const heavy = Array.from({ length: 30 }, () => taskOf(2, 0.3))
  const urgent = taskOf(1, 0.1, true)
  for (const task of [...light, ...heavy, urgent, urgent]) await queue.add(task)
  // Temporal moves a new task to its queue in the background.
  await sleep(3_000)
  expect(received).toEqual([])

  queue.allow(33)
  await expect.poll(() => received.length).toBe(33)
  await sleep(500)
  expect(received).toHaveLength(33)
  expect(received).toContain(urgent.run)
  expect(heavy.filter(({ run }) => received.includes(run)).length).toBeGreaterThanOrEqual(21)

  queue.allow(100)
  await expect.poll(() => received.toSorted()).toEqual([...light, ...heavy, urgent].map(({ run }) => run))
})

test('a missing namespace is named', async () => {
  const { problems } = await open({ ...server.settings, namespace: 'missing' })
  await expect.poll(() => problems.at(-1)).toBe('temporal_no_namespace: Namespace missing is not found')
})

test('a server without standalone activities is named', async () => {
  const plain = await startTemporalServer({ 'activity.enableStandalone': false })
  onTestFinished(plain.kill)
  const { queue } = await open(plain.settings)
  await expect.poll(queue.status).toEqual({ id: null, problem: 'temporal_unsupported' })
})

test('tasks travel over mutual TLS, and not without the client’s certificate', async () => {
  const options = { ...keys(), ca: keys().cert, requestCert: true, ALPNProtocols: ['h2'] }
  const proxy = tls.createServer(options, (client) => {
    const upstream = net.connect(Number(server.settings.address.split(':')[1]), '127.0.0.1')
    client.on('error', () => upstream.destroy()).pipe(upstream)
    upstream.on('error', () => client.destroy()).pipe(client)
  })
  const address = await listen(proxy)
  const { queue, received } = await open(
    overTls(address, { TEMPORAL_TLS_CLIENT_CERT_PATH: file('cert.pem'), TEMPORAL_TLS_CLIENT_KEY_PATH: file('key.pem') }),
  )
  await expect.poll(() => queue.status().problem).toBeNull()
  const task = taskOf(1, 1)
  await queue.add(task)
  queue.allow(1)
  await expect.poll(() => received).toEqual([task.run])
  expect((await open(overTls(address))).queue.status().problem).toBe('temporal_unreachable')
})

test('the API key is sent as a bearer token, and a server that rejects it is named', async () => {
  const tokens = new Set<string | undefined>()
  const rejecting = http2.createSecureServer(keys(), (request, response) => {
    tokens.add(request.headers.authorization)
    response.writeHead(200, { 'content-type': 'application/grpc', 'grpc-status': '16', 'grpc-message': 'Request unauthorized' }).end()
  })
  const { queue, problems } = await open(overTls(await listen(rejecting), { TEMPORAL_API_KEY: 'hush' }))
  await expect.poll(() => queue.status().problem).toBe('temporal_denied')
  expect([...tokens]).toEqual(['Bearer hush'])
  expect(problems.join()).not.toContain('hush')
})
