import { expect, test } from 'vitest'
import { backupCommand } from './backup-command'
import { checkGas } from './installation-checks'

const gasOf = (...changes: object[]) =>
  checkGas({ chains: changes.map((change, id) => ({ id, name: 'Base', gas: { isKnown: true, hasRate: true, ...change } })) })

test('gas lasts as long as on the chain with the least, and is certain only if all spending is known', () => {
  expect(gasOf({ daysLeft: 90 }, { daysLeft: 20 }).done).toBe('It lasts 20 days.')
  expect(gasOf({ daysLeft: 90, isKnown: false }, { daysLeft: 20 }).done).toContain('or less')
})

test('a falling balance gets worse below 14, 7, 3 and 1 days', () => {
  const { findings } = gasOf(...[13, 7, 6, 3, 2, 1, 0.5].map((daysLeft) => ({ daysLeft })))
  expect(findings.map(({ severity }) => severity)).toEqual([1, 1, 2, 2, 3, 3, 4])
})

test('backups of different minutes get different files', () => {
  expect(backupCommand(60_000)).toMatch(/phat backup phat-1970-01-01T0001\.backup$/)
})
