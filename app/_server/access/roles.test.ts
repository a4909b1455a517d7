import { expect, test } from 'vitest'
import { credentialRow, guestWith, memberWith, requestFrom, withReadOnlyToken } from './callers.fixture'
import { hasAtLeastRole, requireRole } from './roles'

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

test.each([
  ['A read-only link does not allow this.', guestWith('workflow:a'), 'viewer'],
  ['This API token is read-only.', withReadOnlyToken(memberWith('admin')), 'editor'],
  ['You are a viewer of this installation, and this action requires an editor.', memberWith('viewer'), 'editor'],
  [
    'You are an editor of this installation, and this action requires an admin.',
    { ...memberWith('editor'), credential: credentialRow({ kind: 'token' }) },
    'admin',
  ],
] as const)('a missing role is explained: %s', async (message, caller, needed) => {
  await expect(requireRole(requestFrom(caller), needed)).rejects.toMatchObject({ code: 'role_missing', message })
})
