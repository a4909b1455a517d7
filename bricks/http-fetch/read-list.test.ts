import { describe, expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import httpFetch from '.'

const url = 'https://api.example.com/report'
const accounts = (...ids) => ids.map((id) => ({ id: `acc-${id}`, balance: id * 10 }))
const byCursor = { pages: 'cursor', nextPath: '$.next', pageParam: 'after' }

/** Runs the brick against a source that answers with `answer(n)` for the page or cursor n. Returns the items and reasons, or the fault. */
function read(config, answer) {
  const { http } = fakeHttp((request) => {
    const { status = 200, headers = {}, ...body } = answer([...new URL(request.url).searchParams.values()].at(-1) ?? '0')
    return { status, headers, body: JSON.stringify(body) }
  })
  return runBrick(httpFetch, { config: { url, itemsPath: '$.data', ...config }, http }).then(
    ({ outputs, reasons }) => ({ items: outputs.body, reasons }),
    (fault) => fault,
  )
}
const chain = (pages) => (at) => ({ next: Number(at) + 1 < pages.length ? String(Number(at) + 1) : null, ...pages[at] })
const chainOf = (...lists) => chain(lists.map((data) => ({ data })))

describe('a fault with a fix', () => {
  it('offers to end the list at a cursor that the source rejects', async () => {
    const answer = (at) => (at === 'LTE=' ? { status: 400 } : chain([{ data: accounts(1) }, { data: accounts(2), next: 'LTE=' }])(at))
    const fault = await read(byCursor, answer)
    expect(fault).toMatchObject({ code: 'http_status', fixes: [{ settings: { endCursor: 'LTE=' } }] })
    expect((await read({ ...byCursor, ...fault.fixes[0].settings }, answer)).items).toEqual(accounts(1, 2))
  })
  it('names an item that is on two pages, and can count it once', async () => {
    const answer = chainOf(accounts(1, 2, 3), accounts(3, 4))
    const fault = await read(byCursor, answer)
    expect(fault).toMatchObject({ code: 'item_repeated', message: expect.stringContaining('id acc-3') })
    expect((await read({ ...byCursor, ...fault.fixes[0].settings }, answer)).items).toEqual(accounts(1, 2, 3, 4))
  })
  it.each([{ totalElements: 6 }, { totalPages: 3 }, { first: false }, { prev: '/report?page=0' }, { headers: { 'x-total-count': '6' } }])(
    'notices by %j that page 0 was skipped',
    async (sign) => {
      const answer = (at) => ({ data: accounts(1, 2, 3, 4, 5, 6).slice(at * 2, at * 2 + 2), ...sign })
      const fault = await read({ pages: 'number' }, answer)
      expect(fault.code).toBe('list_incomplete')
      expect((await read({ pages: 'number', ...fault.fixes[0].settings }, answer)).items).toHaveLength(6)
    },
  )
})

it('offers no one-click fix for a rejected cursor that looks ordinary', async () => {
  const fault = await read(byCursor, (at) => (at === '0' ? { data: accounts(1), next: 'Mw==' } : { status: 400 }))
  expect(fault).toMatchObject({ fixes: [], remedy: expect.stringContaining('End cursor') })
})

it('ends a list whose cursor includes the last item, if repeats are dropped', async () => {
  const answer = (at) => {
    const data = accounts(0, 1, 2).slice(Number(at), Number(at) + 2)
    return { data, next: data.at(-1).id.slice(4), total: 3 }
  }
  expect((await read({ ...byCursor, repeatedItems: 'drop' }, answer)).items).toEqual(accounts(0, 1, 2))
})

it.each([
  [{ amount: 10 }, { amount: 10 }],
  [
    { id: 'usdc', chain: 'base' },
    { id: 'usdc', chain: 'polygon' },
  ],
])('keeps %j and %j with a warning, unless told to fail', async (a, b) => {
  expect(await read(byCursor, chainOf([a], [b]))).toEqual({ items: [a, b], reasons: [expect.stringContaining('may be counted twice')] })
  expect((await read({ ...byCursor, repeatedItems: 'fail' }, chainOf([a], [b]))).code).toBe('item_repeated')
})

it('warns if nothing shows where the page numbers start', async () => {
  const answer = (at) => ({ data: at === '1' ? accounts(1) : [] })
  expect((await read({ pages: 'number' }, answer)).reasons).toEqual([expect.stringContaining('First page')])
  expect((await read({ pages: 'number', firstPage: 1 }, answer)).reasons).toEqual([])
})

it.each([
  ['is the sum of the amounts', { total: 60 }, { total: 60 }],
  ['is the sum of each page', { total: 30 }, { total: 30 }],
  ['is another amount', { total: 91_500 }, { total: 91_500 }],
  ['counts the page', { count: 2 }, { count: 1 }],
  ['is the page size', { count: 2 }, { count: 2 }],
  ['is an amount in a currency', { total: 75, currency: 'USD' }, { total: 75, currency: 'USD' }],
  ['may describe something else', { account_info: { total: 9 } }, { account_info: { total: 9 } }],
  ['is that of the unfiltered list', { recordsTotal: 9, recordsFiltered: 3 }, { recordsTotal: 9, recordsFiltered: 3 }],
  ['is the length of a document', { pages: 120 }, { pages: 120 }],
  ['counts the pages', { total: 2 }, { total: 2 }],
  ['counts what remains', { total: 3 }, { total: 1 }],
  ['is only on the first page', { pagination: { total: '3' } }, { pagination: { total: '0' } }],
  ['belongs to something else', { owner: { totalCount: 9 } }, { owner: { totalCount: 9 } }],
  ['rose because an item was appended', { totalCount: 2 }, { totalCount: 3 }],
])('accepts a total that %s', async (_, first, second) => {
  const answer = chain([
    { data: accounts(1, 2), ...first },
    { data: accounts(3), ...second },
  ])
  expect((await read(byCursor, answer)).items).toEqual(accounts(1, 2, 3))
})

it.each([
  [{ pages: 'number', firstPage: 2 }, [3]],
  [{ pages: 'number', maxPages: 1, morePages: 'stop' }, [1, 2]],
  [{ ...byCursor, url: `${url}?after=2` }, [3]],
  [{ ...byCursor, url: `${url}?pagination.offset=2` }, [3]],
])('accepts the part of a list that %j asks for', async (config, ids) => {
  const answer = (at) => ({ data: accounts(1, 2, 3).slice(at * 2 - 2, at * 2), total: 3, totalPages: 2, next: null })
  expect((await read(config, answer)).items).toEqual(accounts(...ids))
})

it.each([
  ...['totalDocs', 'recordsTotal', 'item_count', 'numberMatched', 'hydra:totalItems', 'totalNum'].map((name) => ({ [name]: 5 })),
  { meta: { count: 5 } },
  { metadata: { resultset: { count: 5 } } },
  // The items’ balances add up to 60 by chance.
  { total_count: 60 },
])('refuses three items if each page says %j', async (total) => {
  const answer = chain([accounts(1, 2), accounts(3)].map((data) => ({ data, ...total })))
  expect((await read(byCursor, answer)).code).toBe('list_incomplete')
})

it('refuses a list with an incomplete page before its last', async () => {
  const answer = chain([{ data: accounts(1), incomplete_results: true }, { data: accounts(2) }])
  expect((await read(byCursor, answer)).message).toBe('Page 1 says that its results are incomplete.')
})

it.each([
  ['a label', (n, price) => ({ symbol: `C${n}`, price })],
  ['an address', (n, balance) => ({ address: `0x${n}`, balance })],
  ['its whole text', (n) => `holder-${n}`],
])('warns about an item that is known only by %s, wherever it recurs', async (_, item) => {
  const pages = (...last) => chainOf([item(1, 10), item(2, 10)], [item(3, 10), item(...last)])
  expect((await read(byCursor, pages(1, 11))).reasons).toEqual([expect.stringContaining('may be counted twice')])
  expect((await read(byCursor, pages(4, 10))).reasons).toEqual([])
})

it('accepts a total that rose if the items’ hashes show no repeat', async () => {
  const [a, b, c] = ['0xa', '0xb', '0xc'].map((hash) => ({ hash, value: 5 }))
  const answer = chain([
    { data: [a, b], totalCount: 2 },
    { data: [c], totalCount: 3 },
  ])
  expect(await read(byCursor, answer)).toEqual({ items: [a, b, c], reasons: [] })
})

it.each([{ hasPrevious: false }, { links: { first: '?pageOffset=0&page=1' } }, { headers: { link: `<${url}?page=1>; rel="first"` } }])(
  'takes %j as proof that pages are counted from 1',
  async (sign) => {
    const answer = (at) => ({ data: at === '1' ? accounts(1) : [], ...sign })
    expect(await read({ pages: 'number' }, answer)).toEqual({ items: accounts(1), reasons: [] })
  },
)
