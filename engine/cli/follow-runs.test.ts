import { expect, test, vi } from 'vitest'
import { ApiError, createClient } from '../sdk/client'
import { poll, watchRuns } from './follow-runs'

test('a burst of several pages loses no run, and a slow run is still reported when it ends', async () => {
  const runs = [{ id: 'slow', status: 'settling' }]
  const fetch = async (address: string) => {
    const { pathname, searchParams } = new URL(address)
    if (pathname.endsWith('/slow')) return Response.json(runs.at(-1))
    const start = Number(searchParams.get('before'))
    const end = start + Number(searchParams.get('limit'))
    return Response.json({ runs: runs.slice(start, end), cursor: end < runs.length ? String(end) : null })
  }
  const next = watchRuns(createClient({ url: 'http://phat.invalid', fetch }), {})
  expect(await next()).toEqual(runs)
  for (let n = 0; n < 450; n++) runs.unshift({ id: String(n), status: 'settled' })
  expect((await next()).map(({ id }) => Number(id))).toEqual([...Array(450).keys()])
  expect(await next()).toEqual([])
  runs[450] = { id: 'slow', status: 'partly_settled' }
  expect(await next()).toMatchObject([runs[450]])
})

test('polling outlasts an outage, but not a refusal', async () => {
  vi.spyOn(console, 'error').mockReturnValue()
  const read = vi
    .fn()
    .mockResolvedValueOnce(1)
    .mockRejectedValueOnce(new ApiError('server_unreachable', 'Down.', { remedy: '', retry: true }))
    .mockResolvedValueOnce(2)
    .mockRejectedValue(new ApiError('role_missing', 'Refused.', { remedy: '' }))
  const results = poll(read, 1)
  expect([(await results.next()).value, (await results.next()).value]).toEqual([1, 2])
  await expect(results.next()).rejects.toThrow('Refused.')
})
