import { expect, test } from 'vitest'
import { catalogue } from '../../../analysis/consequences/version'
import { graphOf, payListSettings } from '../../compile/safe-calls.fixture'
import { findLists } from './find-list'

const NODES = {
  fetch: ['http-fetch@6'],
  csv: ['csv@5'],
  column: ['csv@5', { column: 'amount' }],
  outer: ['json-select@6', { path: '$.data', as: 'json' }],
  inner: ['json-select@6', { path: '$.rows', as: 'json' }],
  confirmed: ['json-select@6', { confirmed: { value: { path: '$.total', as: 'decimal' } } }],
  xml: ['xml@1'],
  age: ['max-age@1'],
  agree: ['identical@1'],
}

/** Wires these bricks in a row, and the last one to a brick that pays a list. */
function lineOf(line: string, settings = {}) {
  const ids = [...line.split(' '), 'pay']
  const inputOf = (id: string) => (id === 'pay' ? 'items' : NODES[id][0].startsWith('json') ? 'json' : 'value')
  const wires = ids.slice(1).map((id, at) => `${ids[at]}.value > ${id}.${inputOf(id)}`)
  return graphOf({ ...NODES, pay: ['safe-calls@3', { ...payListSettings(), ...settings }] }, wires)
}

test.each([
  ['fetch agree', 'fetch', [], undefined],
  ['fetch outer inner agree', 'inner', ['inner', 'outer'], 'inner'],
  ['fetch outer csv inner agree', 'inner', ['inner', 'csv'], 'csv'],
  ['fetch inner age agree', 'inner', ['inner'], 'inner'],
  ['fetch column agree', 'column', [], undefined],
  ['fetch confirmed agree', 'confirmed', [], undefined],
  ['fetch xml agree', 'xml', [], undefined],
  ['inner outer inner agree', 'inner', ['inner', 'outer'], 'inner'],
])('the list after “%s” comes from %s, through the readers %j', (line, origin, readers, reader) => {
  const [list] = findLists(lineOf(line), catalogue)
  expect([list.origin.node, list.readers.map(({ node }) => node.id), list.reader?.node.id]).toEqual([origin, readers, reader])
})

test('a list belongs to its payer and its readers', () => {
  const graph = lineOf('fetch outer inner agree')
  expect(['pay', 'inner', 'outer', 'fetch', 'csv'].map((id) => findLists(graph, catalogue, id).length)).toEqual([1, 1, 1, 0, 0])
})

test('an invalid confirmation counts as none, but another invalid setting hides the list', () => {
  const found = [{ confirmedList: 5 }, { calls: 5 }, { forEach: false }].map((each) => findLists(lineOf('fetch agree', each), catalogue))
  expect(found.map(({ length }) => length)).toEqual([1, 0, 0])
})
