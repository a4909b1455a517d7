import { expect, test } from 'vitest'
import { emptyGraph } from '../../graph/graph'
import type { ConfirmedSource } from '../draw-sources'
import { storeSource } from '../entries/proposed-range'
import { givesMarketPrice } from './market-price'

const source: ConfirmedSource = {
  request: { url: 'https://api.example/ticker' },
  format: 'json',
  confirmed: { value: { path: '$.price', as: 'decimal' } },
  guards: { range: { min: '1', max: '900' } },
}

test.each([
  [{}, true],
  [{ isPrice: false }, false],
  [{ pair: 'TKN/USD' }, undefined],
])('a price that joins Sources with %j leaves “Market price” at %s', (config, isPrice) => {
  const node = { id: 'sources', brick: 'sources', version: 3, config, position: { x: 0, y: 0 } }
  expect(storeSource({ ...emptyGraph(), nodes: [node] }, node, source).nodes[0]?.config.isPrice).toBe(isPrice)
})

test('a rate moves with a market only if it is converted', () => {
  const rate = { kind: 'feed', name: 'Rate', chain: 'eip155:1', contract: `0x${'1'.repeat(40)}`, pair: 'TKN/ETH', isRate: true }
  const gives = (pair: string) => givesMarketPrice({ brick: 'sources', config: { pair, sources: [rate] } })
  expect([gives('TKN/ETH'), gives('TKN/USD')]).toEqual([false, true])
})
