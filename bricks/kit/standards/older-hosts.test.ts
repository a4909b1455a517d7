import { expect, test } from 'vitest'
import { olderHost, underHost } from './older-hosts'

test('a replay’s rules never reach code that runs while it waits, or after it has failed', async () => {
  const replay = underHost('20', async () => {
    const host = olderHost()
    await Promise.resolve()
    return [host, olderHost(), underHost(host, olderHost)]
  })
  expect(olderHost()).toBeUndefined()
  expect(await replay).toEqual(['20', undefined, '20'])
  expect(() => underHost('20', () => JSON.parse(''))).toThrow()
  expect(olderHost()).toBeUndefined()
})
