import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { secretNeeds } from '../../workflow/bundle/secret-needs'
import { catalogueOf, findBrick } from '../../workflow/compile/resolve'
import { callsIn, exceededLimit, isCallRefused, isHostRefused, missingCapabilities, operatorNeeds } from './operator-needs'

const catalogue = catalogueOf(bricks)
const owner = `0x${'11'.repeat(20)}` as const

function step(brick: string, given: object): BundleStep {
  const { kind, config } = findBrick(catalogue, brick, 1)
  return { id: brick, brick, version: 1, kind, part: 'head', config: config.parse(given), inputs: {} }
}

const content = {
  plan: {
    steps: [
      step('webhook', { secret: '{secret:HOOK}' }),
      step('http-fetch', { url: 'https://prices.example/?key={secret:PRICES}' }),
      step('notify', { url: 'https://hooks.example/{secret:ALERTS}' }),
    ],
  },
  permissions: { hosts: ['prices.example'], chainsRead: ['eip155:1'] },
} as BundleContent
const needs = operatorNeeds(content, { targets: { write: [{ chain: 'eip155:10', contract: 'feed' }] } }, owner, catalogue)

test('nodes need the secrets of the sources, and the installation those of the trigger and the effects', () => {
  expect(needs.secrets).toEqual([{ name: 'PRICES', hosts: ['prices.example'] }])
  expect(secretNeeds(content, catalogue, 'installation').map(({ name }) => name)).toEqual(['ALERTS', 'HOOK'])
})

test('a node needs the chains that are read and written, and a secret of this owner for each of its hosts', () => {
  const secret = { owner, name: 'PRICES', hosts: ['prices.example'] }
  const about = {
    program: '1.0.0',
    bricks: { webhook: [1], 'http-fetch': [1], notify: [1] },
    chains: ['eip155:1', 'eip155:10'],
    owners: [owner],
    secrets: [secret],
  }
  expect(missingCapabilities(about, needs)).toEqual([])
  expect(missingCapabilities({ ...about, chains: [] }, needs)).toEqual(['an RPC URL for eip155:1', 'an RPC URL for eip155:10'])
  expect(missingCapabilities({ ...about, secrets: [{ ...secret, owner: '0x22' }] }, needs)).toEqual(['the secret PRICES'])
  expect(missingCapabilities({ ...about, secrets: [{ ...secret, hosts: [] }] }, needs)).toEqual(['the secret PRICES for prices.example'])
})

test('a node must allow the private hosts of the sources and refuse no host, if it reports them', () => {
  const steps = [step('http-fetch', { url: 'http://127.0.0.1:4241/' }), { ...step('notify', { url: 'http://127.0.0.1:9/' }), part: 'tail' }]
  const permissions = { hosts: ['127.0.0.1:4241', 'api.prices.example:8443'], chainsRead: [] }
  const local = operatorNeeds({ plan: { steps }, permissions } as unknown as BundleContent, { targets: {} }, owner, catalogue)
  const node = { program: '1.0.0', bricks: { 'http-fetch': [1], notify: [1] }, chains: [], owners: [owner], secrets: [] }
  expect(missingCapabilities(node, local)).toEqual([])
  expect([local.privateHosts, needs.privateHosts]).toEqual([['127.0.0.1:4241'], []])
  expect(missingCapabilities({ ...node, allowedHosts: ['127.0.0.1:4241'], refusedHosts: ['ices.example'] }, local)).toEqual([])
  expect(missingCapabilities({ ...node, allowedHosts: [], refusedHosts: ['prices.example'] }, local)).toEqual([
    'a policy that allows the host api.prices.example:8443',
    '127.0.0.1:4241 in its PHAT_ALLOW_HOSTS',
  ])
})

test('for a Substrate chain, a node needs an RPC URL and a policy that allows the calls', () => {
  const chain = `polkadot:${'45'.repeat(16)}`
  const substrate = {
    owner,
    bricks: [],
    release: '0.6.0',
    chains: [chain],
    calls: ['Balances.transfer_keep_alive'],
    secrets: [],
    hosts: [],
    privateHosts: [],
  }
  const node = { program: '1.0.0', bricks: {}, chains: [], owners: [owner], secrets: [] }
  expect(missingCapabilities(node, substrate)).toEqual([`an RPC URL for ${chain}`])
  expect(missingCapabilities({ ...node, chains: [chain], refusedCalls: ['Balances'] }, substrate)).toEqual([
    'a policy that allows the call Balances.transfer_keep_alive',
  ])
})

const NOTHING = {
  owner,
  release: '0.6.0',
  bricks: [],
  chains: [],
  calls: [],
  secrets: [],
  hosts: [],
  privateHosts: [],
  needsEnclave: false,
}
const NODE = { program: '1.0.0', bricks: { round: [1] }, chains: [], owners: 'any', secrets: [] }

test.each([
  ['that has never connected', null, {}, ['a node that has connected']],
  ['that is too old', { ...NODE, program: '0.5.0' }, {}, [expect.stringContaining('an upgrade')]],
  ['outside an enclave', NODE, { needsEnclave: true }, ['an enclave']],
  ['in an enclave', { ...NODE, features: ['in-enclave'] }, { needsEnclave: true }, []],
  ['that serves any owner', NODE, {}, []],
  ['that serves other owners', { ...NODE, owners: ['0x22'] }, {}, ['this owner in its policy']],
  ['without a brick', NODE, { bricks: [{ id: 'median', version: 1 }] }, ['version 1 of the brick median']],
  ['without a brick’s version', NODE, { bricks: [{ id: 'round', version: 2 }] }, ['version 2 of the brick round']],
  [
    'that refuses a host, even one with a final dot,',
    { ...NODE, refusedHosts: ['a.example'] },
    { hosts: ['a.example.', 'a.example..:443'] },
    ['a policy that allows the host a.example.', 'a policy that allows the host a.example..:443'],
  ],
  [
    'with a secret for one of two hosts',
    { ...NODE, secrets: [{ owner, name: 'KEY', hosts: ['a.example'] }] },
    { secrets: [{ name: 'KEY', hosts: ['a.example', 'b.example'] }] },
    ['the secret KEY for b.example'],
  ],
  [
    'with another secret',
    { ...NODE, secrets: [{ owner, name: 'OTHER', hosts: [] }] },
    { secrets: [{ name: 'KEY', hosts: [] }] },
    ['the secret KEY'],
  ],
])('what a node %s lacks is listed', (_, about, needed, missing) => {
  expect(missingCapabilities(about, { ...NOTHING, ...needed })).toEqual(missing)
})

test.each([
  [{ requestsPerDay: 10, totalRequestsPerDay: 20 }, 1, []],
  [{ requestsPerDay: 9 }, 1, ['a requestsPerDay of at least 10 for this owner’s schedules (it has 9)']],
  [{ totalRequestsPerDay: 19 }, 1, ['a totalRequestsPerDay of at least 20 for all owners’ schedules (it has 19)']],
  [{ requestsPerDay: 9 }, 0, []],
  [{ requestsPerDay: 9 }, -1, []],
])('with the limits %j, a version that adds %i requests lacks %j', (limits, added, missing) => {
  const load = { added, owner: { least: 10, most: 99 }, total: { least: 20, most: 99 } }
  expect(missingCapabilities({ ...NODE, ...limits }, NOTHING, load)).toEqual(missing)
})

test.each([
  ['*', true],
  ['balances', true],
  ['balances.transferKeepAlive', true],
  ['Balances.transfer', false],
  ['Assets', false],
])('a policy that refuses %s refuses Balances.transfer_keep_alive: %s', (refused, isRefused) => {
  expect(isCallRefused('Balances.transfer_keep_alive', ['System', refused])).toBe(isRefused)
})

test('a policy refuses a host and its subdomains', () => {
  expect(['a.example', 'api.a.example', 'aa.example'].map((host) => isHostRefused(host, ['b.example', 'a.example']))).toEqual([
    true,
    true,
    false,
  ])
})

test('a node needs the calls of the terms and of the bundle', () => {
  expect(callsIn({ chains: { a: { calls: ['A.a'] }, b: {} } }, { permissions: { calls: ['B.b', 'A.a'] } })).toEqual(['A.a', 'B.b'])
  expect(callsIn({ chains: { a: { calls: ['A.a'] } } })).toEqual(['A.a'])
})

test('a node needs each version of each brick, and the calls that the bundle permits', () => {
  const steps = [1, 2, 1].map((version) => ({ brick: 'round', version, part: 'head', config: {}, inputs: {} }))
  const permissions = { hosts: [], chainsRead: [], calls: ['A.a'] }
  expect(operatorNeeds({ plan: { steps }, permissions }, { targets: {} }, owner, catalogue)).toEqual({
    ...NOTHING,
    bricks: [1, 2].map((version) => ({ id: 'round', version })),
    calls: ['A.a'],
  })
})

test.each(['requestsPerDay', 'totalRequestsPerDay'])(
  'the upper estimate of a load can exceed %s when the lower one does not',
  (setting) => {
    const load = { added: 1, owner: { least: 10, most: 99 }, total: { least: 10, most: 99 } }
    expect(['least', 'most'].map((estimate) => exceededLimit({ [setting]: 50 }, load, estimate)?.setting)).toEqual([undefined, setting])
  },
)

test('a setting that was added without a new version needs nodes of the release that added it', () => {
  const releaseFor = (settings: object) => {
    const steps = [step('notify', { channel: 'discord', url: 'https://hooks.example/a', ...settings })]
    return operatorNeeds({ ...content, plan: { steps } }, { targets: {} }, owner, catalogue).release
  }
  expect([releaseFor({}), releaseFor({ skipConfirmation: true })]).toEqual(['0.6.0', '0.7.0'])
  const lacks = (program: string) => missingCapabilities({ ...NODE, program }, { ...NOTHING, release: '0.7.0' })
  expect([lacks('0.6.0'), lacks('0.7.0')]).toEqual([['an upgrade to Phat Bricks 0.7.0 or later'], []])
})
