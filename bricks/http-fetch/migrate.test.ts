import { expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import { storedAt } from '../kit/stored-at.fixture'
import httpFetch from '.'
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

const holdings = [10, 20, 30, 40, 50].map((v) => ({ v }))

async function readPages(settings: Record<string, unknown>, bodyAt: (url: URL) => object) {
  const config = migrate(storedAt(1, { url: 'https://api.example.com/holdings', itemsPath: '$.data', ...settings })).settings
  const { http } = fakeHttp(({ url }) => ({ body: JSON.stringify(bodyAt(new URL(url))) }))
  return (await runBrick(httpFetch, { config, http })).outputs.body
}

it('counts items where the page parameter of version 1 does', async () => {
  const byOffset = ({ searchParams }: URL) => ({ total: 5, data: holdings.slice(Number(searchParams.get('offset'))).slice(0, 2) })
  expect(await readPages({ pages: 'number', pageParam: 'offset', firstPage: 0, maxPages: 20 }, byOffset)).toEqual(holdings)
})

it.each(['link', 'cursor'])('reads a list of one page by %s with the settings of version 1', async (pages) => {
  expect(await readPages({ pages, nextPath: '$.next', pageParam: 'after' }, () => ({ data: holdings }))).toEqual(holdings)
})
