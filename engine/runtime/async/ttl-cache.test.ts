import { expect, test, vi } from 'vitest'
import { createTtlCache } from './ttl-cache'

test.each([
  [109, 1],
  [110, 2],
  [90, 2],
])('a value that was read at 100 and may be 10 ms old has been read, at %i, %i times', async (nowMs, count) => {
  const [cached, owner, read] = [createTtlCache(1), {}, vi.fn(async () => 7)]
  for (const atMs of [100, nowMs]) await cached(owner, 'key', { maxAgeMs: 10, nowMs: atMs }, read)
  expect(read).toHaveBeenCalledTimes(count)
})
