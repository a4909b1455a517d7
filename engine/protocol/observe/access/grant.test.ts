import { expect, test } from 'vitest'
import { createAccessBroker } from './access-broker'
import { createGrant, recordAcceptance, recordFailure, recordToken, usableToken } from './grant'
import { addBounded, touch } from './lru'

const MINUTE = 60_000
const token = { value: 'token', fromMs: 0, untilMs: 1_000 * MINUTE }
const refusal = { token: 'token', request: 'read', status: 401, scope: 'a' }

function grantAfter(...refusals) {
  const grant = createGrant()
  for (const one of [undefined, ...refusals]) recordToken(grant, token, one)
  return grant
}
/** Returns the first minute at which a refused token is replaced. */
const renewsAt = (grant, change = {}) =>
  Array.from({ length: 300 }).findIndex((_, minute) => !usableToken(grant, minute * MINUTE, { ...refusal, ...change }))

test('a token is used until it expires, unless the clock was set back', () => {
  const times = [-30_001, -30_000, token.untilMs - 1, token.untilMs]
  expect(times.map((nowMs) => usableToken(grantAfter(), nowMs))).toEqual([undefined, token, token, undefined])
  expect(usableToken(grantAfter(), 0, { ...refusal, token: 'older' })).toBe(token)
})

test('renewals that do not help back off from five minutes to four hours, for each scope and status', () => {
  expect([0, 1, 2, 9].map((count) => renewsAt(grantAfter(...Array(count).fill(refusal))))).toEqual([0, 5, 10, 240])
  for (const change of [{ scope: 'b' }, { status: 403 }]) expect(renewsAt(grantAfter(refusal), change)).toBe(0)
})

test('an accepted request ends only its own backoff, and shows a later refusal of it to be a revocation', () => {
  const grant = grantAfter(refusal)
  recordAcceptance(grant, { token: 'older', request: 'read' })
  recordAcceptance(grant, { token: 'token', request: 'other' })
  expect([renewsAt(grant), renewsAt(grant, { request: 'other' })]).toEqual([5, 0])
  recordAcceptance(grant, refusal)
  expect(renewsAt(grant, { request: 'third' })).toBe(0)
})

test('other statuses than 401 renew five times and then hourly, unless the token has served that read for ten minutes', () => {
  const doubtful = (count: number) => grantAfter(...Array(count).fill({ ...refusal, status: 400 }))
  const grant = doubtful(5)
  expect([renewsAt(doubtful(4), { status: 403 }), renewsAt(grant, { status: 403 }), renewsAt(grant)]).toEqual([0, 60, 0])
  recordAcceptance(grant, refusal)
  expect([false, true].map((hasEffects) => renewsAt(grant, { status: 403, hasEffects }))).toEqual([10, 60])
})

test.each([
  [1, 0],
  [3, 1],
  [4, 2],
  [20, 15],
])('after %i failed renewals, the next waits %i minutes, until one succeeds', (count, minutes) => {
  const grant = grantAfter()
  for (let n = 0; n < count; n++) recordFailure(grant, 0)
  expect(renewsAt(grant)).toBe(minutes)
  recordToken(grant, token)
  expect(renewsAt(grant)).toBe(0)
})

test('holders never share a token, and a timestamp is given once, within its lane', async () => {
  const broker = createAccessBroker()
  const obtain = async (holder: string, value: string) =>
    (await broker.obtain({ holder, credentials: 'same' }, { nowMs: 0 }, async () => ({ ...token, value }))).value
  expect([await obtain('a', '1'), await obtain('a', '2'), await obtain('b', '3')]).toEqual(['1', '1', '3'])
  const times = ['key', 'key', 'other'].map((key) => broker.reserveTimestamp(key, 100, { index: 1, count: 4 }))
  expect(await Promise.all(times)).toEqual([101, 105, 101])
})

test('full caches drop the entry that was used least recently', () => {
  const [map, set] = [new Map(), new Set()]
  for (const key of 'abac') touch(map, key, 0, 2)
  for (const key of 'abc') addBounded(set, key, 2)
  expect([[...map.keys()].join(''), [...set].join('')]).toEqual(['ac', 'bc'])
})
