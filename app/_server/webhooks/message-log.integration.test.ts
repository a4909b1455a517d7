import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { inSharedTransaction } from '@/engine/adapters/prisma/shared-transaction'
import { database } from '../database'
import { useTestDatabase } from '../test-api'
import { type Arrival, flushArrivals, recordArrival } from './message-log'
import { listMessages } from './messages'

let drop: () => Promise<void>
beforeAll(async () => {
  drop = (await useTestDatabase()).drop
})
afterAll(() => drop())

const atMs = 1_795_357_920_000
const idOf = (n: number) => `0x${String(n).padStart(64, '0')}` as const
const note = (more: Partial<Arrival>) =>
  recordArrival({ deployment: idOf(1), outcome: 'refused', code: 'webhook_signature', isTest: false, atMs, ...more })
const listOf = (id: `0x${string}`) => listMessages({ params: { id }, query: undefined, body: undefined })
const messagesOf = async (id = idOf(1)) => (await listOf(id)).messages

test('each deployment lists its newest entries, and refusals do not evict accepted messages', async () => {
  for (let n = 0; n < 25; n++) note({ outcome: 'started', code: '', run: idOf(n), atMs: atMs + n })
  await flushArrivals(database())
  for (let minute = 0; minute < 30; minute++) {
    for (let n = 0; n < 40; n++) note({ atMs: atMs + minute * 60_000 + n })
    await flushArrivals(database())
  }
  note({ deployment: idOf(2), reason: 'x'.repeat(5_000) })
  const messages = await messagesOf()
  const started = messages.filter(({ outcome }) => outcome === 'started')
  expect(started.map(({ runId }) => runId)).toEqual(Array.from({ length: 20 }, (_, at) => idOf(24 - at)))
  const refused = messages.filter(({ outcome }) => outcome === 'refused')
  expect(refused).toHaveLength(20)
  expect(refused[0]).toMatchObject({ times: 40, atMs: atMs + 29 * 60_000 + 39 })
  expect(await messagesOf(idOf(2))).toMatchObject([{ reason: 'x'.repeat(300) }])
  expect(await messagesOf(idOf(3))).toEqual([])
})

test('the entries of a failed write are merged with newer ones', async () => {
  const deployment = idOf(4)
  note({ deployment })
  note({ deployment })
  const away = { $executeRaw: () => Promise.reject(new Error('Connection terminated')) }
  await expect(flushArrivals(away as never)).rejects.toThrow('Connection terminated')
  note({ deployment })
  expect(await messagesOf(deployment)).toMatchObject([{ outcome: 'refused', times: 3 }])
})

test('a reader waits for the entries that another flush is writing', async () => {
  const deployment = idOf(5)
  note({ deployment })
  const slow = {
    $executeRaw: (sql: TemplateStringsArray, ...values: unknown[]) => sleep(200).then(() => database().$executeRaw(sql, ...values)),
  }
  const [, messages] = await Promise.all([flushArrivals(slow as never), messagesOf(deployment)])
  expect(messages).toMatchObject([{ outcome: 'refused', times: 1 }])
})

test('a stalled write holds up later ones for ten seconds only, and readers learn that its entries are missing', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const working = { $executeRaw: vi.fn(async () => 1) }
  note({ deployment: idOf(6) })
  let endStall = () => {}
  const stall = new Promise<void>((resolve) => {
    endStall = resolve
  })
  onTestFinished(endStall)
  const stalled = flushArrivals({ $executeRaw: () => stall } as never)
  await vi.advanceTimersByTimeAsync(9_500)
  note({ deployment: idOf(6) })
  void flushArrivals(working as never)
  await vi.advanceTimersByTimeAsync(499)
  expect(working.$executeRaw).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(working.$executeRaw).toHaveBeenCalledOnce()
  vi.useRealTimers()
  expect(await listOf(idOf(6))).toEqual({ messages: [], missing: ['unwritten'] })
  expect(await listOf(idOf(3))).toEqual({ messages: [] })
  endStall()
  await stalled
  expect(await listOf(idOf(6))).toEqual({ messages: [] })
})

test('the list says that entries are missing while the log cannot be written', async () => {
  vi.spyOn(console, 'error').mockReturnValue()
  const deployment = idOf(7)
  await database().$executeRaw`alter table received_message add constraint unwritable check (false) not valid`
  note({ deployment })
  expect(await listOf(deployment)).toEqual({ messages: [], missing: ['unwritten'] })
  await database().$executeRaw`alter table received_message drop constraint unwritable`
  expect(await listOf(deployment)).toEqual({ messages: [expect.objectContaining({ outcome: 'refused', times: 1 })] })
})

test('entries outlive the rollback of a transaction in which they are flushed', async () => {
  const deployment = idOf(8)
  note({ deployment })
  const failing = inSharedTransaction(database(), () => flushArrivals(database()).then(() => Promise.reject(new Error('rolled back'))))
  await expect(failing).rejects.toThrow('rolled back')
  expect(await messagesOf(deployment)).toMatchObject([{ outcome: 'refused', times: 1 }])
})

test('the list says when older entries were dropped, and the daily totals still count them', async () => {
  const deployment = idOf(9)
  for (let minute = 0; minute < 20; minute++) note({ deployment, atMs: atMs + minute * 60_000 })
  expect(await listOf(deployment)).not.toHaveProperty('missing')
  for (let minute = 20; minute < 100; minute++) note({ deployment, atMs: atMs + minute * 60_000 })
  const { messages, missing } = await listOf(deployment)
  expect(missing).toEqual(['older'])
  expect(messages.map(({ times }) => times)).toEqual(Array(20).fill(1))
  expect(await database().$queryRaw`select sum(times)::int as times from reason_day where deployment_id = ${deployment}`).toEqual([
    { times: 100 },
  ])
})

test('a failed write is retried without a further message or reader', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const deploymentId = idOf(10)
  note({ deployment: deploymentId })
  await expect(flushArrivals({ $executeRaw: () => Promise.reject(new Error('away')) } as never)).rejects.toThrow('away')
  vi.advanceTimersByTime(5_000)
  vi.useRealTimers()
  await expect.poll(() => database().receivedMessage.count({ where: { deploymentId } })).toBe(1)
})
