import { expect, test } from 'vitest'
import { tracePairs } from './trace-pairs'

const at = (node: string) => ({ node, port: 'value' })
const [TKN_ETH, ETH_USD] = ['price(TKN/ETH)', 'price(ETH/USD)']

/** Traces the brick `out`. Any other node’s name is the type of its output. */
function trace(out, type = 'decimal', others = {}) {
  const bricks = { out, ...others }
  const { base, quote, calculation } = tracePairs(
    (node) => bricks[node],
    ({ node }) => (node === 'out' ? type : bricks[node] ? undefined : node),
  )(at('out'))
  return calculation ?? `${base}/${quote}`
}
const passing = (node: string) => ({ brick: { kind: 'agree', needs: [] }, config: {}, from: { value: at(node) } })
const product = (factors, isScaled = false) => ({
  brick: {
    kind: 'transform',
    needs: [],
    data: { products: () => [{ factors: factors.map(([, power], port) => [port, power]), isScaled }] },
  },
  config: {},
  from: Object.fromEntries(factors.map(([node], port) => [port, at(node)])),
})
const times = (...nodes: string[]) => product(nodes.map((node) => [node, 1]))
const over = (a: string, b: string) =>
  product([
    [a, 1],
    [b, -1],
  ])

test.each([
  ['a staked coin as the unit', undefined, 'decimal(stETH)', expect.stringMatching(/^\/stETH$/i)],
  ['a unit of measure', undefined, 'decimal(kWh)', '/'],
  ['a passed price', passing(ETH_USD), 'decimal', 'ETH/USD'],
  ['a price that keeps its unit', passing(ETH_USD), 'decimal(USD)', 'ETH/USD'],
  ['a price that is given another unit', passing(ETH_USD), 'decimal(EUR)', '/EUR'],
  ['a price that is given another pair', passing(ETH_USD), 'price(BTC/USD)', 'BTC/USD'],
  ['a cycle of wires', passing('out'), 'decimal', '/'],
  ['a product with a plain number', times(ETH_USD, 'decimal'), 'decimal', '/'],
  ['a product of unrelated prices', times(TKN_ETH, 'price(BTC/USD)'), 'decimal', 'TKN/ETH × BTC/USD'],
  ['a product whose unknown asset may be the other’s currency', times(TKN_ETH, 'decimal(USD)'), 'decimal', '/'],
  ['a squared currency beside one unknown asset', times(ETH_USD, 'decimal(USD)'), 'decimal', 'ETH/USD × USD'],
  ['a squared currency beside two', times(TKN_ETH, 'decimal(USD)', 'decimal(USD)'), 'decimal', '/'],
  ['a quotient of two amounts', over('decimal(USD)', 'decimal(EUR)'), 'decimal', '/'],
  ['a price divided by itself', over(ETH_USD, ETH_USD), 'decimal', '/'],
  ['a scaled price', product([[ETH_USD, 1]], true), 'decimal', '/USD'],
  ['a scaled price with a unit of its own', product([[ETH_USD, 1]], true), 'decimal(AED)', '/AED'],
])('finds the pair of %s', (_, out, type, expected) => {
  expect(trace(out, type)).toEqual(expected)
})

test('a wrong calculation is remembered by later steps, unless they bring in another factor', () => {
  const others = { wrong: over(ETH_USD, TKN_ETH) }
  const later = [passing('wrong'), times('wrong'), times('wrong', ETH_USD)]
  expect(later.map((out) => trace(out, 'decimal', others))).toEqual(['ETH/USD ÷ TKN/ETH', 'ETH/USD ÷ TKN/ETH', '/'])
})
