import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { useTestDatabase } from '../test-api'
import { authorize, authorizeBody, subjectOf } from './authorize'
import { setCallerFromSession } from './caller'
import { credentialRow, guestWith, memberRow, memberWith, NOBODY, outcomeOf, requestFrom, withReadOnlyToken } from './callers.fixture'

let testDatabase: Awaited<ReturnType<typeof useTestDatabase>>
beforeAll(async () => {
  testDatabase = await useTestDatabase()
})
afterAll(() => testDatabase?.drop())

const ID = `0x${'a1'.repeat(32)}`

test.each([
  ['a workflow', 'getWorkflow', { id: 'abcd1234' }, {}, 'workflow:abcd1234'],
  ['a run', 'getRun', { id: ID }, {}, `run:${ID}`],
  ['an id in upper case', 'getDeployment', { id: ID.toUpperCase() }, {}, `deployment:${ID}`],
  ['a deployment in the query', 'listRuns', {}, { deployment: ID }, `deployment:${ID}`],
  ['no deployment in the query', 'listRuns', {}, {}, undefined],
  ['a malformed id', 'getDeployment', { id: '0xa1' }, {}, undefined],
  ['an operation on the installation', 'listWorkflows', { id: 'abcd1234' }, {}, undefined],
] as const)('the subject is read from a request with %s', (_, name, params, query, expected) => {
  expect(subjectOf(name, params, query)).toBe(expected)
})

const CALLERS = {
  'a stranger': NOBODY,
  'a guest': guestWith('workflow:a'),
  'a viewer': memberWith('viewer'),
  'an editor': memberWith('editor'),
  'an admin': memberWith('admin'),
  'an admin’s read-only token': withReadOnlyToken(memberWith('admin')),
}

test.each([
  ['a stranger', 'getSession', 'allowed'],
  ['a stranger', 'listBricks', 'token_missing'],
  ['a stranger', 'listWorkflows', 'token_missing'],
  ['a guest', 'listBricks', 'allowed'],
  ['a guest', 'listWorkflows', 'role_missing'],
  ['a guest', 'listRuns', 'role_missing'],
  ['a guest', 'dryRun', 'role_missing'],
  ['a viewer', 'listWorkflows', 'allowed'],
  ['a viewer', 'runEvidence', 'allowed'],
  ['a viewer', 'createWorkflow', 'role_missing'],
  ['an editor', 'createWorkflow', 'allowed'],
  ['an editor', 'dryRun', 'allowed'],
  ['an editor', 'listAudit', 'role_missing'],
  ['an admin', 'listAudit', 'allowed'],
  ['an admin’s read-only token', 'dryRun', 'role_missing'],
  ['an admin’s read-only token', 'listAudit', 'role_missing'],
] as const)('%s who calls %s without a subject gets: %s', async (caller, name, expected) => {
  expect(await outcomeOf(authorize(name, await requestFrom(CALLERS[caller]), undefined))).toBe(expected)
})

test('a caller whose session ends while the body arrives is refused', async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'token')
  // The session is only in the request’s cache, so authenticating again finds nobody.
  const request = new Request('http://127.0.0.1/')
  setCallerFromSession(request, credentialRow({ member: memberRow('ed', 'editor') }))
  expect(await outcomeOf(authorize('createWorkflow', request, undefined))).toBe('allowed')
  expect(await outcomeOf(authorizeBody('createWorkflow', request, undefined, {}))).toBe('token_missing')
})

test('a caller who may edit no workflow is told that building requires an editor', async () => {
  await expect(authorize('dryRun', await requestFrom(CALLERS['a viewer']), undefined)).rejects.toThrow('this action requires an editor.')
})
