import { expect, test } from 'vitest'
import { hasAtLeastRole } from './roles'

const ROLES = ['viewer', 'editor', 'admin'] as const

test.each([
  [null, []],
  ['unknown', []],
  ['viewer', ['viewer']],
  ['editor', ['viewer', 'editor']],
  ['admin', ['viewer', 'editor', 'admin']],
] as const)('the role %s includes %j', (role, expected) => {
  expect(ROLES.filter((needed) => hasAtLeastRole(role, needed))).toEqual(expected)
})

test.each(['unknown', 'builder', undefined, null])('nobody has the required role %s', (needed) => {
  expect([null, 'unknown', ...ROLES].filter((role) => hasAtLeastRole(role, needed))).toEqual([])
})
