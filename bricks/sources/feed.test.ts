import { expect, it } from 'vitest'
import { Fault } from '../kit'
import { addressOf, fakeChain } from '../kit/onchain/fake-chain.fixture'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'
import { feedEntry } from './entries.fixture'
import { MINUTE, START_MS } from './markets.fixture'

const [FEED, SEQUENCER] = [1, 2]
const [UP, DOWN] = [0n, 1n]

/** A feed whose only round began some minutes ago. */
function feedWith(answer: bigint, minutesAgo: number) {
  const timeS = BigInt((START_MS - minutesAgo * MINUTE) / 1000)
  return {
    'latestRoundData()': () => [1n, answer, timeS, timeS, 1n],
    'decimals()': () => 8n,
    'description()': () => ({ text: 'TKN / USD' }),
  }
}

it.each([
  ['is down', DOWN, 120, 'sequencer_down'],
  ['has been up for less than the grace period of an hour', UP, 59, 'sequencer_down'],
  ['has been up for longer', UP, 61, '2'],
])('a feed is read only while its rollup’s sequencer is reliable: it %s', async (_, status, minutes, expected) => {
  const contracts = { [addressOf(FEED)]: feedWith(200_000_000n, 1), [addressOf(SEQUENCER)]: feedWith(status, minutes) }
  const config = { pair: 'TKN/USD', sources: [feedEntry(FEED, { sequencer: addressOf(SEQUENCER) })] }
  const result = await runBrick(brick, { config, chain: fakeChain(contracts, () => START_MS), nowMs: START_MS }).catch(Fault.from)
  expect(result instanceof Fault ? result.code : String(Number(result.outputs.value.amount))).toBe(expected)
})
