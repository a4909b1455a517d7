import { syncBuiltinESMExports } from 'node:module'
import timers, { setImmediate } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { database } from '../database'
import { useTestDatabase } from '../test-api'
import { hashWithAccessToken } from './access-token'
import { delayWithBackoff } from './auth-backoff'
import { callerOf, clearCachedCaller, readLinkSecrets, setCallerFromSession, unauthenticatedError } from './caller'
import { credentialRow, memberRow, NOBODY } from './callers.fixture'
import { hashSecret } from './credential-rows'

const ACCESS_TOKEN = 'the access token'
const JWT = 'eyJhbGciOiJIUzI1NiJ9.e30.signature'
const hex = (n: number) => n.toString(16).padStart(64, '0')
const [SESSION, ADMIN_SESSION, OLD_SESSION, UNKNOWN] = [hex(1), hex(2), hex(3), hex(5)]
const [TOKEN, READ_ONLY_TOKEN, LINK] = [`phat_${hex(6)}`, `phat_${hex(7)}`, `phatlink_${hex(8)}`]

const member = memberRow('ed', 'editor')
const session = credentialRow({ id: 'session', hash: hashSecret(SESSION), member })
const adminSession = credentialRow({ id: 'admin', hash: hashWithAccessToken(ADMIN_SESSION, ACCESS_TOKEN) })
const token = credentialRow({ id: 'token', kind: 'token', hash: hashSecret(TOKEN), member })
const readOnlyToken = credentialRow({ id: 'read-only', kind: 'token', hash: hashSecret(READ_ONLY_TOKEN), member, role: 'viewer' })
const link = credentialRow({ id: 'link', kind: 'link', hash: hashSecret(LINK) })
const rows = [
  ...[session, adminSession, token, readOnlyToken, link],
  credentialRow({ id: 'old', hash: hashWithAccessToken(OLD_SESSION, 'an earlier access token') }),
  // A malformed secret is refused even if its hash is stored.
  ...['session', 'token', 'link'].map((kind) =>
    credentialRow({ id: `malformed-${kind}`, kind, hash: hashSecret(`malformed-${kind}`), member }),
  ),
]

let testDatabase: Awaited<ReturnType<typeof useTestDatabase>>
beforeAll(async () => {
  testDatabase = await useTestDatabase()
  await database().member.create({ data: member })
})
afterAll(() => testDatabase?.drop())

let delays: string[] = []
beforeEach(async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', ACCESS_TOKEN)
  await database().pass.deleteMany()
  await database().pass.createMany({ data: rows.map(({ member: _, maker: __, ...row }) => row) })
  // A delay ends in a later turn of the event loop, so a test fails if it is not awaited.
  vi.spyOn(timers, 'setTimeout').mockImplementation(() => setImmediate().then(() => void delays.push('backoff')))
  syncBuiltinESMExports()
  // After one wrong token, the backoff is longer than the minimum delay.
  await delayWithBackoff()
  delays = []
})
afterEach(async () => {
  // After a wrong token in the infinite past, the next one gets the minimum delay, as in a new process.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(Number.NEGATIVE_INFINITY)
  const reset = delayWithBackoff()
  clock.mockRestore()
  await reset
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

const bearer = (text: string) => ({ authorization: `Bearer ${text}` })
const cookie = (secret: string) => ({ cookie: `phat_session=${secret}` })
const requestWith = (headers: Record<string, string>) => new Request('http://127.0.0.1/', { headers })
const ADMIN = { ...NOBODY, kind: 'access_token', role: 'admin' }
const EDITOR = { ...NOBODY, kind: 'member', role: 'editor', member, credential: session }
const GUEST = { ...NOBODY, kind: 'guest', links: [link] }

test.each([
  ['the access token', bearer(ACCESS_TOKEN), ADMIN],
  ['a lower-case scheme', { authorization: `bearer ${ACCESS_TOKEN}` }, ADMIN],
  ['an API token', bearer(TOKEN), { ...EDITOR, credential: token }],
  ['a read-only API token', bearer(READ_ONLY_TOKEN), { ...EDITOR, role: 'viewer', credential: readOnlyToken }],
  ['a link as a bearer token', bearer(LINK), GUEST],
  ['a link in a cookie', { cookie: `phat_links=phatlink_${UNKNOWN}.${LINK}` }, GUEST],
  ['a member’s session', cookie(SESSION), EDITOR],
  ['a session and a link', { cookie: `phat_session=${SESSION}; phat_links=${LINK}` }, { ...EDITOR, links: [link] }],
  ['a session of the access token', cookie(ADMIN_SESSION), { ...ADMIN, credential: adminSession }],
  ['a session and a proxy’s JWT', { ...cookie(SESSION), ...bearer(JWT) }, EDITOR],
  ['a session and a proxy’s basic authentication', { ...cookie(SESSION), authorization: 'Basic YTpi' }, EDITOR],
])('a request with %s is authenticated without a delay', async (_, headers, expected) => {
  expect(await callerOf(requestWith(headers))).toEqual(expected)
  expect(delays).toEqual([])
})

test.each([
  ['no credentials', {}, [], 'token_missing', 'requires authentication'],
  ['only a proxy’s JWT', bearer(JWT), [], 'token_missing', 'requires authentication'],
  ['another scheme', { authorization: `NotBearer ${ACCESS_TOKEN}` }, [], 'token_missing', 'requires authentication'],
  ['a malformed session', cookie('malformed-session'), [], 'token_missing', 'requires authentication'],
  ['an unknown link in a cookie', { cookie: `phat_links=phatlink_${UNKNOWN}` }, [], 'token_missing', 'requires authentication'],
  ['a malformed token', bearer('malformed-token'), ['backoff'], 'token_wrong', 'token is wrong'],
  ['a malformed link', bearer('malformed-link'), ['backoff'], 'token_wrong', 'token is wrong'],
  ['an unknown API token', bearer(`phat_${UNKNOWN}`), ['backoff'], 'token_wrong', 'token is wrong'],
  ['an unknown link as a bearer token', bearer(`phatlink_${UNKNOWN}`), ['backoff'], 'token_wrong', 'token is wrong'],
  ['a session as a bearer token', bearer(SESSION), ['backoff'], 'token_wrong', 'token is wrong'],
  ['a token that only starts like a JWT', bearer('eyJhbGci'), ['backoff'], 'token_wrong', 'token is wrong'],
  ['a token that only contains a JWT', bearer(`x${JWT}`), ['backoff'], 'token_wrong', 'token is wrong'],
  ['a wrong token and a valid session', { ...bearer('wrong'), ...cookie(SESSION) }, ['backoff'], 'token_wrong', 'token is wrong'],
  ['an unknown session', cookie(UNKNOWN), [], 'token_wrong', 'session has ended'],
  ['a session of an earlier access token', cookie(OLD_SESSION), [], 'token_wrong', 'session has ended'],
])('a request with %s is not authenticated', async (_, headers, expectedDelays, code, message) => {
  expect(await callerOf(requestWith(headers))).toEqual(NOBODY)
  expect(delays).toEqual(expectedDelays)
  expect(unauthenticatedError(new Headers(headers))).toMatchObject({ code, message: expect.stringContaining(message) })
})

test('without an access token, every request is an admin’s', async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', '')
  for (const headers of [{}, bearer('wrong')])
    expect(await callerOf(requestWith(headers))).toEqual({ ...NOBODY, kind: 'alone', role: 'admin' })
})

test('an access token that looks like a JWT is accepted', async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', JWT)
  expect(await callerOf(requestWith(bearer(JWT)))).toEqual(ADMIN)
})

test('a request keeps its caller until the cache is cleared', async () => {
  const request = requestWith(cookie(SESSION))
  await callerOf(request)
  await database().pass.deleteMany()
  expect(await callerOf(request)).toEqual(EDITOR)
  expect(await callerOf(requestWith(cookie(SESSION)))).toEqual(NOBODY)
  expect(await callerOf(clearCachedCaller(request))).toEqual(NOBODY)
})

test('a sign-in request is attributed to its new session', async () => {
  const request = requestWith({})
  await callerOf(request)
  setCallerFromSession(request, session)
  expect(await callerOf(request)).toEqual(EDITOR)
})

test('the session of a member who was just removed is nobody’s', async () => {
  const request = requestWith({})
  setCallerFromSession(request, credentialRow({ memberId: 'removed' }))
  expect(await callerOf(request)).toEqual(NOBODY)
})

const links = Array.from({ length: 21 }, (_, index) => `phatlink_${hex(index)}`)
test.each([
  ['all of 20 links', links.slice(0, 20), links.slice(0, 20)],
  ['the first 20 of 21 links', links, links.slice(0, 20)],
  ['only well-formed links', ['malformed', TOKEN, LINK], [LINK]],
])('%s are read from the cookie', (_, sent, expected) => {
  expect(readLinkSecrets(new Headers({ cookie: `phat_links=${sent.join('.')}` }))).toEqual(expected)
})
