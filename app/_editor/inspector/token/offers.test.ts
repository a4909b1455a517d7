import { expect, it } from 'vitest'
import threshold from '@/bricks/chain-threshold'
import write from '@/bricks/contract-write'
import type { Brick } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'
import { tokenOffers } from './offers'

function offersFor(brick: Brick, config: GraphNode['config'], inputs = {}) {
  const node = { id: 'n', brick: brick.id, version: brick.version, config, position: { x: 0, y: 0 } }
  return tokenOffers(node, brick, inputs, { decimals: 6, symbol: 'USDC' })
}

it('offers a threshold the token’s decimals and symbol until they are set', () => {
  expect(offersFor(threshold, { mode: 'call' })).toMatchObject([
    { path: 'decimals', value: 6 },
    { path: 'unit', value: 'USDC' },
  ])
  expect(offersFor(threshold, { mode: 'call', decimals: 6, unit: 'USDC' })).toEqual([])
})

it('offers a write the decimals for its amounts, but not for its ids', () => {
  const offers = offersFor(write, { signature: 'pay(uint256 id, uint256 amount)' }, { id: 'decimal', amount: 'decimal' })
  expect(offers).toMatchObject([{ path: 'decimalsOf', value: { amount: 6 } }])
})
