import { expect, test } from 'vitest'
import { findShortage } from './connection-limit'
import { checkSessionMode } from './detect-pooler'
import { startPooler } from './pooler.fixture'

const url = process.env.PHAT_TEST_DATABASE_URL ?? ''

test('a pooler in transaction mode is refused with the remedy, unlike one in session mode or none', async () => {
  await checkSessionMode(url)
  await checkSessionMode(await startPooler(url, 'session', 2))
  await expect(checkSessionMode(await startPooler(url, 'transaction', 2))).rejects.toThrow(/transaction mode.*pool_mode = session/s)
})

test('the size of a pooler that queues its clients is measured', async () => {
  expect(await findShortage(await startPooler(url, 'session', 3), 3, { isAlone: true })).toBeUndefined()
  expect(await findShortage(await startPooler(url, 'session', 2), 3, { isAlone: true, queuedAfterMs: 1_500 })).toEqual({
    available: 2,
    reason: 'The connection pooler gives this role 2.',
  })
})
