import { expect, it, vi } from 'vitest'
import { requestGuide, takeGuideRequest } from './handover'

it.each([
  ['https://example.com/list', 'https://example.com/list'],
  [undefined, ''],
])('opens the guide once for the list %s', (url, taken) => {
  const items = new Map<string, string>()
  vi.stubGlobal('sessionStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items), removeItem: items.delete.bind(items) })
  requestGuide('pay-list', url)
  expect(takeGuideRequest('source')).toBeUndefined()
  expect([takeGuideRequest('pay-list'), takeGuideRequest('pay-list')]).toEqual([taken, undefined])
})
