import { expect, test, vi } from 'vitest'
import { findCredentials, hashSecret, hasSecretFormat } from './credential-rows'

const HEX = 'a0'.repeat(32)

test.each([
  ['session', '64 hex digits', true, HEX],
  ['invitation', '64 hex digits', true, HEX],
  ['token', 'its prefix', true, `phat_${HEX}`],
  ['link', 'its prefix', true, `phatlink_${HEX}`],
  ['session', '63 hex digits', false, HEX.slice(1)],
  ['session', '65 hex digits', false, `${HEX}0`],
  ['session', 'upper case', false, HEX.toUpperCase()],
  ['session', 'a letter that is not hex', false, `g${HEX.slice(1)}`],
  ['session', 'a token’s prefix', false, `phat_${HEX}`],
  ['token', 'no prefix', false, HEX],
  ['link', 'a token’s prefix', false, `phat_${HEX}`],
] as const)('a secret of kind %s with %s is well-formed: %s', (kind, _, expected, text) => {
  expect(hasSecretFormat(kind, text)).toBe(expected)
})

test('a secret is stored as its SHA-256 hash', () => {
  expect(hashSecret('abc')).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
})

test('a request without credentials needs no database', async () => {
  vi.stubEnv('DATABASE_URL', '')
  expect(await findCredentials('link', [])).toEqual([])
})
