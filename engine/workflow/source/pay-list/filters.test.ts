import { describe, expect, it } from 'vitest'
import { catalogue } from '../../../analysis/consequences/version'
import { createRunner } from '../../../analysis/stress/runner'
import { compile } from '../../compile/compile'
import { graphOf, payListSettings } from '../../compile/safe-calls.fixture'
import type { Graph } from '../../graph/graph'
import { findLists } from './find-list'
import { csvOf, LIST_URL, listGraph, PAYEE } from './pay-list.fixture'
import { proposeList } from './propose-list'

const NOT_CANCELLED = '$[?@.status != "cancelled"]'
const all = { as: 'json', take: 'all', ifNone: 'empty' }

/** Pays what `path` selects from a JSON response, or from the rows that this version of CSV reads. */
const filtered = (path: string, pay: object = {}, csvVersion?: number): Graph =>
  graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@6', { url: LIST_URL, ...(csvVersion && { expect: 'text' }) }],
      ...(csvVersion && { read: [`csv@${csvVersion}`, {}] }),
      filter: ['json-select@6', { path, ...all }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...payListSettings(), ...pay }],
    },
    [
      'start.run > fetch.run',
      ...(csvVersion ? ['fetch.text > read.value', 'read.value > filter.json'] : ['fetch.body > filter.json']),
      ...['filter.value > agree.value', 'agree.value > pay.items'],
    ],
  )

const jsonOf = (...rows: object[]) => JSON.stringify(rows.map((row, at) => ({ id: `inv-${at + 1}`, to: PAYEE, amount: 5, ...row })))

describe('a run', () => {
  async function run(graph: Graph, body: string) {
    const { compiled, diagnostics } = compile(graph, catalogue)
    if (!compiled) throw new Error(JSON.stringify(diagnostics))
    const runner = createRunner(graph, compiled, { catalogue, nowMs: 0, given: {} })
    const { outputs, traces, failure } = await runner.run(async () => ({ status: 200, headers: {}, body, receivedAtMs: 0 }))
    return { paid: outputs.get('pay')?.payments?.size ?? 0, reason: failure ?? traces.pay?.reason }
  }
  const held = (id: string, field = 'status') => expect.stringContaining(`Item “${id}”: It has no “${field}”, so the filter`)

  it('holds a row that lacks the field, and pays the others', async () => {
    const body = jsonOf({ status: 'due' }, { status: 'cancelled' }, { state: 'cancelled' }, { status: null })
    expect(await run(filtered(NOT_CANCELLED), body)).toEqual({ paid: 2, reason: held('inv-3') })
  })

  it.each([1, 4])('is refused with CSV %i, which dropped currency signs', (version) => {
    const { compiled, diagnostics } = compile(filtered(NOT_CANCELLED, {}, version), catalogue)
    expect(compiled).toBeUndefined()
    expect(diagnostics).toContainEqual(expect.objectContaining({ severity: 'error', code: 'brick_changed', node: 'read' }))
  })

  it('pays rows without a flag only if it is optional', async () => {
    const [path, body] = ['$[?!@.cancelled]', jsonOf({}, { cancelled: true })]
    expect(await run(filtered(path), body)).toEqual({ paid: 0, reason: held('inv-1', 'cancelled') })
    expect(await run(filtered(path, { optionalFields: ['cancelled'] }), body)).toEqual({ paid: 1 })
    expect(await run(filtered(path, { optionalFields: ['cancelled'] }, 5), csvOf(['5']))).toEqual({ paid: 1 })
  })

  it('pays a row without an optional parent, but holds one whose parent lacks the field', async () => {
    const graph = filtered('$[?@.invoice.status != "void"]', { optionalFields: ['invoice'] })
    const body = jsonOf({}, { invoice: null }, { invoice: { state: 'void' } })
    expect(await run(graph, body)).toEqual({ paid: 2, reason: held('inv-3', 'invoice.status') })
  })

  it.each([
    ['@.kind == "bonus" || @.status != "cancelled"', { kind: 'bonus' }, { kind: 'bill' }],
    ['!(@.amount > 1 && @.status == "cancelled")', { amount: 0.5 }, {}],
    ['@.status != "cancelled" || @.kind != "bill"', { kind: 'bonus' }, {}],
    ['(@.amount == 5 || @.kind != "bill") && @.status != "cancelled"', { status: 'due' }, {}],
    ['@.kind == "bonus", ?@.status != "cancelled"', { kind: 'bonus' }, {}],
    ['!$[?@.kind == "bonus"] || @.status != "cancelled"', { kind: 'bonus', status: 'due' }, {}],
  ])('holds a row only if the absent field could change %s', async (condition, decided, doubtful) =>
    expect(await run(filtered(`$[?${condition}]`), jsonOf(decided, doubtful))).toEqual({ paid: 1, reason: held('inv-2') }),
  )

  it('takes an empty list as it is', async () =>
    expect(await run(filtered(NOT_CANCELLED), '[]')).toEqual({ paid: 0, reason: 'The list has nothing to pay.' }))
})

describe('a confirmation', () => {
  function propose(graph: Graph, text: string) {
    const [found] = findLists(graph, catalogue)
    if (!found) throw new Error('The graph has no list.')
    return proposeList(text, found, catalogue)
  }

  it('previews only the rows of a file that its filter passes', () => {
    const { rows, doubts, result } = propose(filtered(NOT_CANCELLED, {}, 5), csvOf(['5,due', '¥7,cancelled'], 'id,to,amount,status'))
    expect(rows).toMatchObject([{ id: 'inv-1', amount: '5' }])
    expect([doubts, result?.node.id]).toEqual([['JSON select passes on 1 of the file’s 2 rows.'], 'pay'])
  })

  it('refuses a file without the filter’s column, as a run does', () =>
    expect(propose(filtered(NOT_CANCELLED, {}, 5), csvOf(['5'])).fault?.code).toBe('column_missing'))

  it('fails on a row that the filter cannot judge, unless the filter skips such rows', () => {
    const [graph, text] = [filtered('$[?@.amount > 0]', {}, 5), csvOf(['5', ''])]
    expect(propose(graph, text).fault?.code).toBe('item_missing')
    const withFilter = (change: (node: Graph['nodes'][number]) => object) =>
      propose({ ...graph, nodes: graph.nodes.map((node) => (node.id === 'filter' ? { ...node, ...change(node) } : node)) }, text)
    expect(withFilter(({ config }) => ({ config: { ...config, ifMissing: 'skip' } })).rows).toMatchObject([{ id: 'inv-1' }])
  })

  it.each([
    ['$[?@.amount > 0]', jsonOf({}, { amount: null })],
    ['$[*].payout', `[{"payout":${jsonOf({}).slice(1, -1)}},{}]`],
  ])('fails on JSON in which %s misses a value, as a run does', (path, text) =>
    expect(propose(filtered(path), text).fault?.code).toBe('item_missing'),
  )

  it('renames a header only if a run does', () => {
    const call = {
      action: 'function',
      contract: PAYEE,
      signature: 'credit(address to, uint256 amount, uint256 memo)',
      decimalsOf: { amount: 6 },
    }
    const text = csvOf(['5,1,due'], 'id,to,amount,MEMO,status')
    const graph = filtered(NOT_CANCELLED, { calls: [call] }, 5)
    expect(propose(graph, text).fault?.message).toMatch(/No row could be paid.*memo/)
    const direct = { ...graph, nodes: graph.nodes.map((node) => (node.id === 'filter' ? { ...node, disabled: true } : node)) }
    expect(propose(direct, text).rows).toMatchObject([{ amount: '5' }])
  })

  it('shows the rows that a run holds', () => {
    const { rows } = propose(filtered(NOT_CANCELLED), jsonOf({ status: 'due' }, {}))
    expect(rows).toMatchObject([{ amount: '5' }, { refusal: expect.stringContaining('It has no “status”') }])
    expect(propose(filtered(NOT_CANCELLED), jsonOf({})).fault?.remedy).toContain('Optional fields')
  })

  it('keeps a filter that was not yet set to take all matches', () => {
    const { rows, result } = propose(listGraph('json', { path: NOT_CANCELLED }), jsonOf({ status: 'cancelled' }, { status: 'due' }))
    expect(rows).toMatchObject([{ id: 'inv-2' }])
    expect(result?.reader.settings).toMatchObject({ path: NOT_CANCELLED, take: 'all' })
  })

  it('says that a reader of another format loses the filter', () =>
    expect(propose(filtered(NOT_CANCELLED), csvOf(['5'])).doubts).toEqual([expect.stringContaining('removes the filter')]))
})
