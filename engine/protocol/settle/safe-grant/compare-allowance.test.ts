import { expect, test } from 'vitest'
import { compareGrant } from './grant-findings'
import { rulesHashOf } from './jobs'

const [safe, asset, forwarder] = ['5a', '70', 'f0'].map((byte) => `0x${byte.repeat(20)}`)
const [NEVER, HOUR_S, DAY_S] = [0, 3_600, 86_400]

test.each([
  ['is the same', 100n, DAY_S, DAY_S, []],
  ['is higher', 101n, DAY_S, DAY_S, ['safe_too_wide']],
  ['is lower', 99n, DAY_S, DAY_S, ['safe_setup_needed']],
  ['refills sooner', 100n, HOUR_S, DAY_S, ['safe_too_wide']],
  ['refills later', 100n, DAY_S, HOUR_S, ['safe_setup_needed']],
  ['refills, although it should not', 100n, DAY_S, NEVER, ['safe_too_wide']],
  ['never refills', 100n, NEVER, DAY_S, ['safe_setup_needed']],
  ['refills sooner, but is zero', 0n, HOUR_S, DAY_S, ['safe_setup_needed']],
])('judges an allowance that %s', (_, limit, periodS, neededPeriodS, codes) => {
  const account = { safe, jobName: 'pay', rules: [], allowances: [{ asset, decimals: 0, limit: 100n, periodS: neededPeriodS }] }
  const state = { isSafe: true, isEnabled: true, forwarder, rulesHash: rulesHashOf(account), allowances: [{ asset, limit, periodS }] }
  expect(compareGrant(account, forwarder, state).map(({ code }) => code)).toEqual(codes)
})
