import { size } from 'viem'
import { expect, test } from 'vitest'
import { measureSchedule } from './schedule-probe'

const BASELINE = 100_000

test.each([
  ['is what its calls add to the baseline', BASELINE + 500_000, 'eip155:137', 500_000],
  ['is Ethereum’s if it is close to that', BASELINE + 115_000, 'eip155:137', 114_275],
  ['is the chain’s known one if the node refuses the calls', null, 'eip155:137', 330_260],
  ['is then Ethereum’s on an unknown chain', null, 'eip155:999999', 114_275],
])('the price of a beacon check %s', async (_, withBeacon, id, expected) => {
  const asked = []
  async function estimate({ data }) {
    const count = asked.push(data)
    return count === 13 ? withBeacon : BASELINE + (count - 1) * 1_000_000
  }
  expect((await measureSchedule(estimate, id)).beaconChecks).toBe(expected)
  expect(size(asked.at(-1))).toBeGreaterThan(size(asked[0]))
})
