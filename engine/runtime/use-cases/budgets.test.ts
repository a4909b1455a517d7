import { expect, test, vi } from 'vitest'
import { proposeBudget } from '../../protocol/settle/funding'
import * as funds from '../relayer/funds/read-funds'
import { budgetCases } from './budgets'

const [ON_CHAIN, USUAL] = [
  { chain: 'far', subject: '' },
  { updateFee: 1n, perDay: 10_000n, peak: 0n },
]

test.each([
  ['without a budget', {}, 10_000n],
  ['after a busier day', { peak: 20_000n }, 20_000n],
  ['whose setup has cost more today', { spent: 30_000n }, 30_000n],
  ['with a budget for one owner', { budgets: [{ ...ON_CHAIN, subject: '0x01' }] }, 10_000n],
  ['beside another chain’s budget', { budgets: [{ ...ON_CHAIN, chain: 'other' }] }, 10_000n],
  ['with a budget for all', { budgets: [{ ...ON_CHAIN, subject: '0x01' }, ON_CHAIN] }, undefined],
  ['that is local', { local: true }, undefined],
  ['whose gas is free', { updateFee: 0n }, undefined],
])('the daily spending for which a budget is proposed on a chain %s', async (_, { budgets = [], spent = 0n, local, ...change }, daily) => {
  vi.spyOn(funds, 'readFunds').mockResolvedValue({ ...USUAL, ...change })
  const store = { gasBudgets: async () => budgets, spentOn: async () => ({ all: spent }), spendersOn: async () => [] }
  const clock = { nowMs: () => 0, sleep: () => new Promise(() => {}) }
  const { proposedWei } = await budgetCases({ store, clock, chains: new Map([['far', { settings: { local } }]]) }).viewBudgets('far')
  expect(proposedWei).toBe(daily && proposeBudget(1n, daily))
})
