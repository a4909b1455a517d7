import { hexToNumber } from 'viem'
import { expect, test } from 'vitest'
import { createMemoryChain, succeeded } from '../../contracts/memory-chain.fixture'
import { encodeFeedProbe } from './feed-probe'
import { FEED_DELIVERY_GAS } from './gas'

test('the probe returns the gas of a feed’s first write, or 0 if its gas limit is too low', async () => {
  const chain = await createMemoryChain()
  const probe = async (gasLimit: number) => hexToNumber(succeeded(await chain.send({ data: encodeFeedProbe(gasLimit) })).returned)
  const gas = await probe(FEED_DELIVERY_GAS)
  // The write fills two empty storage slots, at 22,100 gas each.
  expect(gas).toBeGreaterThan(44_200)
  expect(gas).toBeLessThan(50_000)
  expect(await probe(44_200)).toBe(0)
})
