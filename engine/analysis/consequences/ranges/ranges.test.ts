import { expect, test } from 'vitest'
import { type Drawn, feedOf, oracle, sources } from '../../../workflow/compile/feed-names/feeds.fixture'
import { migrateGraph } from '../../../workflow/compile/migrate-graph'
import type { Graph } from '../../../workflow/graph/graph'
import { listChangedOutputs } from '../changed-outputs'
import { listUnguardedSources } from '../unguarded-sources'
import { catalogue, contentOf } from '../version'
import { listOverrulingRanges, loosenRange } from './overruling-ranges'
import { floorWarnings } from './range-warnings'

const range = (min = '16') => ({ range: { min, max: '400' } })
const proposed = (min = '16') => ({ proposedRange: { min, max: '400' } })
const listed = (guards: object[], version?: number) => feedOf('TKN / USD', { a: sources('USD', guards, version) }, 'a.value')
const bounded = (config: object, more: Record<string, Drawn> = {}, value = 'b.value') =>
  feedOf('TKN / USD', { a: oracle('TKN/USD'), b: ['bound', config, { value: 'a.price' }], ...more }, value)
const fallsOf = (graph: Graph, amounts = new Map([['feed', '80']]), calls = {}) =>
  floorWarnings(contentOf(graph), { amounts, calls }).map(({ message }) => message.replace('\u00a0', ' '))
const loosenedBy = (was: Graph, now: Graph) =>
  listChangedOutputs({ was: contentOf(was), now: contentOf(now) }, [], new Map()).flatMap(({ code, cause }) =>
    code === 'range_loosened' ? cause : [],
  )

test.each([
  ['Sources 1', listed([range(), range(), range()], 1), 'more than 80 %, from 80 to below 16, would stop the feed “TKN / USD”'],
  ['the last source that is needed', listed([range('40'), {}, range('20')]), 'more than 75 %'],
  ['a proposed range that no other provider can outrank', listed([proposed()]), 'more than 80 %'],
  ['the higher of two Bounds', bounded({ min: '60' }, { c: ['bound', { min: '8' }, { value: 'b.value' }] }, 'c.value'), 'more than 25 %'],
  ['a clamp', bounded({ min: '8', outside: 'clamp' }), 'make the feed “TKN / USD” show 8'],
  ['a limit above the value', bounded({ min: '90' }), 'is already below 90'],
  [
    'a Bound before a formula',
    bounded({ min: '8' }, { c: ['formula', { expression: 'value / 3' }, { value: 'b.value' }] }, 'c.result'),
    'A fall of an input below 8',
  ],
])('deploying says which fall stops at %s', (_, graph, text) => expect(fallsOf(graph)).toEqual([expect.stringContaining(text)]))

test.each([
  ['proposed ranges', listed([proposed(), proposed(), proposed()])],
  ['a minority’s range', listed([range(), {}, {}])],
  ['a limit of zero', bounded({ min: '0' })],
  ['a Bound that has a fallback', bounded({ min: '8' }, { c: ['fallback', {}, { value1: 'b.value', value2: 'a.price' }] }, 'c.value')],
])('no fall stops at %s', (_, graph) => expect(fallsOf(graph)).toEqual([]))

test('the percentage is from the dry run if there is one, and is left out if no value is known', () => {
  const feed = `0x8fe471cc${(32e8).toString(16).padStart(64, '0')}${'0'.repeat(64)}`
  expect(fallsOf(bounded({ min: '16' }), undefined, { feed })[0]).toContain('more than 50 %, from 32')
  expect(fallsOf(bounded({ min: '16' }), new Map())[0]).toMatch(/^A fall below 16 would stop/)
})

test('upgrading Sources 1 keeps its ranges, which are still reported and can be loosened', () => {
  const old = listed([range(), range(), range()], 1)
  const kept = migrateGraph(old, catalogue)
  const loose = { ...kept, nodes: kept.nodes.map((node) => (node.id === 'a' ? loosenRange(node) : node)) }
  expect(loosenedBy(old, kept)).toEqual([])
  expect(listOverrulingRanges(contentOf(kept))).toMatchObject([{ node: 'a' }])
  expect(loosenedBy(old, loose)).toEqual([expect.stringContaining('outrank')])
  expect(loose).toMatchObject(listed([proposed(), proposed(), proposed()], 3))
  expect(listUnguardedSources(contentOf(loose))).toEqual([])
})

test.each([bounded({ min: '1000', max: '10000000' }), listed([range(), range()])])(
  'a loosened range stops no fall, and signing says so',
  (old) => {
    const [{ node: id }] = listOverrulingRanges(contentOf(old))
    const loose = { ...old, nodes: old.nodes.map((node) => (node.id === id ? loosenRange(node) : node)) }
    expect(fallsOf(loose)).toEqual([])
    expect(loosenedBy(old, loose)).toHaveLength(1)
  },
)

test('a range that only stops a rise is offered for loosening too', () =>
  expect(listOverrulingRanges(contentOf(listed([range('0'), range('0')])))).toMatchObject([
    { message: expect.stringContaining('0 to 400') },
  ]))

test('the range of a single source is not offered for loosening', () =>
  expect(listOverrulingRanges(contentOf(listed([range()])))).toEqual([]))

test.each([
  [proposed(), proposed('8'), 1],
  [proposed(), { positive: true }, 1],
  [{ positive: true }, {}, 1],
  [proposed(), range(), 0],
  [{ positive: true }, proposed(), 0],
])('changing %j to %j loosens %i ranges', (was, now, count) => expect(loosenedBy(listed([was, {}]), listed([now, {}]))).toHaveLength(count))
