import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const fallback = { onFailure: 'value', fallback: '0' }

it.each([
  [4, {}, 'same'],
  [4, { expect: 'text' }, 'corrected'],
  [5, { expect: 'text' }, 'same'],
  [4, fallback, 'corrected'],
  [5, fallback, 'same'],
  [2, { pages: 'cursor' }, 'same'],
  [1, { pages: 'cursor' }, 'corrected'],
  [1, { pages: 'link' }, 'same'],
  [1, { pages: 'number', pageParam: 'p' }, 'same'],
  [1, { pages: 'number', pageParam: 'offset' }, 'corrected'],
])('version %i with %j is %s', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings)).verdict).toBe(verdict)
})

it('is corrected if a wired list, which version 6 refused, led to the fallback', () => {
  expect(migrate(storedAt(6, fallback, { inputs: { query: 'json' } })).verdict).toBe('corrected')
})

it('writes out the example URL of the versions that ran with it', () => {
  expect(migrate(storedAt(3, {})).settings).toEqual({ url: 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker' })
  expect(migrate(storedAt(4, {})).settings).toEqual({})
})
