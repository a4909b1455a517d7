import type { Hex } from 'viem'
import { expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { Fault } from '../../../bricks/kit'
import { catalogueOf } from '../../workflow/compile/resolve'
import { foreignMessage, messageGraph, signedMessage } from '../testing/webhook.fixture'
import { countedStore, idOf } from './counted-store.fixture'
import { deliverWebhook } from './deliver-webhook'
import { createDeploymentCache } from './deployment-cache'
import { createRunRateLimiter, type RunLimits } from './limits/run-rate-limit'
import { createWebhookRateLimiter } from './limits/webhook-rate-limit'

/** A gateway to the deployments 1 and 2, at the beginning of a minute. */
function openGateway(perMinute: number, limits?: RunLimits, config = {}) {
  const { store, ...kept } = countedStore(messageGraph({ perMinute, ...config }), 2)
  let nowMs = Math.floor(Date.now() / 60_000) * 60_000
  let monotonicMs = 0
  let pausedMs = 0
  const clock = {
    nowMs: () => nowMs,
    // Each reading takes a millisecond, so every check seems to take one.
    monotonicMs: () => monotonicMs++,
    async sleep(ms: number) {
      monotonicMs += ms
      pausedMs += ms
    },
  }
  const openSecrets = vi.fn(async () => [])
  const known = createDeploymentCache({ store, clock, catalogue: catalogueOf(bricks), openSecrets })
  const runs = createRunRateLimiter(limits)
  const deps = { store, clock, known, runs, gate: createWebhookRateLimiter(runs, clock) }
  let read = 0
  return {
    ...kept,
    openSecrets,
    bodiesRead: () => read,
    pausedMs: () => pausedMs,
    pass(ms: number) {
      nowMs += ms
    },
    message: (text: string) => signedMessage(JSON.stringify({ price: text }), nowMs),
    async send(id: Hex, { headers, body }: ReturnType<typeof signedMessage>, signal = new AbortController().signal) {
      const readBody = async () => {
        read++
        return body
      }
      return deliverWebhook(deps, id, { headers, body: readBody, signal }).catch((error: unknown) => Fault.from(error))
    },
  }
}

test('messages far beyond the limit are refused unread, without a query, and take nothing from another deployment', async () => {
  const gateway = openGateway(20)
  const send = (n: number) => gateway.send(idOf(1), gateway.message(String(n)))
  for (let n = 0; n < 20; n++) expect(await send(n)).toMatchObject({ repeated: false })
  expect(gateway.asked()).toEqual(['deployments', 'version', ...Array<string>(20).fill('startRun')])

  gateway.pass(9_000)
  const sendMany = (length: number, from: number) => Promise.all(Array.from({ length }, (_, n) => send(from + n)))
  const burst = [...(await sendMany(20, 100)), ...(await sendMany(3_000, 200))]
  for (const answer of burst) expect(answer).toMatchObject({ code: 'too_many_messages', retry: true, retryAfterMs: 51_000 })
  // The first twenty are checked, because they might be duplicates.
  expect(gateway.bodiesRead()).toBe(40)
  expect(gateway.asked()).toEqual(Array(20).fill('run'))
  expect(gateway.runs.size).toBe(20)

  expect(await gateway.send(idOf(2), gateway.message('1'))).toMatchObject({ repeated: false })
  expect(gateway.asked()).toEqual(['deployments', 'version', 'startRun'])
  gateway.pass(51_000)
  expect(await send(5_000)).toMatchObject({ repeated: false })
})

test('a duplicate gets its run id even at the rate limit, and does not count towards it', async () => {
  const gateway = openGateway(2)
  const message = gateway.message('1')
  const first = await gateway.send(idOf(1), message)
  for (let n = 0; n < 5; n++) expect(await gateway.send(idOf(1), message)).toEqual({ ...first, repeated: true })
  expect(await gateway.send(idOf(1), gateway.message('2'))).toMatchObject({ repeated: false })
  expect(await gateway.send(idOf(1), gateway.message('3'))).toMatchObject({ code: 'too_many_messages' })
  expect(await gateway.send(idOf(1), message)).toEqual({ ...first, repeated: true })
})

test('unknown deployment ids are looked up in one query, and cached', async () => {
  const gateway = openGateway(60)
  const flood = () => Promise.all(Array.from({ length: 500 }, (_, n) => gateway.send(idOf(1_000 + n), gateway.message('1'))))
  for (const answer of [...(await flood()), ...(await flood())]) expect(answer).toMatchObject({ code: 'deployment_unknown' })
  expect(gateway.asked()).toEqual(['deployments'])
  expect(gateway.bodiesRead()).toBe(0)
})

test('a deployment that was paused without a notification refuses messages', async () => {
  const gateway = openGateway(60)
  await gateway.send(idOf(1), gateway.message('1'))
  gateway.pause(idOf(1))
  expect(await gateway.send(idOf(1), gateway.message('2'))).toMatchObject({ code: 'not_running' })
  gateway.asked()
  expect(await gateway.send(idOf(1), gateway.message('3'))).toMatchObject({ code: 'not_running' })
  expect(gateway.asked()).toEqual([])
  expect(gateway.runs.size).toBe(1)
})

test('an owner whose runs reach the installation’s limit is refused for all deployments, but a duplicate still gets its run id', async () => {
  const gateway = openGateway(60, { perDeployment: 2, perOwner: 3 })
  const first = gateway.message('1')
  expect(await gateway.send(idOf(1), first)).toMatchObject({ repeated: false })
  expect(await gateway.send(idOf(1), gateway.message('2'))).toMatchObject({ repeated: false })
  const full = { code: 'too_many_runs', retryAfterMs: 60_000 }
  expect(await gateway.send(idOf(1), gateway.message('3'))).toMatchObject({ ...full, message: expect.stringContaining('deployment') })
  expect(await gateway.send(idOf(2), gateway.message('4'))).toMatchObject({ repeated: false })
  expect(await gateway.send(idOf(2), gateway.message('5'))).toMatchObject({ ...full, message: expect.stringContaining('owner') })
  expect(await gateway.send(idOf(1), first)).toMatchObject({ repeated: true })
  gateway.pass(60_000)
  expect(await gateway.send(idOf(2), gateway.message('6'))).toMatchObject({ repeated: false })
})

test('a deployment is looked up again after some seconds, and after the clock went back', async () => {
  const gateway = openGateway(60)
  for (const ms of [0, 9_000, 1_000, -3_600_000]) {
    gateway.pass(ms)
    await gateway.send(idOf(1), gateway.message(String(ms)))
  }
  expect(gateway.asked()).toEqual(['deployments', 'version', 'startRun', 'startRun', 'deployments', 'startRun', 'deployments', 'startRun'])
})

const unsigned = { headers: { 'content-type': 'application/json' }, body: '{"price":"1"}' }
const forged = foreignMessage('{"price":"1"}')

test.each([
  ['unsigned requests', unsigned],
  ['forged signatures', forged],
  ['expired messages', signedMessage('{"price":"1"}', Date.now() - 3_600_000)],
  ['requests of the wrong type', { ...unsigned, headers: {} }],
  ['oversized requests', { ...unsigned, body: ' '.repeat(70_000) }],
])('a flood of %s costs no query, and uses up no allowance of the real sender', async (_, invalid) => {
  const gateway = openGateway(2)
  const flood = async () => {
    gateway.asked()
    const answers = await Promise.all(Array.from({ length: 22 }, () => gateway.send(idOf(1), invalid)))
    for (const answer of answers) expect(answer).toBeInstanceOf(Fault)
    expect(answers.at(-1).code).toBe('too_many_messages')
    expect(gateway.asked()).toEqual([])
  }
  const first = gateway.message('1')
  const accepted = await gateway.send(idOf(1), first)
  await flood()
  expect(await gateway.send(idOf(1), gateway.message('2'))).toMatchObject({ repeated: false })
  await flood()
  expect(await gateway.send(idOf(1), first)).toEqual({ ...accepted, repeated: true })
  expect(await gateway.send(idOf(1), gateway.message('3'))).toMatchObject({ code: 'too_many_messages' })
})

test('a flood of copies of one signed message causes a bounded number of queries, and does not lock out new messages', async () => {
  const gateway = openGateway(2)
  const copied = gateway.message('1')
  for (let n = 0; n < 25; n++) await gateway.send(idOf(1), copied)
  expect(gateway.asked().filter((name) => name === 'startRun')).toHaveLength(21)
  expect(await gateway.send(idOf(1), copied)).toMatchObject({ code: 'too_many_messages', retryAfterMs: 60_000 })
  expect(await gateway.send(idOf(1), gateway.message('2'))).toMatchObject({ repeated: false })
})

test('invalid requests beyond their allowance are throttled, and one whose sender disconnects leaves the queue', async () => {
  const gateway = openGateway(1)
  for (let n = 0; n < 10; n++) expect(await gateway.send(idOf(1), unsigned)).toMatchObject({ code: 'webhook_unsigned' })
  expect(gateway.pausedMs()).toBe(0)
  let answered = 0
  const flood = Array.from({ length: 100 }, () => gateway.send(idOf(1), unsigned).finally(() => answered++))
  const genuine = gateway.send(idOf(1), gateway.message('1'))
  const hangUp = new AbortController()
  const abandoned = gateway.send(idOf(1), unsigned, hangUp.signal)
  await flood[0]
  hangUp.abort()
  expect(await abandoned).toMatchObject({ message: expect.stringContaining('disconnected') })
  expect(answered).toBeLessThan(100)
  for (const answer of await Promise.all(flood))
    expect(answer).toMatchObject({ code: 'too_many_messages', message: expect.stringContaining('x-signature') })
  expect(await genuine).toMatchObject({ repeated: false })
  // A check of 1 ms is due every 4 ms. Reading the clock takes 3 ms of those, and the rest is paused.
  expect(gateway.pausedMs()).toBeGreaterThan(90)
})

test('requests to a deployment whose secret is missing look the secret up once', async () => {
  const gateway = openGateway(60, undefined, { auth: 'hmac', publicKey: '', secret: '{secret:PARTNER}', trustGateway: true })
  for (let n = 0; n < 3; n++) expect(await gateway.send(idOf(1), unsigned)).toMatchObject({ code: 'secret_missing' })
  expect(gateway.openSecrets).toHaveBeenCalledOnce()
})
