import fc from 'fast-check'
import type { Hex } from 'viem'
import { expect } from 'vitest'
import { createGroupLab, type GroupLabOptions, OTHER } from './group-lab.fixture'
import { type Mined, succeeded } from './memory-chain.fixture'

/** Just above the intrinsic gas of these transactions, below which a node rejects them. */
const MIN_TRANSACTION_GAS = 80_000
const AMPLE_GAS = 2_000_000
const ACCEPTING_FEEDS = 2
/** Creates a contract whose code is the opcode INVALID, so that every call to it uses up its gas. */
const GAS_BURNER = '0x60fe60005360016000f3'

/** Returns how many feeds a transaction wrote. */
export const roundsIn = (mined: Mined): number =>
  mined.ok ? mined.events.filter(({ eventName }) => eventName === 'AnswerUpdated').length : 0

const hasDelivered = (mined: Mined): boolean =>
  mined.ok && (Number(mined.returned) === 1 || mined.events.some(({ eventName }) => eventName === 'Redelivered'))

/**
 * Checks that a report writes all accepting feeds or none, whatever its signed gas, the gas of `settle` or the gas of `redeliver`. It tries
 * random amounts, and bisects down to the lowest that delivers, where a feed that ran out of gas would pass for one that rejected its value.
 * @throws with a message that contains “Model violated” otherwise.
 */
export async function checkGroupGas(options: GroupLabOptions): Promise<void> {
  const lab = await createGroupLab(options)
  // An accepting feed comes last, because that is where the group needs the least gas to finish after a feed has run out.
  const feeds = [await lab.deployFeed(), await lab.deployFeed(lab.forwarderOf(OTHER)), await lab.deployFeed()]
  const entries = feeds.map((feed) => ({ feed, answer: 1n }))
  const ample = lab.sign(entries, { deliveryGas: AMPLE_GAS / 2 })
  const starved = lab.sign(entries, { deliveryGas: 0 })
  expect(hasDelivered(succeeded(await lab.toAnchor(starved.settle)))).toBe(false)

  const withBurner = [...entries, { feed: await lab.deploy(GAS_BURNER), answer: 1n }]
  const burnt = succeeded(await lab.toAnchor(lab.sign(withBurner, { deliveryGas: AMPLE_GAS }).settle))
  expect(roundsIn(burnt), 'Model violated by a feed that always runs out of gas').toBe(0)

  const delivers = (data: Hex, gas: number) =>
    lab.isolate(async () => {
      const mined = await lab.toAnchor(data, BigInt(Math.max(gas, MIN_TRANSACTION_GAS)))
      expect(roundsIn(mined), `Model violated with ${gas} gas`).toBe(hasDelivered(mined) ? ACCEPTING_FEEDS : 0)
      return hasDelivered(mined)
    })
  const attempts = [
    (gas: number) => delivers(lab.sign(entries, { deliveryGas: gas }).settle, 2 * AMPLE_GAS),
    // Gas above a transaction’s cap pays for storage under Amsterdam’s rules (EIP-8037), which changes where a write runs out.
    (gas: number) => delivers(lab.sign(entries, { deliveryGas: gas }).settle, 2 ** 24 + 300_000),
    (gas: number) => delivers(ample.settle, gas),
    (gas: number) => delivers(starved.redeliver, gas),
  ]
  for (const attempt of attempts) {
    let [low, high] = [0, AMPLE_GAS]
    expect([await attempt(low), await attempt(high)]).toEqual([false, true])
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2)
      if (await attempt(middle)) high = middle
      else low = middle
    }
    const property = fc.asyncProperty(fc.noBias(fc.nat(Math.floor(high * 1.2))), async (gas) => void (await attempt(gas)))
    await fc.assert(property, { numRuns: 15, includeErrorInReport: true })
  }
}
