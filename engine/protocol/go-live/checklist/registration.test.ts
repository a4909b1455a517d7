import { expect, test } from 'vitest'
import { checkOperators } from './deployment-checks'
import { isRegistering } from './registration'

test.each([
  ['just after a deploy', 3, 'running', 5_000, true],
  ['without a quorum', 2, 'running', 5_000, false],
  ['while paused', 4, 'paused', 5_000, false],
  ['after five minutes', 4, 'running', 300_000, false],
])('whether registration is under way %s', (_, online, status, ageMs, expected) => {
  const operators = [0, 1, 2, 3].map((index) => ({ isOnline: index < online }))
  expect(isRegistering(operators, status, ageMs)).toBe(expected)
})

test('the checklist asks for no action on what is under way, and keeps the item open with its advice for the rest', () => {
  const operators = { count: 4, offline: [], pendingChains: ['Base', 'Ethereum'], hasCopies: false }
  const stuck = checkOperators({ operators }).findings
  const fresh = checkOperators({ operators: { ...operators, underWay: { chains: ['Base'], copies: true } } }).findings
  const remedy = expect.stringContaining('No action is needed')
  expect(fresh).toMatchObject([{ ...stuck[0], message: 'Base is registering the operators.' }, stuck[1], { key: 'copies', remedy }])
  expect(stuck.map((one) => one.remedy).join(' ')).toMatch(/^Keep the installation.*what each node lacks\.$/)
})
