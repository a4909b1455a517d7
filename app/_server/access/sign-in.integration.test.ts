import { afterAll, beforeAll, expect, test } from 'vitest'
import { useTestDatabase } from '../test-api'
import type { Caller } from './caller'
import { guestWith, memberWith, NOBODY, outcomeOf, requestFrom } from './callers.fixture'
import { requireSignIn } from './sign-in'

let testDatabase: Awaited<ReturnType<typeof useTestDatabase>>
beforeAll(async () => {
  testDatabase = await useTestDatabase()
})
afterAll(() => testDatabase?.drop())

const ID = `0x${'a1'.repeat(32)}`
const visit = async (caller: Caller, path: string) => outcomeOf(requireSignIn(path, (await requestFrom(caller)).headers))

test.each([
  ...[`/api/v1/deployments/${ID}/hook`, '/api/v1/nodes/poll', '/api/v1/nodes/answer', '/api/v1/session', '/api/v1/session/by-wallet'],
  ...['/api/v1/nodes/invitation', '/api/v1/nodes/join'],
  ...['/login', '/join', '/link', '/open', '/healthz', '/readyz', '/icon.svg', '/favicon.ico', '/_next/static/a.js'],
  '/s',
  ...['/status/a', '/api/v1/status/a', '/api/v1/status/a/badge', '/api/v1/status/a/evidence/b'],
])('%s needs no sign-in', async (path) => {
  expect(await visit(NOBODY, path)).toBe('allowed')
})

test.each([
  ...['/', '/docs', '/runs/a', '/api/v1/workflows', '/_next/data/a.json', '/a/_next/static/a.js', '/status', '/status/a/b'],
  ...[`/api/v1/deployments/${ID}`, `/api/v1/deployments/${ID}/hook/a`, `/a/api/v1/deployments/${ID}/hook`, '/api/v1/deployments/0xa1/hook'],
  ...['/api/v1/nodes', '/api/v1/nodes/other', '/api/v1/nodes/poll/a', '/a/api/v1/nodes/poll'],
  ...['/s/', '/s/a', '/a/s', '/settings', '/s/../settings', '/w/new', '/templates/a', '/templates/a.json'],
  ...['/api/v1/shares', '/api/v1/shares/a', '/api/v1/templates/a', '/api/v1/chains', '/api/v1/health', '/api/v1/secrets'],
  ...['/api/v1/sessions', '/api/v1/session/a/b', '/a/api/v1/session', '/login/a', '/a/login', '/icon-svg'],
])('%s needs a sign-in', async (path) => {
  expect(await visit(NOBODY, path)).toBe('token_missing')
  expect(await visit(memberWith('viewer'), path)).toBe('allowed')
})

test.each([
  ['workflow:a', '/w/a', 'allowed'],
  ['workflow:a', '/w/b', 'token_missing'],
  ['workflow:a', '/deployments/a', 'token_missing'],
  ['workflow:a', '/settings/a', 'token_missing'],
  ['deployment:a', '/deployments/a', 'allowed'],
  ['deployment:a', '/deployments/b', 'token_missing'],
  ['deployment:a', '/deployments', 'token_missing'],
  ['deployment:a', '/w/a', 'token_missing'],
  ['deployment:a', '/settings/a', 'token_missing'],
  ['deployment:a', '/api/v1/workflows', 'allowed'],
  ['deployment:a', '/docs', 'allowed'],
  ['deployment:a', '/runs/b', 'allowed'],
  ['deployment:a', '/runs', 'token_missing'],
  ['deployment:a', '/', 'token_missing'],
])('a guest with a link to %s who opens %s gets: %s', async (subject, path, expected) => {
  expect(await visit(guestWith(subject), path)).toBe(expected)
})
