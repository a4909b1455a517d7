import { expect, it } from 'vitest'
import { Fault } from '../kit'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import httpFetch from '.'

const url = 'https://api.example.com/holdings'
const serve = (first: object, later: object = {}, headers = {}) =>
  fakeHttp((request) => (/=(?:2|c2)$/.test(request.url) ? { body: JSON.stringify(later) } : { body: JSON.stringify(first), headers })).http
const data = [{ v: 10 }, { v: 20 }]

it.each([
  [{ data, has_more: true, total: 3 }, { link: `<${url}?page=2>; rel="next"` }],
  [{ data, nextPageToken: 'c2' }, {}],
  [{ data, meta: { next_cursor: 'c2' } }, {}],
  [{ data, links: { next: `${url}?page=2` } }, {}],
  [{ data, total: 3 }, {}],
  [{ data, meta: { total: 3 } }, {}],
  [{ data, total: 3, offset: 0 }, {}],
  [{ data, count: 3 }, {}],
])('refuses %j, and its fixes read all pages or the first', async (first, headers) => {
  const http = serve(first, { data: [{ v: 30 }], total: 3, count: 3, meta: { total: 3 } }, headers)
  const fault = await runBrick(httpFetch, { config: { url }, http }).then(() => undefined, Fault.from)
  expect(fault?.code).toBe('more_pages')
  const bodies = await Promise.all((fault?.fixes ?? []).map(({ settings }) => runBrick(httpFetch, { config: { url, ...settings }, http })))
  expect(bodies.map(({ outputs }) => outputs.body)).toMatchObject([{ data: [...data, { v: 30 }] }, first])
})

it.each([
  { error: 'rate limit' },
  { Information: 'Please consider spreading out your free API requests more sparingly.' },
  { errors: [{ message: 'shard timed out' }], data },
  { success: false, price: 0 },
  { status: 'error', price: 0 },
  { status: '0', message: 'NOTOK', result: 'Max rate limit reached' },
  { code: '50011', msg: 'Too many requests', data: [] },
  { cod: '404', message: 'city not found' },
  [{ jsonrpc: '2.0', error: { code: -32000 } }],
])('refuses the error body %j', async (body) => {
  await expect(runBrick(httpFetch, { config: { url }, http: serve(body) })).rejects.toMatchObject({ code: 'http_error_body' })
})

it.each([
  { error: null, errors: [], retCode: 0, success: true },
  { status: '0', message: 'No transactions found', result: [] },
  { id: 'payment-1', status: 'failed' },
  { data, total: 2, next: null },
  { data, total: 30 },
  { data, has_more: false, next_cursor: 'c2' },
  { total: 500 },
  { current: 5, next: 6, history: [1, 2] },
  { data, count: 2, limit: 50 },
  { count: 2, results: data },
  { count: 30, results: data },
  { count: 500, currencies: ['USD', 'EUR'] },
  { cod: '200', message: 'accurate', count: 2, list: data },
  { total: 500, warnings: [] },
  { total: 500, currencies: ['USD', 'EUR'] },
  { supply: { total: 21_000_000 }, markets: data },
])('accepts %j', async (body) => {
  expect((await runBrick(httpFetch, { config: { url }, http: serve(body) })).outputs.body).toEqual(body)
})

it('accepts a request for one item', async () => {
  const body = { data: [{ v: 1 }], has_more: true }
  expect((await runBrick(httpFetch, { config: { url: `${url}?limit=1` }, http: serve(body) })).outputs.body).toEqual(body)
})

it.each([
  [{ data, errors: ['timed out'] }, 'with an error on page 2'],
  [{ data, has_more: true }, 'leads to no next page'],
])('refuses the later page %j', async (later, message) => {
  const config = { url, pages: 'cursor', itemsPath: '$.data', nextPath: '$.next', pageParam: 'after' }
  await expect(runBrick(httpFetch, { config, http: serve({ data, next: 'c2' }, later) })).rejects.toThrow(message)
})

it.each([
  ['', 2, { 'x-total-count': '3' }, 'more_pages'],
  ['', 2, { 'content-range': '0-1/3' }, 'more_pages'],
  ['', 2, { 'x-next-page': '2' }, 'more_pages'],
  ['?limit=200', 100, {}, 'more_pages'],
  ['', 2, { 'x-total-count': '2', 'x-next-page': '', 'content-range': 'bytes 0-9/10' }, undefined],
  ['?limit=200', 100, { 'x-total-count': '100' }, undefined],
  ['?limit=100', 100, {}, undefined],
])('judges a bare list at “%s” with %i items and the headers %j', async (query, length, headers, code) => {
  const http = serve(
    Array.from({ length }, () => 1),
    {},
    headers,
  )
  expect((await runBrick(httpFetch, { config: { url: url + query }, http }).then(() => undefined, Fault.from))?.code).toBe(code)
})

it.each([
  ['CSV', 'Metal,Price\nGold,3961.5\n'],
  ['XML', '<?xml version="1.0"?><Cube rate="1.17"/>'],
])('names %s that is read as JSON, and its fix reads the text', async (format, body) => {
  const { http } = fakeHttp(() => ({ body }))
  const fault = await runBrick(httpFetch, { config: { url }, http }).then(() => undefined, Fault.from)
  expect(fault?.message).toContain(`The reply is ${format}, not JSON`)
  expect((await runBrick(httpFetch, { config: { url, ...fault?.fixes[0]?.settings }, http })).outputs.text).toBe(body)
})

it.each([
  { count: 3, results: data },
  { count: 3, offset: 0, limit: 2, observations: data },
  { hits: { total: { value: 3 }, hits: data } },
])('refuses the partial list %j', async (body) => {
  await expect(runBrick(httpFetch, { config: { url }, http: serve(body) })).rejects.toMatchObject({ code: 'more_pages' })
})

it('reads all pages of a pair of metadata and items', async () => {
  const http = serve([{ page: 1, pages: 2, total: 3 }, data], [{ page: 2, pages: 2, total: 3 }, [{ v: 30 }]])
  const fault = await runBrick(httpFetch, { config: { url }, http }).then(() => undefined, Fault.from)
  const { outputs } = await runBrick(httpFetch, { config: { url, ...fault?.fixes[0]?.settings }, http })
  expect(outputs.body).toMatchObject([{ total: 3 }, [...data, { v: 30 }]])
})

it.each([
  [{ data, done: false }, {}, true],
  [{ result: { data }, status: 'partial' }, {}, true],
  [{ data, done: false }, { partialList: 'accept' }, false],
  [{ data, audit: { status: 'partial' } }, {}, false],
  [{ price: 1, complete: false }, {}, false],
])('with %j and %j, warns of an incomplete list: %s', async (body, config, warns) => {
  const { reasons } = await runBrick(httpFetch, { config: { url, ...config }, http: serve(body) })
  expect(reasons.join().includes('only part of a list')).toBe(warns)
})
