import fc from 'fast-check'
import { expect, it } from 'vitest'
import { fakeHttp, runBrick } from '../kit/run-brick.fixture'
import httpFetch from '.'

const url = 'https://api.example.com/holdings'

/** Item shapes. The last two have no id of their own, and their items are often equal. */
const SHAPES = {
  id: (n, amount) => ({ id: `acc-${n}`, amount }),
  numericId: (n, amount) => ({ amount, id: n + 100 }),
  uuid: (n, amount) => ({ uuid: `u${n}`, amount: String(amount), currency: 'EUR' }),
  edge: (n, amount) => ({ cursor: `c${n}`, node: { id: n + 100, amount } }),
  address: (n, amount) => ({ walletAddress: `0x${n}`, amount }),
  owner: (n) => ({ account_id: 'main', amount: 100 * (n % 2) }),
  bare: (n) => 100 * (n % 2),
}
const TOTALS = {
  none: () => ({}),
  total: (total) => ({ total }),
  count: (count) => ({ count }),
  spring: (totalElements) => ({ totalElements }),
  meta: (total) => ({ meta: { pagination: { total_count: String(total) } } }),
  header: () => ({}),
}

const layouts = fc.record({
  mode: fc.constantFrom('number', 'offset', 'cursor', 'link', 'header'),
  shape: fc.constantFrom(...Object.keys(SHAPES)),
  total: fc.constantFrom(...Object.keys(TOTALS)),
  namesTotal: fc.boolean(),
  base: fc.constantFrom(0, 1),
  end: fc.constantFrom(null, '', 'LTE=', '-1'),
  size: fc.integer({ min: 2, max: 5 }),
  amounts: fc.array(fc.integer({ min: 100, max: 104 }), { maxLength: 20 }),
})

/** Reads a list from a source with the given layout. `change` alters the source’s list after its first reply. */
async function read(layout, { change = (list) => list, config = {}, overstates = 0, skipsPage = false } = {}) {
  const { mode, shape, total, namesTotal, base, end, size, amounts } = layout
  const original = amounts.map((amount, n) => SHAPES[shape](n, amount))
  const { http, asked } = fakeHttp((request) => {
    const list = asked.length > 1 ? change(original) : original
    const at = new URL(request.url).searchParams.get('at')
    if (at !== null && at === end) return { status: 400 }
    const start = mode === 'number' ? (Number(at) - base) * size : Number(at)
    const from = skipsPage && start > 0 ? start + size : start
    const to = (mode === 'offset' ? start : from) + size
    const next = from + size < list.length ? to - (skipsPage && start > 0 && mode !== 'offset' ? size : 0) : undefined
    const stated = list.length + overstates
    const headers = { link: next ? `<${url}?at=${next}>; rel="next"` : '', ...(total === 'header' ? { 'x-total-count': `${stated}` } : {}) }
    const pointer = next ? (mode === 'link' ? `?at=${next}` : `${next}`) : end
    return { headers, body: JSON.stringify({ data: list.slice(from, from + size), next: pointer, ...TOTALS[total](stated) }) }
  })
  const settings = {
    url,
    pages: mode,
    itemsPath: '$.data',
    nextPath: '$.next',
    pageParam: 'at',
    maxPages: 20,
    endCursor: end ?? undefined,
    ...(mode === 'number' && base === 0 ? { firstPage: 0 } : {}),
    ...(namesTotal && total === 'total' ? { totalPath: '$.total' } : {}),
  }
  const result = await runBrick(httpFetch, { config: { ...settings, ...config }, http }).then(
    ({ outputs }) => outputs.body,
    ({ code }) => code,
  )
  return { result, original }
}

/** By number or offset, whole pages of equal items cannot be told from a source that ignores the page parameter. */
const hasEqualPages = ({ shape, mode }) => ['owner', 'bare'].includes(shape) && ['number', 'offset'].includes(mode)
const hasPages = ({ amounts, size }) => amounts.length > size + 1
const hasTotal = ({ total }) => total !== 'none'
const hasIds = ({ shape }) => !['owner', 'bare'].includes(shape)

it('never refuses a clean list', () =>
  fc.assert(
    fc.asyncProperty(layouts, async (layout) => {
      fc.pre(!hasEqualPages(layout) || layout.amounts.length < 2 * layout.size)
      const { result, original } = await read(layout)
      expect(result).toEqual(original)
    }),
    { numRuns: 400 },
  ))

const inserted = ({ shape }) => ({ change: (list) => [SHAPES[shape](99, 100), ...list] })

it.each([
  ['an item is inserted before the next page', (layout) => hasIds(layout) || hasTotal(layout), inserted],
  ['an item that was read is removed', hasTotal, () => ({ change: (list) => list.slice(1) })],
  ['the order changes', hasIds, ({ size }) => ({ change: (list) => list.with(size, list[0]).with(0, list[size]) })],
  ['the total is higher than the items', hasTotal, () => ({ overstates: 1 })],
  ['a page is skipped', hasTotal, () => ({ skipsPage: true })],
  [
    'page 0 is not requested',
    (layout) => hasTotal(layout) && layout.mode === 'number' && layout.base === 0,
    () => ({ config: { firstPage: undefined } }),
  ],
])('gives the right list or a named refusal if %s', (_, isDetectable, defect) =>
  fc.assert(
    fc.asyncProperty(layouts.filter(hasPages).filter(isDetectable), async (layout) => {
      const { result, original } = await read(layout, defect(layout))
      expect([original, 'item_repeated', 'list_incomplete', 'page_repeated']).toContainEqual(result)
    }),
    { numRuns: 120 },
  ),
)
