import { expect, test } from 'vitest'
import { csvRows, FILTERED, listThrough, selectRows } from '../../workflow/compile/list-through.fixture'
import { VAULT } from '../../workflow/compile/safe-calls.fixture'
import { listRefilteredLists } from '../consequences/changed-filters'
import { catalogue, contentOf } from '../consequences/version'
import { findNewRows } from './find-new-rows'

const ROWS = [
  { id: 'a', to: VAULT, amount: '1', status: 'due' },
  { id: 'b', to: VAULT, amount: '2', status: 'draft' },
  { id: 'c', to: 'nobody', amount: '3', status: 'draft' },
]
const CSV = ['id,to,amount,status', ...ROWS.map((row) => Object.values(row).join()), ''].join('\n')
const ALL = selectRows('$.rows')
const filtered = (status: string) => selectRows(`$.rows[?@.status == "${status}"]`, { take: 'all' })
const withNode = (id, change) => (graph) => ({ ...graph, nodes: graph.nodes.map((node) => (node.id === id ? change(node) : node)) })

async function find(was, now, { body = JSON.stringify({ rows: ROWS }), status = 200, edit = (graph) => graph } = {}) {
  const versions = { was: contentOf(edit(listThrough([was]))), now: contentOf(edit(listThrough([now]))) }
  const [list] = listRefilteredLists(versions)
  const request = async () => ({ status, headers: {}, body, receivedAtMs: 0 })
  const outside = { catalogue, httpOf: () => ({ request }), clock: { nowMs: () => 0 }, tick: () => 0 }
  const found = await findNewRows({ content: versions.was, account: list.was }, { content: versions.now, account: list.now }, outside)
  return { ...found, ...(found.rows && { rows: found.rows.map(({ id }) => id) }) }
}

test('a wider filter adds the valid rows that the running one leaves out, and a narrower one adds none', async () => {
  expect(await find(FILTERED, ALL)).toEqual({ rows: ['b'] })
  expect(await find(ALL, FILTERED)).toEqual({ rows: [] })
  expect(await find(csvRows({ where: { status: 'due' } }), csvRows(), { body: CSV })).toEqual({ rows: ['b'] })
})

test('all rows count if the running version fails', async () => {
  expect(await find(filtered('none'), ALL)).toEqual({ rows: ['a', 'b'], caveat: expect.any(String) })
})

test('the rows are unknown if the source fails, or a request could change it', async () => {
  expect(await find(FILTERED, ALL, { status: 404 })).toEqual({ problem: expect.stringContaining('404') })
  const edit = withNode('fetch', (node) => ({ ...node, config: { ...node.config, method: 'POST' } }))
  expect(await find(FILTERED, ALL, { edit })).toEqual({ problem: expect.stringContaining('POST') })
})

test('only a changed filter of the same job is looked into', () => {
  const count = (now) => listRefilteredLists({ was: contentOf(listThrough([ALL])), now: contentOf(now) }).length
  expect(count(listThrough([ALL, selectRows('$[?@.ok]', { take: 'all' })]))).toBe(1)
  expect(count(listThrough([ALL], { period: 'week' }))).toBe(0)
  expect(count(listThrough([FILTERED], { job: 'other' }))).toBe(0)
})
