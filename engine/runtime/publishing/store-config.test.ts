import { expect, test } from 'vitest'
import { readStoreConfig } from './store-config'

const KEY = 'planted-key-0123456789'
const pinata = { to: 'ipfs', service: 'pinata', pinataJwt: KEY }
const s3 = { to: 'ipfs', service: 's3', url: 'https://s3.example.com/bucket', accessKey: KEY, secretKey: KEY }

test('keys become secrets that are bound to the service’s host', () => {
  const { settings, secrets } = readStoreConfig({
    to: 'ipfs',
    nodeUrl: 'https://node.example.com:5001',
    nodeAuthorization: `Bearer ${KEY}`,
  })
  expect(settings.nodeAuthorization).toBe('Bearer {secret:PUBLISHING_NODEAUTHORIZATION}')
  expect(secrets).toEqual([{ name: 'PUBLISHING_NODEAUTHORIZATION', value: KEY, hosts: ['node.example.com:5001'] }])
})

test('a reference to one of the owner’s secrets stays a reference', () => {
  expect(readStoreConfig({ ...pinata, pinataJwt: '{secret:MINE}' })).toMatchObject({
    settings: { pinataJwt: '{secret:MINE}' },
    secrets: [],
  })
})

test.each([
  ['to', { to: 'object' }],
  ['nodeUrl', { to: 'ipfs' }],
  ['pinataJwt', { ...pinata, pinataJwt: '' }],
  ['pinataJwt', { ...pinata, pinataJwt: 'short' }],
  ['pinataJwt', { ...pinata, pinataJwt: `${KEY}\nmore` }],
  ['pinataUrl', { ...pinata, pinataUrl: KEY }],
  ['gateway', { ...pinata, gateway: `https://ipfs.example.com/?token=${KEY}` }],
  ['gateway', { ...pinata, gateway: 'javascript:alert(1)' }],
  ['url', { ...s3, url: `https://user:${KEY}@s3.example.com/bucket` }],
  ['url', { ...s3, url: 'https://s3.example.com/bucket/{{run}}.json' }],
  ['secretKey', { ...s3, secretKey: '' }],
])('an invalid %s is named, and no value is quoted', (setting, config) => {
  expect(() => readStoreConfig(config)).toThrow(expect.objectContaining({ code: 'publishing_store_invalid' }))
  expect(() => readStoreConfig(config)).toThrow(`(${setting})`)
  expect(() => readStoreConfig(config)).not.toThrow(KEY)
})
