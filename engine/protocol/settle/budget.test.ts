import { expect, test } from 'vitest'
import { budgetsOf, dayOf, describeSpentBudget, type GasBudget, spentBudget } from './budget'

const chain = 'eip155:1'
const owner = '0xaa'
const deployment = '0xdd'
const budget = (kind: GasBudget['kind'], subject: string, weiPerDay: bigint, on = chain): GasBudget => ({
  chain: on,
  kind,
  subject,
  weiPerDay,
})
const spender = { chain, owner, deployment } as const

test('a spender’s own budget of each kind applies, or else the default', () => {
  const each = budget('owner', '', 0n)
  const own = budget('owner', owner, 5n)
  const all = budget('all', '', 9n)
  const others = [budget('owner', '0xbb', 1n), budget('deployment', '0xee', 1n), budget('all', '', 1n, 'eip155:2')]
  expect(budgetsOf([...others, each, own, all], spender)).toEqual([own, all])
  expect(budgetsOf([...others, each], spender)).toEqual([each])
  expect(budgetsOf(others, spender)).toEqual([])
  const ofDeployment = budget('deployment', deployment, 3n)
  expect(budgetsOf([...others, ofDeployment], spender)).toEqual([ofDeployment])
})

test('a budget of any kind is exhausted once the spending reaches it', () => {
  const budgets = [budget('owner', '', 10n), budget('deployment', '', 5n), budget('all', '', 20n)]
  expect(spentBudget(budgets, { owner: 9n, deployment: 4n, all: 19n })).toBeUndefined()
  expect(spentBudget(budgets, { owner: 9n, deployment: 5n, all: 19n })).toBe(budgets[1])
  expect(spentBudget(budgets, { owner: 9n, deployment: 4n, all: 21n })).toBe(budgets[2])
})

test('a budget of zero takes precedence over an exhausted one', () => {
  const none = budget('owner', '', 0n)
  expect(spentBudget([budget('deployment', '', 5n), none], { owner: 0n, deployment: 5n, all: 5n })).toBe(none)
  expect(describeSpentBudget(none, 'Base')).toMatchObject({ code: 'budget_none', reason: 'An admin allows each owner no gas on Base.' })
})

test('the reason names the budget, its amount, and when runs resume', () => {
  expect(describeSpentBudget(budget('deployment', deployment, 20_000_000_000_000_000n), 'Base').reason).toBe(
    'Today’s gas budget on Base is used up: an admin allows this deployment 0.02 of its coin a day. Runs resume at 00:00 UTC.',
  )
  expect(describeSpentBudget(budget('all', '', 1n), 'Base').reason).toContain('all deployments together 0.000000000000000001 ')
  expect(describeSpentBudget(budget('all', '', 150n), 'Hub', { symbol: 'DOT', decimals: 2 })).toMatchObject({
    code: 'budget_spent',
    reason: expect.stringContaining(' 1.5 DOT a day'),
  })
})

test('a day begins at 00:00 UTC', () => {
  const midnight = Date.parse('2026-12-21T00:00:00Z')
  expect([dayOf(midnight - 1), dayOf(midnight)]).toEqual([20_807, 20_808])
})
