import { expect, test } from 'vitest'
import { measureAnswerGas } from './answer-gas.fixture'

test('an answer to Chainlink’s example consumers costs at most 120,000 gas for Functions and 330,000 for VRF', async () => {
  const { functions, vrf } = await measureAnswerGas()
  expect(functions.answer).toBeLessThanOrEqual(120_000)
  expect(vrf.answer).toBeLessThanOrEqual(330_000)
})
