import { expect, test } from 'vitest'
import type { ChainFinality } from '../../../bricks/kit/chains/chain-finality'
import { catalogue } from '../stress/stress.fixture'
import { finalityWarnings } from './finality-warnings'

const chain = 'eip155:1337'
const INSTANT = { tag: 'latest', confirmations: 0 } as const
const FINALIZED = { tag: 'finalized', confirmations: 0 } as const

function warn(brick: string, version: number, finality: ChainFinality, { settings = {}, onNode = finality } = {}) {
  const config = catalogue.get(`${brick}@${version}`)?.config.parse({ chain, ...settings })
  return finalityWarnings([{ id: 'a', brick, version, config }], catalogue, {
    settingsOf: () => ({ name: 'Geth', finality, local: false }),
    nodes: [{ name: 'Ann', finality: { [chain]: onNode } }],
  })
}

test.each([
  ['chain-event', 2, '“Confirmations” to 0'],
  ['chain-threshold', 2, '“Confirmations” to 0'],
  ['new-block', 1, '“Confirmations” to 0'],
  ['request', 1, '“Confirmations” to 0'],
  ['random-request', 1, '“Confirmations” to 0'],
  ['evm-read', 3, 'to latest'],
  ['feed-read', 3, 'to latest'],
])('%s@%s warns where it ignores the chain’s finality, and its next version where a node disagrees', (brick, version, setting) => {
  const remedy = expect.stringContaining(setting)
  expect(warn(brick, version, INSTANT)).toMatchObject([{ code: 'finality_ignored', remedy }])
  expect(warn(brick, version, FINALIZED)).toEqual([])
  expect(warn(brick, version, INSTANT, { settings: { finality: 'safe' } })).toEqual([])
  expect(warn(brick, version + 1, INSTANT)).toEqual([])
  expect(warn(brick, version + 1, INSTANT, { onNode: FINALIZED })).toMatchObject([{ code: 'finality_differs', remedy }])
})
