import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Deployment, Problem } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { deployGraph, feedGraph, type Installation, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { foreignMessage, messageGraph, signedMessage } from '@/engine/runtime/testing/webhook.fixture'
import { database } from '../database'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'
import { flushArrivals } from './message-log'
import { receiveMessage } from './messages'

const { sendMessage: send, getDeployment } = handlers

let installation: Installation
let id: `0x${string}`
beforeAll(async () => {
  installation = await serveInstallation()
  id = await deployGraph(installation, messageGraph(), 4)
})
afterAll(() => installation.close())

interface Answer {
  status: number
  retryAfter: string | null
  body: { runId: `0x${string}`; repeated: boolean } & Problem
}

/** Sends a message as its sender would, with no cookie and no token. */
async function post(
  { headers, body }: { headers: Readonly<Record<string, string>>; body: string | Uint8Array },
  to: string = id,
): Promise<Answer> {
  const sent = typeof body === 'string' ? body : new Uint8Array(body)
  const request = new Request(`http://127.0.0.1:3000/api/v1/deployments/${to}/hook`, {
    method: 'POST',
    headers: { host: '127.0.0.1:3000', ...headers },
    body: sent,
  })
  const response = await send(request)
  return { status: response.status, retryAfter: response.headers.get('retry-after'), body: await response.json() }
}

test('a signed message is taken byte for byte, runs, and its repeat answers with the same run', async () => {
  const message = signedMessage('{ "price" : "31.5" , "note":"ümlaut" }')
  const first = await post(message)
  expect(first).toMatchObject({ status: 202, body: { repeated: false } })
  expect((await untilEnded(installation.engine, first.body.runId)).run.status).toBe('settled')
  expect(await post(message)).toMatchObject({ status: 200, body: { repeated: true, runId: first.body.runId } })
})

describe('a message is refused with a problem that says why', () => {
  const good = () => signedMessage('{"price":"1"}')
  const cases: [number, string, () => Parameters<typeof post>[0]][] = [
    [401, 'webhook_signature', () => foreignMessage('{"price":"1"}')],
    [401, 'webhook_unsigned', () => ({ ...good(), headers: { 'content-type': 'application/json' } })],
    [401, 'webhook_expired', () => signedMessage('{"price":"1"}', Date.now() - 3_600_000)],
    [400, 'webhook_payload', () => signedMessage('[]')],
    [400, 'not_json', () => ({ ...good(), body: Uint8Array.from([0x7b, 0xff, 0x7d]) })],
    [413, 'message_too_large', () => signedMessage(`{"price":"1"}${' '.repeat(65_536)}`)],
    [413, 'message_too_large', () => signedMessage(`{"price":"1"}${' '.repeat(300_000)}`)],
    [403, 'origin_refused', () => ({ ...good(), headers: { ...good().headers, origin: 'https://evil.example' } })],
    [403, 'host_refused', () => ({ ...good(), headers: { ...good().headers, host: 'evil.example' } })],
    [415, 'message_type', () => ({ ...good(), headers: { ...good().headers, 'content-type': 'text/plain' } })],
  ]
  test.each(cases)('%i %s', async (status, code, message) => {
    expect(await post(message())).toMatchObject({ status, body: { code, remedy: expect.any(String) } })
  })
  test('404 for a deployment that is not there, or that no message starts', async () => {
    expect(await post(good(), `0x${'12'.repeat(32)}`)).toMatchObject({ status: 404, body: { code: 'deployment_unknown' } })
    const manual = await deployGraph(installation, feedGraph('https://example.com'), 4)
    expect(await post(good(), manual)).toMatchObject({ status: 404, body: { code: 'no_hook' } })
    expect(await post(good(), 'here')).toMatchObject({ status: 400 })
  })
})

test('an upload that is cut off is a refusal, and not an internal error', async () => {
  const received = receiveMessage({
    method: 'POST',
    url: new URL(`http://127.0.0.1/api/v1/deployments/${id}/hook`),
    headers: { host: '127.0.0.1', 'content-type': 'application/json' },
    chunks: () => ({ [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(new Error('aborted')) }) }),
  })
  await expect(received).rejects.toMatchObject({ code: 'bad_request' })
})

test('a message beyond the rate limit gets a Retry-After', async () => {
  const limited = await deployGraph(installation, messageGraph({ perMinute: 1 }), 4)
  const answers: Answer[] = []
  // A minute may end between two messages, and then one more gets through.
  for (const price of ['1', '2', '3']) answers.push(await post(signedMessage(`{"price":"${price}"}`), limited))
  const refused = answers.find(({ status }) => status === 429)
  expect(refused).toMatchObject({
    retryAfter: expect.stringMatching(/^([1-9]|[1-5]\d|60)$/),
    body: { code: 'too_many_messages', retry: true },
  })
  await flushArrivals(database())
  const { body } = await ask<Deployment>(getDeployment, { params: { id: limited } })
  expect(body.health).toMatchObject({ state: 'failing', problem: { cause: 'messages_throttled' } })
})

test.each([
  ['before its limit is reached', 0],
  ['after a signed message has used up its limit', 1],
])('a flood of unsigned messages leaves a deployment healthy %s', async (_, signedCount) => {
  const flooded = await deployGraph(installation, messageGraph({ perMinute: 1 }), 4)
  if (signedCount > 0) await untilEnded(installation.engine, (await post(signedMessage('{"price":"1"}'), flooded)).body.runId)
  const unsigned = { headers: { 'content-type': 'application/json' }, body: '{"price":"1"}' }
  const statuses = new Set<number>()
  for (let sent = 0; sent < 30; sent++) statuses.add((await post(unsigned, flooded)).status)
  expect([...statuses]).toEqual([401, 429])
  await flushArrivals(database())
  // The status page, the badge and the uptime all take their state from this assessment.
  expect((await installation.engine.deploymentHealth([flooded])).get(flooded)).toMatchObject({ state: 'healthy', problem: null })
  expect(await database().receivedMessage.count({ where: { deploymentId: flooded, code: 'too_many_messages' } })).toBeGreaterThan(0)
})

test('a deployment refuses messages while another process has paused it, and accepts them once resumed', async () => {
  const { engine, owner } = installation
  const paused = await deployGraph(installation, messageGraph(), 4)
  expect(await post(signedMessage('{"price":"1"}'), paused)).toMatchObject({ status: 202 })
  await engine.act(owner.act('pause', paused))
  expect(await post(signedMessage('{"price":"2"}'), paused)).toMatchObject({ status: 409, body: { code: 'not_running' } })
  expect(await engine.listRuns({ deployment: paused, limit: 10 })).toHaveLength(1)
  await engine.act(owner.act('resume', paused))
  await expect.poll(async () => (await post(signedMessage('{"price":"3"}'), paused)).status, { timeout: 5_000 }).toBe(202)
})

test('the deployment says where its messages go, and how one is signed', async () => {
  const { body } = await ask<{ hook: { path: string; example: string } | null }>(getDeployment, { params: { id } })
  expect(body.hook).toMatchObject({
    path: `/api/v1/deployments/${id}/hook`,
    example: expect.stringContaining(`curl '/api/v1/deployments/${id}/hook'`),
  })
})
