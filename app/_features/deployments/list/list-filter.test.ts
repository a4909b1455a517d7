import { expect, it } from 'vitest'
import { countOf, readFilter, writeFilter } from './list-filter'

const normalize = (query: string) => writeFilter(readFilter(new URLSearchParams(query)))

it('keeps a filter in the URL', () => {
  const query = '?search=ETH+%26+co&health=late&chain=eip155%3A1&sort=gas&order=asc&limit=150'
  expect(normalize(query)).toBe(query)
})

it('drops defaults and invalid values', () => {
  expect(normalize('?sort=health&order=asc&limit=50')).toBe('')
  expect(normalize('?health=constructor&chain=x&sort=size&order=up&limit=-1')).toBe('')
  expect(normalize('?search=a%00b&limit=1e99')).toBe('?search=a+b&limit=10000')
})

it('degraded deployments have their own count, and the total counts them once', () => {
  const reply = { counts: { failing: 1, late: 0, healthy: 4, paused: 0, closed: 0 }, degradedCount: 2 }
  expect([undefined, 'healthy', 'degraded'].map((filter) => countOf(reply, filter))).toEqual([5, 4, 2])
})
