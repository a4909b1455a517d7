import { expect, test } from 'vitest'
import { proposeBudget } from '../../protocol/settle/funding'
import { needsSharedBudget, proposeSharedBudget } from './budgets'

const FOR_ALL = { chain: 'far', subject: '' }
const FOR_ONE = { chain: 'far', subject: '0x01' }

test.each([
  ['without a budget', [], undefined, true],
  ['with a budget for one owner', [FOR_ONE], false, true],
  ['beside another chain’s budget', [{ ...FOR_ALL, chain: 'other' }], false, true],
  ['with a budget for all', [FOR_ONE, FOR_ALL], false, false],
  ['that is local', [], true, false],
])('whether a budget is proposed on a chain %s', (_, budgets, isLocal, isNeeded) => {
  expect(needsSharedBudget(budgets, 'far', isLocal)).toBe(isNeeded)
})

const USUAL = { updateFee: 1n, perDay: 10_000n, peak: 0n }

test.each([
  ['on a usual day', USUAL, 0n, 10_000n],
  ['after a busier day', { ...USUAL, peak: 20_000n }, 0n, 20_000n],
  ['if the chain’s setup has cost more today', USUAL, 30_000n, 30_000n],
  ['if gas is free', { ...USUAL, updateFee: 0n }, 0n, undefined],
  ['if the funds cannot be read', null, 0n, undefined],
])('the daily spending for which a budget is proposed %s', (_, funds, spentWei, daily) => {
  expect(proposeSharedBudget(funds, spentWei)).toBe(daily && proposeBudget(1n, daily))
})
