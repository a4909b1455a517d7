import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { Signer } from '../../interfaces'
import { OLDEST_NODE_RELEASE } from '../../protocol/deploy/node-release'
import { testKey } from '../../runtime/testing/saved-chain.fixture'
import { MAX_CLAIMS_PER_HOUR } from '../prisma/queries/enclave-claims'
import { signerOf } from '../vault/keys'
import type { NodeStatus } from './client'
import { MAX_POLL_BYTES, NODE_PROTOCOL, signRequest } from './protocol'
import { about, INSTANCE, openTransport } from './transport.fixture'

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

const idle = async () => ({ result: null })
const clockAt = (offsetMs: number) => ({ ...transport.clock, nowMs: () => transport.clock.nowMs() + offsetMs })

/** Builds a signed poll for `endpoint.serve`. */
function requestOf(signer: Signer, change: object = {}, timeMs = transport.clock.nowMs()) {
  const body = JSON.stringify(transport.pollOf(change))
  const chunks = vi.fn(async function* () {
    yield Buffer.from(body)
  })
  return { headers: new Headers(signRequest('poll', body, timeMs, signer.sign)), chunks, signal: new AbortController().signal }
}

function openEndpoint() {
  const endpoint = transport.openEndpoint()
  onTestFinished(endpoint.close)
  return endpoint
}

test('a node that is 40 s off connects and learns its offset, and one that is 90 s off is refused with it', async () => {
  const ahead = await transport.connect(await transport.addOperator(), idle, { clock: clockAt(40_000) })
  expect(ahead).toMatchObject({ isConnected: true, instance: INSTANCE })
  expect(ahead.clockOffsetMs).toBeGreaterThanOrEqual(40_000)
  const behind = await transport.connect(await transport.addOperator(), idle, { clock: clockAt(-90_000) })
  expect(behind).toMatchObject({ isConnected: false, fault: { code: 'node_clock_off', message: expect.stringMatching(/is 9\d s behind/) } })
  expect(behind.clockOffsetMs).toBeLessThan(-80_000)
})

test('a poll cannot be replayed, and a node whose clock was set back reconnects', async () => {
  const signer = await transport.addOperator()
  const timeMs = transport.clock.nowMs() + 50_000
  expect(await transport.poll(signer, {}, timeMs)).toMatchObject({ status: 200 })
  expect(await transport.poll(signer, {}, timeMs)).toMatchObject({ status: 409, code: 'node_request_replayed' })
  const statuses: NodeStatus[] = []
  void transport.connect(signer, idle, { onStatus: (status) => statuses.push(status) })
  await vi.waitUntil(() => statuses.length > 1, 20_000)
  expect(statuses.slice(0, 2)).toMatchObject([{ fault: { code: 'node_request_replayed' } }, { isConnected: true }])
})

test('a node’s new quotes are rate-limited, and a later poll stores the newest', async () => {
  const signer = await transport.addOperator()
  const endpoint = openEndpoint()
  const claimOf = (n: number) => ({ sealingKey: `0x${'04'.repeat(65)}`, quote: `0x${String(n).repeat(1000)}`, events: [] }) as const
  let timeMs = transport.clock.nowMs()
  async function report(n: number) {
    const request = requestOf(signer, { about: { ...about, enclave: claimOf(n) } }, ++timeMs)
    expect(await endpoint.serve('poll', request)).toMatchObject({ ok: true })
    return (await transport.store.newestEnclaveClaims([signer.address]))[signer.address]
  }
  // These leave the limit’s window of an hour in three seconds.
  for (let n = 1; n < MAX_CLAIMS_PER_HOUR; n++) await transport.store.saveEnclaveClaim(signer.address, claimOf(n), timeMs - 3_597_000)
  expect([await report(8), await report(9)]).toEqual([claimOf(8), claimOf(8)])
  await expect.poll(() => report(9), { interval: 500, timeout: 20_000 }).toEqual(claimOf(9))
})

test('a node is not locked out when the installation’s clock is set back', async () => {
  const signer = await transport.addOperator()
  const atMs = transport.clock.nowMs() + 3_600_000
  await transport.store.recordPoll({ address: signer.address, about, signedMs: atMs, atMs, maxGapMs: 35_000 })
  expect(await transport.poll(signer)).toMatchObject({ status: 200 })
})

test.each([
  ['a newer protocol', { protocol: NODE_PROTOCOL + 1, have: 'other' }, 'node_protocol_unsupported'],
  ['a protocol that is too old', { protocol: NODE_PROTOCOL - 2 }, 'node_protocol_unsupported'],
  ['another installation’s id', { instance: 'phat-other' }, 'node_instance_mismatch'],
  ['a control character', { about: { ...about, program: '1\u001b[2J' } }, 'node_request_invalid'],
  ['an overlong runtime', { about: { ...about, runtime: { node: '2'.repeat(81), tzdata: '2026f' } } }, 'node_request_invalid'],
  ['too many bytes', { padding: 'x'.repeat(MAX_POLL_BYTES) }, 'node_message_too_large'],
])('a poll with %s is refused by name, and does not count as seen', async (_, change, code) => {
  const signer = await transport.addOperator()
  expect(await openEndpoint().serve('poll', requestOf(signer, change))).toMatchObject({ problem: { code } })
  expect(await transport.store.operator(signer.address)).toMatchObject({ seenMs: null })
})

test('a node that is too old gets no task and does not count as seen, until it is upgraded', async () => {
  const signer = await transport.addOperator()
  const pollAs = (program: string, timeMs: number) =>
    openEndpoint().serve('poll', requestOf(signer, { about: { ...about, program } }, timeMs))
  const nowMs = transport.clock.nowMs()
  expect(await pollAs('0.5.0', nowMs)).toMatchObject({
    problem: { code: 'node_protocol_unsupported', detail: expect.stringContaining('0.5.0'), remedy: expect.stringContaining('Upgrade') },
  })
  expect(await transport.store.operator(signer.address)).toMatchObject({ seenMs: null, about: { program: '0.5.0' } })
  expect(await pollAs(OLDEST_NODE_RELEASE, nowMs + 1)).toMatchObject({ ok: true })
  await pollAs('0.5.0', nowMs)
  expect(await transport.store.operator(signer.address)).toMatchObject({ about: { program: OLDEST_NODE_RELEASE } })
})

test.each(['[]', `{"id":"${'a'.repeat(40)}.00000000","result":`, `{"id":"${'a'.repeat(40)}.00000000","fault":{"code":"<b>"}}`])(
  'the answer %s is refused by name',
  async (body) => {
    expect(await transport.send(await transport.addOperator(), 'answer', body)).toMatchObject({ status: 400, code: 'node_request_invalid' })
  },
)

test('the body of a request that is unsigned, too large or from an unknown key is not read', async () => {
  const endpoint = openEndpoint()
  const signer = await transport.addOperator()
  const [unsigned, large, stranger] = [requestOf(signer), requestOf(signer), requestOf(signerOf(testKey('stranger')))]
  unsigned.headers.delete('authorization')
  large.headers.set('content-length', String(MAX_POLL_BYTES + 1))
  expect(await endpoint.serve('poll', unsigned)).toMatchObject({ problem: { status: 401, code: 'node_signature_invalid' } })
  expect(await endpoint.serve('poll', large)).toMatchObject({ problem: { status: 413, code: 'node_message_too_large' } })
  expect(await endpoint.serve('poll', stranger)).toMatchObject({ problem: { status: 403, code: 'node_unknown' } })
  for (const { chunks } of [unsigned, large, stranger]) expect(chunks).not.toHaveBeenCalled()
})

test('a signature covers the body and the path', async () => {
  const endpoint = openEndpoint()
  const signer = await transport.addOperator()
  const altered = { ...requestOf(signer), chunks: requestOf(signer, { limit: 1 }).chunks }
  expect(await endpoint.serve('poll', altered)).toMatchObject({ problem: { code: 'node_signature_invalid' } })
  expect(await endpoint.serve('answer', requestOf(signer))).toMatchObject({ problem: { code: 'node_unknown' } })
})

test('a removed operator is refused at its next poll', async () => {
  const signer = await transport.addOperator()
  expect(await transport.poll(signer)).toMatchObject({ status: 200 })
  await transport.store.deleteOperator(signer.address)
  expect(await transport.poll(signer)).toMatchObject({ status: 403, code: 'node_unknown' })
})

test('open polls share one listener, and end with their connection, a newer poll, the endpoint, or after 25 s', async () => {
  const listen = vi.spyOn(transport.store, 'listen')
  const looked = vi.spyOn(transport.store, 'openNodeTasks')
  const endpoint = openEndpoint()
  const open = async (signer: Signer, signal = new AbortController().signal) => {
    const reply = endpoint.serve('poll', { ...requestOf(signer, { wait: true }), signal })
    await vi.waitUntil(() => looked.mock.calls.some(([address]) => address === signer.address), 20_000)
    return { reply, signer }
  }
  const empty = { ok: true, json: expect.stringContaining('"tasks":[]') }
  const connection = new AbortController()
  const dropped = await open(await transport.addOperator(), connection.signal)
  connection.abort()
  expect(await dropped.reply).toMatchObject({ ok: false })
  const replaced = await open(await transport.addOperator())
  await endpoint.serve('poll', requestOf(replaced.signer, {}, transport.clock.nowMs() + 1))
  expect(await replaced.reply).toEqual(empty)
  const waiting = await open(await transport.addOperator())
  await transport.clock.advance(25_000)
  expect(await waiting.reply).toEqual(empty)
  const last = await open(await transport.addOperator())
  await endpoint.close()
  expect(await last.reply).toMatchObject({ problem: { status: 503, retry: true } })
  expect(listen).toHaveBeenCalledOnce()
})

test('a node with many requests is limited, and another is served before its backlog', async () => {
  const endpoint = openEndpoint()
  const [busy, quiet] = [await transport.addOperator(), await transport.addOperator()]
  await endpoint.serve('poll', requestOf(quiet))
  const request = requestOf(busy)
  // The busy node’s queries stall until the other node has been served, so the result does not depend on the database’s speed.
  let resume = () => {}
  const resumed = new Promise<void>((resolve) => {
    resume = resolve
  })
  let busyQueries = 0
  const recordPoll = transport.store.recordPoll.bind(transport.store)
  vi.spyOn(transport.store, 'recordPoll').mockImplementation(async (record) => {
    if (record.address === busy.address) {
      busyQueries++
      await resumed
    }
    return recordPoll(record)
  })
  const replies = Array.from({ length: 200 }, async () => {
    const reply = await endpoint.serve('poll', request)
    return !reply.ok && reply.problem.code === 'node_rate_limited'
  })
  await Promise.race(replies)
  await expect.poll(() => busyQueries).toBeGreaterThan(0)
  expect(await endpoint.serve('poll', requestOf(quiet, {}, transport.clock.nowMs() + 1))).toMatchObject({ ok: true })
  expect(busyQueries).toBe(1)
  resume()
  expect((await Promise.all(replies)).filter(Boolean)).toHaveLength(200 - 128)
})

test('unknown keys share their queries', async () => {
  const endpoint = openEndpoint()
  const loaded = vi.spyOn(transport.store, 'operatorSources')
  await Promise.all(Array.from({ length: 50 }, (_, at) => endpoint.serve('poll', requestOf(signerOf(testKey(`stranger ${at}`))))))
  expect(loaded).toHaveBeenCalledOnce()
})

test('the time between two polls counts as uptime unless it is longer than 35 s', async () => {
  const { address } = await transport.addOperator()
  const day = 20_000
  for (const atMs of [0, 25_000, 50_000, 100_000, 110_000].map((ms) => day * 86_400_000 + ms))
    await transport.store.recordPoll({ address, about, signedMs: atMs, atMs, maxGapMs: 35_000 })
  expect(await transport.store.operatorUptime(address)).toEqual([{ day, onlineMs: 60_000 }])
})
