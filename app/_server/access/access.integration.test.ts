import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { inSharedTransaction } from '@/engine/adapters/prisma/shared-transaction'
import { database } from '../database'
import { installation } from '../installation'
import { isOwnerOrAdmin } from '../safe-grants/shortfalls'
import { serveInstallation } from '../testing/installed.fixture'
import { hashWithAccessToken, tokenIdOf } from './access-token'
import { authorize, authorizeBody } from './authorize'
import { credentialRow, guestWith, memberWith, outcomeOf, requestFrom, withReadOnlyToken } from './callers.fixture'
import { createCredential, currentTokenFilter, findCredentials, hashSecret, hasSecretFormat, revokeCredentials } from './credential-rows'
import { hiddenDeployments, hiddenWorkflows, visibleDeploymentsFilter } from './hidden'
import * as ownerSession from './owner-session'
import { canEditAnyWorkflow, deploymentOf, requireRole, roleOn, workflowRoles } from './roles'
import { CALLERS, DEPLOYMENT_IDS, insertTeam, OWNER } from './stored-team.fixture'
import { findWithheldDeployments, isWithheld } from './withheld'

const [NOW, DAY] = [1_800_000_000_000, 86_400_000]
const TOKEN_ID = tokenIdOf('token')
const from = (caller: keyof typeof CALLERS) => requestFrom(CALLERS[caller])
function ownerCookie(...fields: (string | number)[]) {
  const text = [OWNER, ...fields].join('.')
  return `phat_owner=${text}.${installation().authenticate(text)[0]}`
}
const idsOf = (rows: { id: string }[]) => rows.map(({ id }) => id).sort()

let served: Awaited<ReturnType<typeof serveInstallation>>
beforeAll(async () => {
  served = await serveInstallation({ isRunning: false })
  await insertTeam(database())
})
afterAll(() => served?.close())
beforeEach(() => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', 'token')
  vi.spyOn(Date, 'now').mockReturnValue(NOW)
})

test.each([
  ['an admin', ['admin', 'admin', 'admin'], true],
  ['an editor', ['editor', 'viewer', null], true],
  ['a viewer', ['viewer', 'viewer', null], false],
  ['a workflow’s editor', ['viewer', 'viewer', 'editor'], true],
  ['a workflow’s admin', ['viewer', 'viewer', 'admin'], true],
  ['a demoted editor', ['viewer', 'viewer', 'viewer'], true],
  ['a deleted workflow’s editor', ['viewer', 'viewer', null], false],
  ['a read-only token', ['viewer', 'viewer', 'viewer'], false],
  ['an admin’s read-only token', ['viewer', 'viewer', null], false],
  ['a workflow’s guest', [null, null, null], false],
] as const)('%s has the roles %j on an open, a locked and a hidden workflow', async (caller, [open, locked, hidden], canEdit) => {
  const roles = await workflowRoles(CALLERS[caller], ['open', 'locked', 'hidden', 'missing'])
  expect(Object.fromEntries(roles)).toStrictEqual({ open, locked, hidden })
  expect(await canEditAnyWorkflow(CALLERS[caller])).toBe(canEdit)
  expect(await hiddenWorkflows(await from(caller))).toEqual(hidden === null ? ['hidden'] : [])
})

test.each([
  ['an admin', 'run:r-hidden', 'admin', 'admin'],
  ['an editor', 'deployment:d-locked', 'viewer', 'viewer'],
  ['an editor', 'run:r-hidden', null, null],
  ['an editor', 'deployment:d-loose', 'editor', 'editor'],
  ['an editor', 'workflow:missing', 'editor', 'editor'],
  ['an editor', 'run:missing', 'editor', 'editor'],
  ['the owner', 'workflow:hidden', null, null],
  ['the owner', 'deployment:d-locked', 'editor', 'editor'],
  ['the owner', 'run:r-hidden', 'editor', 'editor'],
  ['the owner', 'deployment:d-foreign', null, null],
  ['the owner’s read-only token', 'deployment:d-hidden', 'viewer', 'viewer'],
  ['an admin’s read-only token', 'deployment:d-loose', 'viewer', 'viewer'],
  ['an editor with links', 'workflow:open', 'editor', 'editor'],
  ['an editor with links', 'workflow:hidden', null, 'viewer'],
  ['a workflow’s guest', 'workflow:hidden', null, 'viewer'],
  ['a workflow’s guest', 'workflow:open', null, null],
  ['a workflow’s guest', 'deployment:d-hidden', null, null],
  ['a deployment’s guest', 'run:r-hidden', null, 'viewer'],
  ['a deployment’s guest', 'run:r-foreign', null, null],
  ['a deployment’s guest', 'workflow:hidden', null, null],
  ['an admin’s guest', 'deployment:d-hidden', null, 'viewer'],
  ['the owner’s guest', 'deployment:d-hidden', null, 'viewer'],
  ['an assigned viewer’s guest', 'deployment:d-hidden', null, 'viewer'],
  ['an excluded editor’s guest', 'deployment:d-hidden', null, null],
] as const)('the role of %s on %s is %s, and %s where links count', async (caller, subject, role, roleByLink) => {
  expect(await roleOn(await from(caller), subject)).toBe(role)
  expect(await roleOn(await from(caller), subject, { byLink: true })).toBe(roleByLink)
})

test.each([
  ['a viewer', 'viewer'],
  ['a workflow’s admin', 'admin'],
  ['a workflow’s guest', null],
] as const)('%s with an owner session has the role %s on that owner’s hidden deployment', async (caller, role) => {
  expect(await roleOn(await requestFrom(CALLERS[caller], ownerCookie(NOW + 1, 'a'.repeat(16))), 'deployment:d-hidden')).toBe(role)
})

test('a workflow is never mistaken for a run with the same id', async () => {
  expect(await deploymentOf('workflow:r-hidden')).toBeNull()
  expect(await isWithheld(await from('a viewer'), 'workflow:r-hidden')).toBe(false)
})

test.each([
  ['run:r-hidden', 'This run is not shared with you.'],
  ['workflow:locked', 'You are a viewer of this workflow, and this action requires an editor.'],
])('a missing role on %s is explained', async (subject, message) => {
  await expect(requireRole(await from('an editor'), 'editor', subject)).rejects.toMatchObject({ code: 'role_missing', message })
})

test.each([
  ['an admin', [], []],
  ['an editor', ['d-foreign', 'd-hidden'], ['d-foreign', 'd-hidden', 'd-locked', 'd-loose']],
  ['the owner', ['d-foreign'], ['d-foreign']],
  ['a workflow’s editor', [], ['d-foreign', 'd-hidden', 'd-locked', 'd-loose']],
  ['a workflow’s admin', [], ['d-locked', 'd-loose']],
  ['a read-only token', [], ['d-foreign', 'd-hidden', 'd-locked', 'd-loose']],
  ['an admin’s read-only token', ['d-foreign', 'd-hidden'], ['d-foreign', 'd-hidden', 'd-locked', 'd-loose']],
  ['a deployment’s guest', ['d-foreign', 'd-hidden'], ['d-foreign', 'd-hidden', 'd-locked', 'd-loose']],
] as const)('for %s, the deployments %j are hidden, and the replies of %j are withheld', async (caller, hidden, withheld) => {
  const visible = await database().deployment.findMany({ where: await visibleDeploymentsFilter(await from(caller)) })
  expect((await hiddenDeployments(await from(caller))).sort()).toEqual(hidden)
  expect([...idsOf(visible), ...hidden].sort()).toEqual(DEPLOYMENT_IDS.toSorted())
  expect(await findWithheldDeployments(await from(caller), DEPLOYMENT_IDS)).toEqual(new Set(withheld))
})

test('the replies of a deployment whose bundle is missing are withheld', async () => {
  const db = database()
  // This transaction skips foreign keys, which keep a version’s bundle in place.
  const setBundle = (bundleCid: string) =>
    db.$transaction([
      db.$executeRaw`set local session_replication_role = replica`,
      db.deploymentVersion.updateMany({ where: { deploymentId: 'd-open' }, data: { bundleCid } }),
    ])
  const { bundleCid } = await db.deploymentVersion.findFirstOrThrow({ where: { deploymentId: 'd-open' } })
  onTestFinished(async () => void (await setBundle(bundleCid)))
  expect(await isWithheld(await from('an editor'), 'deployment:d-open')).toBe(false)
  await setBundle('missing')
  expect(await isWithheld(await from('an editor'), 'deployment:d-open')).toBe(true)
})

test.each([
  ['a viewer', 'dryRun', undefined, {}, 'role_missing'],
  ['a workflow’s editor', 'dryRun', undefined, {}, 'allowed'],
  ['a workflow’s editor', 'createWorkflow', undefined, {}, 'role_missing'],
  ['a workflow’s editor', 'saveWorkflow', 'workflow:hidden', {}, 'allowed'],
  ['a workflow’s editor', 'changeWorkflowRoles', 'workflow:hidden', {}, 'role_missing'],
  ['a workflow’s editor', 'deploy', undefined, { workflowId: 'hidden' }, 'allowed'],
  ['a workflow’s editor', 'deploy', undefined, { workflowId: 'open' }, 'role_missing'],
  ['an editor', 'saveWorkflow', 'workflow:locked', {}, 'role_missing'],
  ['an editor', 'deploy', undefined, { workflowId: 'locked' }, 'role_missing'],
  ['an editor', 'runEvidence', 'run:r-locked', {}, 'replies_withheld'],
  ['a workflow’s guest', 'getWorkflow', 'workflow:hidden', {}, 'allowed'],
  ['a workflow’s guest', 'listRevisions', 'workflow:hidden', {}, 'role_missing'],
  ['a viewer', 'getRun', 'run:r-locked', {}, 'allowed'],
  ['a viewer', 'runEvidence', 'run:r-open', {}, 'allowed'],
  ['a viewer', 'runEvidence', 'run:r-locked', {}, 'replies_withheld'],
  ['the owner', 'runEvidence', 'run:r-locked', {}, 'allowed'],
] as const)('%s who calls %s on %s with the body %j gets: %s', async (caller, name, subject, body, expected) => {
  const request = await from(caller)
  expect(await outcomeOf(authorize(name, request, subject).then(() => authorizeBody(name, request, subject, body)))).toBe(expected)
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
  await expect(requireRole(await requestFrom(caller), needed)).rejects.toMatchObject({ code: 'role_missing', message })
})

test.each([
  ['a deployment’s guest', false],
  ['an editor', false],
  ['the owner', true],
  ['an admin', true],
] as const)('%s may see the amounts of the owner’s other deployments in a shortfall: %s', async (caller, expected) => {
  expect(await isOwnerOrAdmin(await from(caller), 'd-hidden')).toBe(expected)
})

describe('stored credentials', () => {
  beforeEach(async () => void (await database().pass.deleteMany()))
  /** Inserts credentials by id. Each one’s hash is its id. */
  const insert = (rows: Record<string, object>) =>
    database().pass.createMany({
      data: Object.entries(rows).map(([id, fields]) => ({ id, hash: id, kind: 'session', name: '', createdMs: 0, ...fields })),
    })
  const stored = async (where = {}) => idsOf(await database().pass.findMany({ where }))

  test.each([
    [{ kind: 'session' }, true],
    [{ kind: 'session', memberId: 'editor' }, false],
    [{ kind: 'invitation', memberId: 'editor' }, true],
    [{ kind: 'invitation', makerId: 'admin' }, false],
    [{ kind: 'token', memberId: 'editor' }, false],
    [{ kind: 'link' }, false],
  ] as const)('a new credential %j is bound to the access token: %s', async (input, isBound) => {
    const { secret } = await createCredential(database(), { ...input, name: '' })
    const binding = isBound
      ? { hash: hashWithAccessToken(secret, 'token'), tokenId: TOKEN_ID }
      : { hash: hashSecret(secret), tokenId: null }
    expect(hasSecretFormat(input.kind, secret)).toBe(true)
    expect(await database().pass.findMany()).toMatchObject([{ ...input, ...binding, createdMs: BigInt(NOW) }])
  })

  test('only matching credentials that are neither revoked nor expired are found and revoked', async () => {
    const valid = { expiring: { expiresMs: NOW + 1 }, permanent: {} }
    const rows = { ...valid, due: { expiresMs: NOW }, expired: { expiresMs: NOW - 1 }, revoked: { endedMs: 1 }, link: { kind: 'link' } }
    await insert({ ...rows, other: {} })
    expect(idsOf(await findCredentials('session', Object.keys(rows)))).toEqual(Object.keys(valid))
    expect(await revokeCredentials(database(), { kind: 'session', id: { not: 'other' } })).toBe(2)
    expect(await stored({ endedMs: NOW })).toEqual(Object.keys(valid))
  })

  test('a credential is found with its member and its maker, whose roles limit it', async () => {
    await insert({ found: { memberId: 'editor', makerId: 'viewer' } })
    expect(await findCredentials('session', ['found'])).toMatchObject([{ member: { role: 'editor' }, maker: { role: 'viewer' } }])
  })

  test.each([
    ['is not recorded again after exactly a minute', { memberId: 'editor', usedMs: NOW - 60_000 }, {}],
    ['extends a member’s session', { memberId: 'editor', usedMs: NOW - 60_001 }, { usedMs: NOW, expiresMs: NOW + 30 * DAY }],
    ['does not extend a session of the access token', {}, { usedMs: NOW }],
    ['does not extend an API token', { kind: 'token', memberId: 'editor' }, { usedMs: NOW }],
    ['does not extend a link', { kind: 'link' }, { usedMs: NOW }],
  ])('a use %s', async (_, fields, changes) => {
    const row = { kind: 'session', expiresMs: NOW + 1, tokenId: null, ...fields }
    await insert({ used: row, unused: row })
    await findCredentials(row.kind, ['used'])
    expect(await stored({ ...row, ...changes, id: 'used' })).toEqual(['used'])
    expect(await stored({ ...row, id: 'unused' })).toEqual(['unused'])
  })

  test('a use inside an action’s transaction is not recorded', async () => {
    await insert({ used: {} })
    expect(idsOf(await inSharedTransaction(database(), () => findCredentials('session', ['used'])))).toEqual(['used'])
    expect(await stored({ usedMs: null })).toEqual(['used'])
  })

  test('a credential is accepted even if its use cannot be recorded', async () => {
    const logged = vi.spyOn(console, 'error').mockReturnValue()
    await database().$executeRaw`ALTER TABLE pass ADD CHECK (id <> 'unwritable' OR used_ms IS NULL)`
    await insert({ unwritable: {} })
    expect(idsOf(await findCredentials('session', ['unwritable']))).toEqual(['unwritable'])
    expect(logged).toHaveBeenCalledOnce()
  })

  test('the sessions of an earlier access token are not current', async () => {
    const earlier = { tokenId: tokenIdOf('an earlier token') }
    await insert({ current: { tokenId: TOKEN_ID }, earlier, link: { kind: 'link' }, member: { memberId: 'editor' } })
    expect(await stored(currentTokenFilter())).toEqual(['current', 'link', 'member'])
  })

  const ownerRequest = (...fields: (string | number)[]) => new Request('http://127.0.0.1/', { headers: { cookie: ownerCookie(...fields) } })
  const [A, B] = ['a'.repeat(16), 'b'.repeat(16)]

  test('an owner’s sign-out ends every cookie of its session, and no other', async () => {
    const [own, copy, other] = [
      [NOW + 1, A],
      [NOW + 2, A],
      [NOW + 1, B],
    ]
    const signOut = () => ownerSession.closeOwnerSession({}, ownerRequest(...own), new Headers())
    expect([await signOut(), await signOut()]).toEqual([{ ok: true }, { ok: true }])
    expect(await ownerSession.findSignedInOwner(ownerRequest(...copy))).toBeNull()
    expect(await ownerSession.findSignedInOwner(ownerRequest(...other))).toBe(OWNER)
    expect(await database().pass.findMany()).toMatchObject([{ kind: 'owner_sign_out', endedMs: BigInt(NOW), expiresMs: BigInt(NOW + DAY) }])
  })

  test.each([
    ['deletes the sign-outs that expired more than a day ago', NOW + 1, ['kept', 'session']],
    ['with an expired cookie deletes nothing', NOW, ['kept', 'old', 'session']],
  ])('an owner’s sign-out %s, and removes the cookie', async (_, expiryMs, expected) => {
    const kind = 'owner_sign_out'
    await insert({ kept: { kind, expiresMs: NOW - DAY }, old: { kind, expiresMs: NOW - DAY - 1 }, session: { expiresMs: 0 } })
    const headers = new Headers()
    await ownerSession.endOwnerSession(ownerRequest(expiryMs, A), headers)
    expect(await stored({ createdMs: 0 })).toEqual(expected)
    expect(headers.get('set-cookie')).toMatch(/^phat_owner=;.*Max-Age=0$/)
  })
})
