import { expect, test, vi } from 'vitest'
import { accessToken, constantTimeEqual, hashWithAccessToken, matchesAccessToken, tokenIdOf } from './access-token'

test.each([
  ['token', 'token'],
  ['', undefined],
  [undefined, undefined],
])('PHAT_ACCESS_TOKEN=%j gives the access token %j', (variable, expected) => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', variable)
  expect(accessToken()).toBe(expected)
})

test.each([
  ['token', true],
  ['tokem', false],
  ['Token', false],
  ['toke', false],
  ['token ', false],
  ['', false],
])('comparing %j with "token" gives %s', (text, expected) => {
  expect(constantTimeEqual(text, 'token')).toBe(expected)
})

test.each([
  ['the same text', true, 'caf\u00e9', 'caf\u00e9'],
  ['UTF-8 bytes that were read as Latin-1', true, 'caf\u00c3\u00a9', 'caf\u00e9'],
  ['a percent-encoded text', true, 'caf%C3%A9', 'caf\u00e9'],
  ['a decomposed text', true, 'cafe\u0301', 'caf\u00e9'],
  ['the composed form of a decomposed token', true, 'caf\u00e9', 'cafe\u0301'],
  ['a literal percent sign beside an accent', true, '\u00e9%41', '\u00e9%41'],
  ['a text without the accent', false, 'cafe', 'caf\u00e9'],
  ['a prefix', false, 'caf', 'caf\u00e9'],
  ['invalid percent-encoding', false, 'caf%', 'caf\u00e9'],
  ['an empty text', false, '', 'caf\u00e9'],
])('%s matches the access token: %s', (_, expected, text, token) => {
  expect(matchesAccessToken(text, token)).toBe(expected)
})

test('stored hashes and token ids match fixed vectors', () => {
  expect(hashWithAccessToken('text', 'token')).toBe('8907d530eeece80975603eb260e820648e52da40a3b83e964292bb6d4bbb8085')
  expect(tokenIdOf('token')).toBe('e52782ee')
})
