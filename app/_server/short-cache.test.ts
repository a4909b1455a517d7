import { expect, test, vi } from 'vitest'
import { createShortCache } from './short-cache'

test('concurrent callers share one load, however long it takes, and the result expires', async () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(0)
  const cache = createShortCache<number>({ ttlMs: 5000, maxSize: 2 })
  let loads = 0
  const get = () => cache('page', async () => ++loads)
  const first = get()
  clock.mockReturnValue(60_000)
  expect(await Promise.all([first, get()])).toEqual([1, 1])
  clock.mockReturnValue(64_999)
  expect(await get()).toBe(1)
  clock.mockReturnValue(65_000)
  expect(await get()).toBe(2)
})

test('a failure is cached too', async () => {
  vi.spyOn(Date, 'now').mockReturnValue(0)
  const cache = createShortCache<number>({ ttlMs: 5000, maxSize: 2 })
  await expect(cache('page', () => Promise.reject(new Error('down')))).rejects.toThrow('down')
  await expect(cache('page', async () => 1)).rejects.toThrow('down')
})

test('requests for more keys than the cache holds do not repeat a load that is in progress', async () => {
  const cache = createShortCache<string>({ ttlMs: 5000, maxSize: 2 })
  const load = vi.fn(async () => 'evidence')
  await Promise.all([...'abcabcabc'].map((key) => cache(key, load)))
  expect(load).toHaveBeenCalledTimes(3)
})
