import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { POOL_ADDRESS } from '../../contracts/addresses.gen'
import { ssrfExemptionFor } from './allowed-addresses'
import { settingsFromEnv } from './settings'

const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-settings-'))
afterAll(() => rmSync(dir, { recursive: true }))
const address = `0x${'11'.repeat(20)}`
writeFileSync(path.join(dir, 'contracts.json'), JSON.stringify({ chainId: 31337, anchor: address, feedFactory: address, local: true }))
const set = { NODE_ENV: 'test', DATABASE_URL: 'postgres://localhost/x', PHAT_DIR: dir, CHAIN_RPC_URL: 'http://127.0.0.1:8545' } as const

test('an address of a chain without its http:// is named, and not repeated, for it may hold a key', () => {
  const env = {
    NODE_ENV: 'test',
    DATABASE_URL: 'postgres://localhost/x',
    PHAT_DIR: '/nowhere',
    CHAIN_RPC_URL: 'node.example.com/v3/a-key',
  } as const
  expect(() => settingsFromEnv(env)).toThrow(
    expect.objectContaining({
      code: 'settings_invalid',
      message: 'CHAIN_RPC_URL is not an HTTP URL.',
      remedy: expect.not.stringContaining('a-key'),
    }),
  )
})

test.each([
  ['PHAT_THREADS', '0'],
  ['PHAT_THREADS', 'two'],
  ['PHAT_HOST_RATE', 'fast'],
  ['PHAT_RUNS_AT_ONCE', '0'],
  ['PHAT_NETWORK_BLOCK_MS', '0.5'],
  ['PHAT_KEEP_DETAILS', '30'],
  ['PHAT_KEEP_DETAILS', '1 day'],
  ['PHAT_KEEP_DETAILS', '30 days,'],
  ['PHAT_KEEP_DETAILS', '0 runs'],
  ['PHAT_KEEP_DETAILS', '30 days, delete after 9 days'],
  ['PHAT_KEEP_DETAILS', '1 day, delete after 90 days'],
  ['PHAT_DEPLOYMENT_RUNS', '0'],
  ['PHAT_OWNER_RUNS', '1.5'],
  ['PHAT_MAX_BACKLOG', '0'],
  ['PHAT_FAULTS', '{lie:1}'],
  ['PHAT_FAULTS', '{"lies":1}'],
  ['PHAT_WORKER_FAULTS', '{"lie":-1}'],
  ['PHAT_WORKER_FAULTS', '{"lie":60,"crash":50}'],
])('%s that is “%s” is refused by its name', (name, value) => {
  const env = { ...set, [name]: value }
  expect(() => settingsFromEnv(env)).toThrow(expect.objectContaining({ code: 'settings_invalid', message: `${name} is “${value}”.` }))
})

test('PHAT_IGNORE_BODY_ERRORS takes hosts, and refuses a URL', () => {
  const parse = (text: string) => settingsFromEnv({ ...set, PHAT_IGNORE_BODY_ERRORS: text }).ignoreBodyErrors
  expect(parse('API.example.com, [::1]:8080,*')).toEqual(['api.example.com', '[::1]:8080', '*'])
  expect(() => parse('https://api.example.com/hook')).toThrow('PHAT_IGNORE_BODY_ERRORS has an entry that is not a host.')
})

test('however many threads there are, a host is asked as often as the manual says', () => {
  expect(settingsFromEnv({ ...set, PHAT_THREADS: '8' }).requestsPerHost).toBe(100)
})

test('an admin may let workers reach addresses that are not public', () => {
  expect(settingsFromEnv(set).allow).toEqual([])
  const PHAT_ALLOW_HOSTS = '127.0.0.1:8080, Prices.Internal:443,[::1]:9000'
  const { allow } = settingsFromEnv({ ...set, PHAT_ALLOW_HOSTS })
  expect(allow).toEqual(['127.0.0.1:8080', 'prices.internal:443', '::1:9000'])
  const passes = ssrfExemptionFor(allow)
  expect([passes('127.0.0.1', 8080), passes('::1', 9000), passes('127.0.0.1', 8081), passes('localhost', 8080)]).toEqual([
    true,
    true,
    false,
    false,
  ])
})

test.each(['127.0.0.1', 'http://127.0.0.1:8080', '127.0.0.1:99999', '*:80', '10.0.0.0/8:80'])('“%s” is no address to allow', (text) => {
  expect(() => settingsFromEnv({ ...set, PHAT_ALLOW_HOSTS: text })).toThrow(
    expect.objectContaining({ code: 'settings_invalid', message: `PHAT_ALLOW_HOSTS has “${text}”.` }),
  )
})

test.each([
  ['all', { days: null, runs: null }],
  ['30 days', { days: 30, runs: null }],
  ['1000 runs', { days: null, runs: 1000 }],
  ['30 days, 1000 runs', { days: 30, runs: 1000 }],
  ['30 days, 1000 runs, delete after 90 days', { days: 30, runs: 1000, deleteAfterDays: 90 }],
  ['delete after 10 days', { days: null, runs: null, deleteAfterDays: 10 }],
])('PHAT_KEEP_DETAILS may be “%s”', (text, retention) => {
  expect(settingsFromEnv({ ...set, PHAT_KEEP_DETAILS: text })).toMatchObject({ retention })
})

test('an empty variable is an unset one', () => {
  const unset = settingsFromEnv(set)
  expect(settingsFromEnv({ ...set, PHAT_THREADS: '', PHAT_FAULTS: '', PHAT_HOST_RATE: '', WORKERS_DATABASE_URL: '' })).toEqual(unset)
  expect(unset).toMatchObject({ threads: 2, faults: {}, requestsPerHost: 100 })
})

test('PHAT_POOL names a pool on a chain, or turns off the local chain’s', () => {
  expect(settingsFromEnv(set).pool).toEqual({ chain: 'eip155:31337', address: POOL_ADDRESS })
  const pool = '0x5FbDB2315678afecb367f032d93F642f64180aa3'
  expect(settingsFromEnv({ ...set, PHAT_POOL: `eip155:1:${pool}` }).pool).toEqual({ chain: 'eip155:1', address: pool.toLowerCase() })
  expect(settingsFromEnv({ ...set, PHAT_POOL: 'off' }).pool).toBeUndefined()
})

test.each([address, 'eip155:1', 'eip155:1:0x11', 'eip155:1:0x5FbDB2315678afecb367f032d93F642f64180aA3'])('“%s” names no pool', (text) => {
  expect(() => settingsFromEnv({ ...set, PHAT_POOL: text })).toThrow(expect.objectContaining({ code: 'settings_invalid' }))
})
