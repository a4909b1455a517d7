import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { poolEntry } from '../../../../bricks/sources/entries.fixture'
import { catalogueOf } from '../../compile/catalogue'
import { graphOf } from '../../compile/safe-calls.fixture'
import { storePriceSources, wireQuotePrices } from './quote-prices'

const catalogue = catalogueOf(bricks)
const listOf = (quote: string, pair = 'TKN/USD') => ['sources@2', { pair, sources: [poolEntry(1, { quote })] }]
const oraclesOf = ({ nodes }) => nodes.flatMap(({ brick, config }) => (brick === 'price-oracle' ? config : []))

it.each([
  ['ETH', 'TKN/USD', {}, { pair: 'ETH/USD' }],
  ['USDC', 'TKN/USD', {}, { pair: 'USDC/USD', minSources: 2 }],
  ['USD', 'TKN/ETH', {}, { pair: 'USD/ETH', inverse: true }],
  ['USDC', 'TKN/ETH', {}, { pair: 'USDC/ETH', minSources: 2, via: 'USD' }],
  ['ABC', 'TKN/USD', { ABC: ['kraken', 'binance'] }, { pair: 'ABC/USD', minSources: 2, convertTether: true }],
])('prices the %s of a pool for %s', (quote, pair, markets, expected) => {
  const graph = wireQuotePrices(graphOf({ list: listOf(quote, pair) }, []), 'list', catalogue, markets)
  expect(oraclesOf(graph)).toEqual([{ ...expected, sources: expect.any(Array) }])
})

it('reads the demo market only for a pool of the local chain', () => {
  const list = ['sources@2', { pair: 'TKN/USD', sources: [poolEntry(1, { quote: 'ETH', chain: 'eip155:31337' })] }]
  expect(oraclesOf(wireQuotePrices(graphOf({ list }, []), 'list', catalogue))).toMatchObject([{ demo: true }])
})

it('keeps the user’s own brick, and a Price oracle that something else reads', () => {
  const own = graphOf({ list: listOf('ETH'), own: ['feed-read@1'] }, ['own.value > list.quoteETH'])
  expect(wireQuotePrices(own, 'list', catalogue)).toEqual(own)
  const nodes = { list: listOf('ETH'), old: ['price-oracle@5', { pair: 'ETH/EUR' }], agree: ['median@1'] }
  const shared = wireQuotePrices(graphOf(nodes, ['old.price > list.quoteETH', 'old.price > agree.value']), 'list', catalogue)
  expect(oraclesOf(shared).map(({ pair }) => pair)).toEqual(['ETH/USD', 'ETH/EUR'])
})

it.each([
  [undefined, ['c1', 'c1 (2)']],
  [0, ['c1']],
])('stores an entry at the index %s under a free name', (index, names) => {
  const graph = storePriceSources(
    graphOf({ list: listOf('USD') }, []),
    'list',
    { pair: 'TKN/USD', entries: [poolEntry(1)] },
    catalogue,
    index,
  )
  expect(graph.nodes[0].config.sources.map(({ name }) => name)).toEqual(names)
})
