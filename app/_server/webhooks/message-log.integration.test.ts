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
const messagesOf = async (id = idOf(1)) => (await listMessages({ params: { id }, query: undefined, body: undefined })).messages

test('a few are kept of each deployment, and a flood of wrong messages pushes out none that was taken', async () => {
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

test('what the database does not take waits, and is counted with what comes meanwhile', async () => {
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

test('a write that never ends holds up later ones for ten seconds only', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const working = { $executeRaw: vi.fn(async () => 1) }
  note({ deployment: idOf(6) })
  void flushArrivals({ $executeRaw: () => new Promise(() => {}) } as never)
  await vi.advanceTimersByTimeAsync(9_500)
  note({ deployment: idOf(6) })
  void flushArrivals(working as never)
  await vi.advanceTimersByTimeAsync(499)
  expect(working.$executeRaw).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(working.$executeRaw).toHaveBeenCalledOnce()
})

test('a reader gets an error instead of an incomplete list while the log cannot be written', async () => {
  const deployment = idOf(7)
  await database().$executeRaw`alter table received_message add constraint unwritable check (false) not valid`
  note({ deployment })
  await expect(messagesOf(deployment)).rejects.toThrow('unwritable')
  await database().$executeRaw`alter table received_message drop constraint unwritable`
  expect(await messagesOf(deployment)).toMatchObject([{ outcome: 'refused', times: 1 }])
})

test('entries outlive the rollback of a transaction in which they are flushed', async () => {
  const deployment = idOf(8)
  note({ deployment })
  const failing = inSharedTransaction(database(), () => flushArrivals(database()).then(() => Promise.reject(new Error('rolled back'))))
  await expect(failing).rejects.toThrow('rolled back')
  expect(await messagesOf(deployment)).toMatchObject([{ outcome: 'refused', times: 1 }])
})
