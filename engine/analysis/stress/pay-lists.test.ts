import { expect, it } from 'vitest'
import { compile } from '../../workflow/compile/compile'
import { payListGraph, payListSettings } from '../../workflow/compile/safe-calls.fixture'
import { listGraph } from '../../workflow/source/pay-list/pay-list.fixture'
import { isEqual, isPartOf } from './compare'
import { createRunner } from './runner'
import { catalogue, NOW_MS, stress } from './stress.fixture'

const graph = payListGraph('https://books.example/payouts', { ...payListSettings(), maxItems: 1 })
const rowsOf = (...amounts: unknown[]) => amounts.map((amount, at) => ({ id: `inv-${'abcd'[at]}`, to: `0x${'a1'.repeat(20)}`, amount }))

it('compares the payments of all of a list’s reports, without the rows that are held', async () => {
  const { compiled } = compile(graph, catalogue)
  if (!compiled) throw new Error('The graph does not compile.')
  const runner = createRunner(graph, compiled, { catalogue, nowMs: NOW_MS, given: {} })
  const run = (rows: object[]) => runner.run(async () => ({ status: 200, headers: {}, body: JSON.stringify(rows), receivedAtMs: NOW_MS }))
  const clean = await run(rowsOf(5, 7))
  const others = [await run(rowsOf('N/A', 7)), await run(rowsOf(5, 7000)), await run(rowsOf(5, 7).toReversed())]
  expect(others.map((other) => (isEqual(other, clean) ? 'same' : isPartOf(other, clean) ? 'part' : 'wrong'))).toEqual([
    'part',
    'wrong',
    'same',
  ])
})

it('counts a held row as refused, and a wrong amount as reaching the chain', async () => {
  const { reached } = await stress(graph, { 'books.example/payouts': rowsOf(5, 7) })
  expect(new Set(reached.map(({ corruption }) => corruption))).toEqual(new Set(['× 1000', '÷ 1000', 'zero', 'item dropped']))
})

it('reports payments that are lost without being held, even beside a row that is always held', async () => {
  const body = { total: 4, has_more: false, payouts: rowsOf('N/A', 5, 7, 9) }
  // By default, the fetch itself refuses a response that says it has more.
  const list = listGraph('json')
  const nodes = list.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { ...node.config, partialList: 'accept' } } : node))
  const { reached } = await stress({ ...list, nodes }, { 'books.example/payouts': body })
  expect(reached.map(({ corruption }) => corruption)).toEqual(
    expect.arrayContaining(['truncated', 'count below total', 'item dropped', 'zero']),
  )
})
