import { expect, test } from 'vitest'
import { acquireConnection, acquireSlot } from './lanes'

const never = new AbortController().signal

test('a full lane admits waiting jobs in order, skips a cancelled job, and does not delay another lane', async () => {
  const [first, second] = await Promise.all([acquireSlot('download', never), acquireSlot('download', never)])
  const leaving = new AbortController()
  const admitted: string[] = []
  const cancelled = acquireSlot('download', leaving.signal)
  const waiting = ['a', 'b'].map((name) => acquireSlot('download', never).finally(() => admitted.push(name)))
  ;(await acquireSlot('interactive', never))()
  leaving.abort(new Error('left'))
  await expect(cancelled).rejects.toThrow('left')
  expect(admitted).toEqual([])
  first()
  await waiting[0]
  expect(admitted).toEqual(['a'])
  second()
  for (const release of await Promise.all(waiting)) release()
})

test('a full queue refuses the next job', async () => {
  const jobs = Array.from({ length: 2 + 256 }, () => acquireSlot('download', new AbortController().signal))
  await expect(acquireSlot('download', never)).rejects.toMatchObject({ code: 'server_busy', retry: true })
  for (const job of jobs) (await job)()
})

test.each([
  [2, 1, 1],
  [3, 1, 2],
  [8, 2, 6],
])('of %i connections, interactive jobs get %i and all others share %i', async (total, interactive, others) => {
  const admitted: string[] = []
  const lanes = Array.from({ length: total }, () => ['interactive', 'download', 'rehearsal'] as const).flat()
  const jobs = lanes.map((lane) => acquireConnection(lane, total, new AbortController().signal).finally(() => admitted.push(lane)))
  await jobs[0]
  const counts = [true, false].map((own) => admitted.filter((lane) => (lane === 'interactive') === own).length)
  await Promise.all(jobs.map(async (job) => (await job)()))
  expect(counts).toEqual([interactive, others])
})
