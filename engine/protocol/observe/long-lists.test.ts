import { expect, it } from 'vitest'
import { catalogue } from '../../analysis/consequences/version'
import { bundleOf } from '../../analysis/rehearse/record.fixture'
import { graphOf, payListSettings, VAULT } from '../../workflow/compile/safe-calls.fixture'
import { findLists, proposeList } from '../../workflow/source'
import { LIST_URL, PAYEE } from '../../workflow/source/pay-list/pay-list.fixture'
import { observe } from './observe'

const NOTE = 'Work on the project. '.repeat(50)
const rowsOf = (length: number, more = {}) =>
  Array.from({ length }, (_, at) => ({ id: `inv-${at}`, to: PAYEE, amount: 5, note: NOTE, ...more }))
const csvOf = (rows: object[]) => `${[Object.keys(rows[0]), ...rows.map(Object.values)].join('\n')}\n`
const select = (path: string) => ['json-select@7', { path, as: 'json', take: 'all' }]

/** A workflow that reads a list, agrees on it, and passes it through the brick `later` to the payment. */
function listGraph({ isCsv = false, path = '$[*]', later = undefined, settings = {} } = {}) {
  const nodes = {
    start: ['manual@1'],
    fetch: ['http-fetch@7', { url: LIST_URL, maxBytes: 4_000_000, ...(isCsv && { expect: 'text' }) }],
    read: isCsv ? ['csv@5'] : select(path),
    agree: ['identical@1'],
    ...(later && { later: select(later) }),
    pay: ['safe-calls@3', { ...payListSettings(), ...settings }],
  }
  const toPayment = later ? ['agree.value > later.json', 'later.value > pay.items'] : ['agree.value > pay.items']
  return graphOf(nodes, [
    'start.run > fetch.run',
    isCsv ? 'fetch.text > read.value' : 'fetch.body > read.json',
    'read.value > agree.value',
    ...toPayment,
  ])
}

/** Returns the rows that a worker submits or else its fault, and the doubts of confirming that list. */
async function submit(rows: object[], options = {}) {
  const graph = listGraph(options)
  const text = options.isCsv ? csvOf(rows) : JSON.stringify(rows)
  const { body, traces } = await observe({
    bundle: bundleOf(graph),
    catalogue,
    run: '0x01',
    worker: '0x02',
    trigger: { pressedAtMs: 0 },
    state: { version: 0, values: {} },
    settled: {},
    nowMs: 0,
    http: { request: async () => ({ status: 200, headers: {}, body: text, receivedAtMs: 0 }) },
  })
  const { doubts } = proposeList(text, findLists(graph, catalogue)[0], catalogue)
  return { rows: body.values.agree?.value, fault: traces.agree.fault, doubt: doubts.find((doubt) => doubt.includes('too large')) }
}

const READ = { id: 'inv-0', to: PAYEE, amount: 5 }

it.each([
  ['CSV', {}, { isCsv: true }, READ],
  ['JSON', {}, {}, READ],
  ['an unconfirmed currency and token', { Currency: 'JPY', token_type: 'native', contract: VAULT }, { isCsv: true }, undefined],
  ['a filter’s field', { status: 'due' }, { path: '$[?@.status != "void"]' }, undefined],
  ['the field of a filter after the agreement', { status: 'due' }, { isCsv: true, later: '$[?@.status == "due"]' }, undefined],
  ['a nested id', { user: { ref: 7, bio: NOTE } }, { settings: { idField: 'user.ref' } }, { to: PAYEE, amount: 5, user: { ref: 7 } }],
])('a long list keeps only what is read: %s', async (_, more, options, expected = { ...READ, ...more }) => {
  const { rows, doubt } = await submit(rowsOf(500, more), options)
  expect([rows.length, rows[0], doubt]).toEqual([500, expected, undefined])
})

it('a list that fits stays whole', async () => expect((await submit(rowsOf(2))).rows).toEqual(rowsOf(2)))

it.each([
  ['a later filter can read any field', { isCsv: true, later: '$[?@.*]' }],
  ['a later filter looks for a field at any depth', { isCsv: true, later: '$[?@..note]' }],
])('all columns count if %s', async (_, options) => {
  const { fault, doubt } = await submit(rowsOf(500), options)
  expect(fault).toMatchObject({ code: 'vote_too_large', remedy: expect.stringContaining('Safe calls read') })
  expect(doubt).toContain('Safe calls read')
})

it('names the limit if the columns that are read exceed it', async () => {
  const { fault, doubt } = await submit(rowsOf(500), { path: '$[?@.note]' })
  expect(fault).toMatchObject({ code: 'vote_too_large', remedy: expect.stringMatching(/^Remove the paid rows/) })
  expect(doubt).toMatch(/columns that are read have [\d,]+ bytes, and the workers agree on at most 393,216, or about 3\d\d such rows/)
})
