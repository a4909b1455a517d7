import { expect, test } from 'vitest'
import { cookieAttributesOf, readCookie, setCookie } from './cookies'

test.each([
  ['phat_session=a', 'a'],
  ['other=b; phat_session=a; last=c', 'a'],
  ['other=b;phat_session=a', 'a'],
  ['phat_session=a; phat_session=b', 'a'],
  ['not_phat_session=a', undefined],
  ['other=phat_session=a', undefined],
  ['phat_session=', undefined],
  ['phat_owner=a', undefined],
  [undefined, undefined],
])('the cookie header %j gives the session %j', (cookie, expected) => {
  expect(readCookie(new Headers(cookie === undefined ? {} : { cookie }), 'phat_session')).toBe(expected)
})

function cookieFor(name: Parameters<typeof setCookie>[2], url = 'http://127.0.0.1/', headers = {}) {
  const response = new Headers()
  setCookie(new Request(url, { headers }), response, name, 'value', 60)
  return response.get('set-cookie')
}

test.each([
  ['phat_session', 'Lax'],
  ['phat_links', 'Lax'],
  ['phat_owner', 'Strict'],
] as const)('%s is HttpOnly with SameSite=%s', (name, sameSite) => {
  expect(cookieFor(name)).toBe(`${name}=value; Path=/; HttpOnly; SameSite=${sameSite}; Max-Age=60`)
})

test.each([
  ['https://127.0.0.1/', {}, true],
  ['http://127.0.0.1/', { 'x-forwarded-proto': 'https' }, true],
  ['http://127.0.0.1/', { origin: 'https://127.0.0.1' }, true],
  ['http://127.0.0.1/https', { 'x-forwarded-proto': 'http', origin: 'http://127.0.0.1' }, false],
])('for %s with the headers %j, Secure is %s', (url, headers, expected) => {
  expect(cookieFor('phat_session', url, headers)?.endsWith('; Secure')).toBe(expected)
})

test('a cookie is limited to the base path', () => {
  expect(cookieAttributesOf('phat_session', { basePath: '/bricks', maxAgeS: 60, isTls: false })).toContain('Path=/bricks;')
})

test('setting a cookie keeps the response’s other cookies', () => {
  const response = new Headers({ 'set-cookie': 'other=a' })
  setCookie(new Request('http://127.0.0.1/'), response, 'phat_session', '', 0)
  expect(response.getSetCookie()).toEqual(['other=a', 'phat_session=; Path=/; HttpOnly; SameSite=Lax; Max-Age=0'])
})
