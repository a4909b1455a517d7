import { expect, test } from 'vitest'
import { connectionOptionsOf } from './connection-options'
import { temporalSettingsFromEnv } from './settings'

const PEM = '-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----'

function optionsOf(env: Record<string, string>) {
  const settings = temporalSettingsFromEnv({ TEMPORAL_ADDRESS: 'temporal:7233', ...env })
  return settings && connectionOptionsOf(settings)
}

test('without an address, the other variables are ignored', () => {
  expect(temporalSettingsFromEnv({ TEMPORAL_ADDRESS: '', TEMPORAL_TLS: 'maybe' })).toBeUndefined()
})

test.each([
  ['temporal', 'temporal:7233'],
  ['phat.a1b2c.tmprl.example:443', 'phat.a1b2c.tmprl.example:443'],
  ['[::1]:7000', '[::1]:7000'],
])('the address %s is %s, in the namespace “default”', (given, address) => {
  expect(temporalSettingsFromEnv({ TEMPORAL_ADDRESS: given })).toEqual({ address, namespace: 'default' })
})

test('an API key or a TLS setting turns TLS on, unless TEMPORAL_TLS turns it off', () => {
  expect(optionsOf({})?.tls).toBe(false)
  expect(optionsOf({ TEMPORAL_TLS: 'true' })?.tls).toEqual({})
  expect(optionsOf({ TEMPORAL_API_KEY: 'key\n' })).toMatchObject({ apiKey: 'key', tls: {} })
  expect(optionsOf({ TEMPORAL_API_KEY: 'key', TEMPORAL_TLS: 'false' })).toMatchObject({ apiKey: 'key', tls: false })
  expect(optionsOf({ TEMPORAL_TLS_SERVER_CA_CERT_DATA: PEM })?.tls).toEqual({ serverRootCACertificate: Buffer.from(PEM) })
})

test.each([
  [{ TEMPORAL_ADDRESS: 'https://user:hush@temporal:7233' }, 'TEMPORAL_ADDRESS is not a host and port.'],
  [{ TEMPORAL_ADDRESS: 'temporal:99999' }, 'TEMPORAL_ADDRESS is not a host and port.'],
  [{ TEMPORAL_TLS: 'maybe' }, 'TEMPORAL_TLS is “maybe”.'],
  [{ TEMPORAL_TLS_CLIENT_CERT_DATA: PEM }, 'TEMPORAL_TLS_CLIENT_CERT_DATA is set, but the client’s key is not.'],
  [{ TEMPORAL_TLS_CLIENT_KEY_DATA: PEM, TEMPORAL_TLS_CLIENT_KEY_PATH: 'a' }, 'are both set'],
  [{ TEMPORAL_TLS_SERVER_CA_CERT_PATH: 'missing.pem' }, 'TEMPORAL_TLS_SERVER_CA_CERT_PATH names a file that cannot be read.'],
  [{ TEMPORAL_TLS_SERVER_CA_CERT_DATA: 'ca.pem' }, 'TEMPORAL_TLS_SERVER_CA_CERT_DATA is not in PEM format.'],
])('%j is rejected', (env, message) => {
  expect(() => optionsOf(env)).toThrow(expect.objectContaining({ code: 'settings_invalid', message: expect.stringContaining(message) }))
})
