import { expect, test } from 'vitest'
import { type ChainSetup, chainSetupSchema, initialChainSetup, type SetupPayment } from './chain-setup'
import { fundedBudget, reservePayment, spentWei, withPayment } from './setup-budget'
import { withEstimates } from './setup-funding'

const funded: ChainSetup = {
  ...initialChainSetup,
  accounts: [{ role: 'relayer', address: '0x01', neededWei: '500', balanceWei: '1000000' }],
}
const report = (nonce: number, feeWei = '100'): SetupPayment => ({ purpose: 'report', nonce, feeWei })

test('a fourth paid attempt stops the setup with the last error', () => {
  const budget = { ...[0, 1, 2].map((nonce) => report(nonce)).reduce(reservePayment, fundedBudget(funded)), lastError: 'It reverted.' }
  expect(() => reservePayment(budget, report(3))).toThrow(
    'The setup stopped after 3 paid attempts to settle the test report. The last error was: It reverted.',
  )
  expect(() => reservePayment(fundedBudget({ ...funded, budget }), report(3))).toThrow('after 3 paid attempts')
})

test('replacements of one transaction count once, and its receipt replaces its maximum fee', () => {
  const budget = ['100', '200', '300', '400'].map((feeWei) => report(0, feeWei)).reduce(reservePayment, fundedBudget(funded))
  expect(spentWei(budget)).toBe(400n)
  expect(spentWei(withPayment(budget, report(0, '150')))).toBe(150n)
})

test('fees are limited by the requested funds, whatever the account holds', () => {
  const budget = reservePayment(fundedBudget(funded), report(0, '1000'))
  expect(() => reservePayment(budget, report(1, '1'))).toThrow('above its limit')
})

test('progress that was stored without a budget is still valid', () => {
  expect(chainSetupSchema.parse({ step: 'try', accounts: [], problem: null, remedy: null, trial: null }).step).toBe('try')
})

test('a setup asks for the full amount, but starts with the minimum unless it has run out of funds before', () => {
  const asked = (balanceWei: bigint, isFirst: boolean) =>
    withEstimates([{ role: 'relayer', address: '0x01', neededWei: 999n, minimumWei: 200n, balanceWei }], [], isFirst)[0]?.neededWei
  expect([asked(199n, true), asked(200n, true), asked(200n, false)]).toEqual(['1000', '200', '1000'])
})
