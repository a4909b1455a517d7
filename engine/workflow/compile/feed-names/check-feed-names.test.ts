import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { applyFix } from '@/app/_editor/edit/apply-fix'
import { catalogue, contentOf, feedNameWarnings } from '../../../analysis/consequences'
import { type Graph, graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { type Drawn, feedOf, oracle, sources } from './feeds.fixture'

const warningsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.filter(({ code }) => code === 'feed_name_differs')
const fixed = (graph: Graph) => applyFix(graph, warningsOf(graph)[0].fix, catalogue).graph
const read = (file: string) => graphSchema.parse(JSON.parse(readFileSync(file, 'utf8')))

function calculated(name: string, expression: string, unit = 'USD', a: Drawn = oracle('TKN/ETH')) {
  const wires = { a: a[0] === 'sources' ? 'a.value' : 'a.price', b: 'b.price' }
  return feedOf(
    name,
    { a, b: oracle('ETH/USD'), c: ['formula', { expression, unit, inputs: { a: 'decimal', b: 'decimal' } }, wires] },
    'c.result',
  )
}

test.each([
  ['a price of TKN in ETH', feedOf('TKN / USD', { a: oracle('TKN/ETH') }, 'a.price')],
  ['in EUR', feedOf('Gold in USD', { a: sources('eur') }, 'a.value')],
  [
    'a price of BTC in USD',
    feedOf('ETH / USD', { a: oracle('BTC/USD'), b: ['convert', { to: 'plain' }, { value: 'a.price' }] }, 'b.value'),
  ],
  ['ETH/USD ÷ TKN/ETH', calculated('TKN / USD', 'b / a')],
  ['ETH/USD ÷ TKN/ETH', calculated('', 'round(b / a * 0.99, 8)')],
  ['ETH/USD ÷ ETH', calculated('TKN / USD', 'b / a', 'USD', sources('ETH'))],
  ['a price of TKN in ETH', calculated('TKN / USD', 'min(a, 2)')],
  ['in ETH', calculated('TKN / USD', 'a * 0.98', '')],
  ['a price of USD in TKN', calculated('TKN / USD', '1 / (a * b)')],
])('the compiler and the bundle both show a value that is %s', (actual, graph) => {
  const message = expect.stringContaining(`its value is ${actual}`)
  expect(warningsOf(graph)).toMatchObject([{ severity: 'warning', node: 'feed', message }])
  expect(feedNameWarnings(contentOf(graph))).toMatchObject([{ message, needsConfirmation: true }])
})

test.each([
  ['a product', calculated('TKN / USD', 'a * b')],
  ['a capped product', calculated('TKN / USD', 'a > 2 ? 2 * b : a * b')],
  ['a cross rate', calculated('BTC / ETH', 'a / b', '', oracle('BTC/USD'))],
  ['an inverse', calculated('USD / ETH', '1 / b', '')],
  ['a fixed rate', calculated('ETH / AED', 'b * 3.6725', 'AED')],
  ['a fixed rate to a rare currency', calculated('ETH / SAR', 'b * 3.75', 'SAR')],
  ['a basket', calculated('TOP / USD', 'a + b', 'USD', oracle('BTC/USD'))],
  ['a source in ETH', calculated('TKN / USD', 'a * b', 'USD', sources('ETH'))],
  ['a unit of measure', feedOf('XAU / USD', { a: sources('ozt') }, 'a.value')],
])('%s is no contradiction', (_, graph) => expect([...warningsOf(graph), ...feedNameWarnings(contentOf(graph))]).toEqual([]))

test('Convert goes before the agreement, and gives the named pair', () => {
  expect(contentOf(fixed(calculated('TKN / USD', 'b / a'))).types['agree.value']).toBe('price(TKN/USD)')
  expect(contentOf(fixed(feedOf('USD / ETH', { a: oracle('ETH/USD') }, 'a.price'))).types['agree.value']).toBe('price(USD/ETH)')
  expect(warningsOf(fixed(feedOf('EUR / USD', { a: sources('EUR') }, 'a.value')))).toEqual([])
  const graph = fixed(feedOf('TKN / USD', { a: oracle('TKN/ETH'), b: oracle('ETH/USD') }, 'a.price'))
  const rate = { from: { node: 'b', port: 'price' }, to: { node: 'convert', port: 'rate' } }
  expect(contentOf({ ...graph, wires: [...graph.wires, rate] }).types['agree.value']).toBe('price(TKN/USD)')
})

test('only the row of a table that contradicts the name is reported', () => {
  const graph = read('public/templates/price-feeds-demo.json')
  graph.meta.definitions[0].nodes.find(({ id }) => id === 'feed').config.description = 'Price in USD'
  graph.nodes[1].config.$rows = [{ pair: 'BTC/USD' }, { pair: 'SOL/ETH' }]
  expect(warningsOf(graph)).toMatchObject([{ node: 'feeds', message: expect.stringContaining('a price of SOL in ETH') }])
})

test('no template has the warning', () => {
  const files = readdirSync('public/templates').filter((name) => name.endsWith('.json'))
  expect(files.flatMap((name) => warningsOf(read(`public/templates/${name}`)))).toEqual([])
})

test('Convert goes after a Bound, whose limits are in the present unit', () => {
  const graph = feedOf('USD / ETH', { a: oracle('ETH/USD'), b: ['bound', { min: '1', max: '9000' }, { value: 'a.price' }] }, 'b.value')
  expect(warningsOf(graph)[0].fix.on.to.node).toBe('agree')
})
