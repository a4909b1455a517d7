import { expect, test } from 'vitest'
import type { ChainFinality } from '../../../bricks/kit/chains/chain-finality'
import { newestBrick } from '../../workflow/compile/catalogue'
import { catalogue } from '../stress/stress.fixture'
import { finalityWarnings } from './finality-warnings'

const chain = 'eip155:1337'
const INSTANT = { tag: 'latest', confirmations: 0 } as const
const FINALIZED = { tag: 'finalized', confirmations: 0 } as const

function warn(brick: string, finality: ChainFinality, { settings = {}, onNode = finality } = {}) {
  const { version, config: schema } = newestBrick(catalogue, brick)
  const config = schema.parse({ chain, ...settings })
  return finalityWarnings([{ id: 'a', brick, version, config }], catalogue, {
    settingsOf: () => ({ name: 'Geth', finality, local: false }),
    nodes: [{ name: 'Ann', finality: { [chain]: onNode } }],
  })
}

test.each([
  ['chain-event', '“Confirmations” to 0'],
  ['chain-threshold', '“Confirmations” to 0'],
  ['new-block', '“Confirmations” to 0'],
  ['request', '“Confirmations” to 0'],
  ['random-request', '“Confirmations” to 0'],
  ['evm-read', 'to latest'],
  ['feed-read', 'to latest'],
])('%s warns where a node has detected another finality than the chain’s', (brick, setting) => {
  const remedy = expect.stringContaining(setting)
  expect(warn(brick, INSTANT)).toEqual([])
  expect(warn(brick, INSTANT, { onNode: FINALIZED })).toMatchObject([{ code: 'finality_differs', remedy }])
  expect(warn(brick, INSTANT, { onNode: FINALIZED, settings: { finality: 'safe' } })).toEqual([])
})
