import http from 'node:http'
import net from 'node:net'
import { text as readText } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { deployGraph } from '@/engine/runtime/testing/installation.fixture'
import { messageGraph, signedMessage } from '@/engine/runtime/testing/webhook.fixture'
import { database } from '../database'
import { registerShutdownFlush } from '../flush-buffers'
import { patchHttpServer } from '../http-server/patch'
import { serveInstallation } from '../testing/installed.fixture'
import { registerWebhookFastPath } from './fast-path'
import { flushArrivals, recordArrival } from './message-log'

const { createServer } = http
const agent = new http.Agent({ keepAlive: true, maxSockets: 1 })
let installation
let server
let hook
beforeAll(async () => {
  installation = await serveInstallation()
  patchHttpServer('', () => [], new Map())
  // This server takes the place of Next.js.
  server = http.createServer((_, response) => response.end('a page'))
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  hook = `/api/v1/deployments/${await deployGraph(installation, messageGraph(), 4)}/hook`
  registerWebhookFastPath()
})
afterAll(async () => {
  http.createServer = createServer
  Reflect.deleteProperty(globalThis, 'phatWebhookHandler')
  agent.destroy()
  server.close()
  await installation.close()
})

/** Sends every request over the same keep-alive connection, as a proxy does. */
function ask(method, path, { headers, body } = {}) {
  const { port } = server.address()
  return new Promise((resolve, reject) => {
    const request = http.request({ agent, port, host: '127.0.0.1', method, path, headers: { ...headers } }, async (response) => {
      let text = ''
      for await (const part of response) text += part
      resolve({ status: response.statusCode, headers: response.headers, text, socket: request.socket })
    })
    request.on('error', reject).end(body)
  })
}

test('webhooks take the fast path, and other requests go to Next.js', async () => {
  const taken = await ask('POST', hook, signedMessage('{"price":"31.5"}'))
  expect(taken.status).toBe(202)
  expect(taken.headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'x-frame-options': 'DENY' })
  expect(JSON.parse(taken.text)).toMatchObject({ repeated: false, skipped: false })
  expect(await ask('GET', '/runs')).toMatchObject({ status: 200, text: 'a page' })
  expect(await ask('POST', `/elsewhere${hook}`)).toMatchObject({ text: 'a page' })
  expect(await ask('GET', hook)).toMatchObject({ text: 'a page' })
})

test('the connection stays usable after a message is refused half read or unread', async () => {
  const long = signedMessage(`{"price":"1"}${' '.repeat(3_000_000)}`)
  const first = await ask('POST', hook, long)
  expect(first.status).toBe(413)
  expect(await ask('POST', hook, { ...long, headers: { ...long.headers, 'content-type': 'text/plain' } })).toMatchObject({ status: 415 })
  const last = await ask('POST', hook, signedMessage('{"price":"32.5"}'))
  expect(last.status).toBe(202)
  expect(last.socket.localPort).toBeGreaterThan(0)
  expect(last.socket).toBe(first.socket)
})

test('a signed message is accepted after a flood of unsigned ones on the same connection', async () => {
  const flooded = `/api/v1/deployments/${await deployGraph(installation, messageGraph({ perMinute: 1 }), 4)}/hook`
  const statuses = new Set()
  // A minute may end during the flood, which renews the allowance of ten.
  for (let sent = 0; sent < 22; sent++)
    statuses.add((await ask('POST', flooded, { headers: { 'content-type': 'application/json' }, body: '{}' })).status)
  expect([...statuses]).toEqual([401, 429])
  expect(await ask('POST', flooded, signedMessage('{"price":"1"}'))).toMatchObject({ status: 202 })
})

test('pipelined requests are answered in order', async () => {
  const socket = net.connect(server.address().port, '127.0.0.1')
  const request = (type, connection) =>
    `POST ${hook} HTTP/1.1\r\nhost: 127.0.0.1\r\ncontent-type: ${type}\r\nconnection: ${connection}\r\ncontent-length: 2\r\n\r\n{}`
  socket.write(request('application/json', 'keep-alive') + request('text/plain', 'close'))
  expect((await readText(socket)).match(/HTTP\/1.1 \d+/g)).toEqual(['HTTP/1.1 401', 'HTTP/1.1 415'])
})

test('a connection is closed if it pipelines more requests than may wait', async () => {
  const socket = net.connect(server.address().port, '127.0.0.1')
  const request = (connection) => `POST ${hook} HTTP/1.1\r\nhost: 127.0.0.1\r\nconnection: ${connection}\r\ncontent-length: 0\r\n\r\n`
  socket.write(request('keep-alive').repeat(99) + request('close'))
  const replies = (await readText(socket).catch(() => '')).match(/HTTP\/1.1 \d+/g) ?? []
  expect(replies.length).toBeLessThan(100)
})

test('the message log and the spans are flushed before the server reports that it has closed, which is when Next.js exits', async () => {
  let areSpansSent = false
  const flushSpans = async () => {
    await setImmediate()
    areSpansSent = true
  }
  registerShutdownFlush(flushSpans)
  onTestFinished(() => Reflect.deleteProperty(globalThis, 'phatFlushBuffers'))
  const closing = http.createServer(() => {})
  await new Promise((resolve) => closing.listen(0, '127.0.0.1', resolve))
  await flushArrivals(database())
  const deploymentId = `0x${'5d'.repeat(32)}`
  // The log's own timer is a fake one, so only the shutdown can write this entry.
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  recordArrival({ deployment: deploymentId, outcome: 'refused', code: 'webhook_unsigned', isTest: false, atMs: Date.now() })
  vi.useRealTimers()
  await new Promise((resolve) => closing.close(resolve))
  expect(areSpansSent).toBe(true)
  await expect.poll(() => database().receivedMessage.count({ where: { deploymentId } })).toBe(1)
})
