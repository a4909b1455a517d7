import { expect, test, vi } from 'vitest'
import sources from '@/bricks/sources'
import * as core from '@/engine/core'
import * as sessions from '../access/owner-session'
import { stubInstallation } from '../testing/stand-ins.fixture'
import { namedClientsOf, quoteSecrets } from './quote-secrets'

test.each([
  ['fund', [{ name: 'KEY', clientId: 'fund' }]],
  ['{secret:ID}', []],
])('the client ID %s ties these secrets to the owner’s client: %j', (clientId, expected) => {
  const request = { url: 'https://a.example', auth: 'oauth2', authValue: '{secret:KEY}', tokenUrl: 'https://a.example/token', clientId }
  const confirmed = { value: { as: 'decimal', path: '$.price', type: 'number' } }
  const config = sources.config.parse({ sources: [{ name: 'A', format: 'json', request, confirmed }] })
  expect(namedClientsOf({ brick: sources.id, version: sources.version, config })).toEqual(expected)
})

test.each([
  ['ready if it is set for all hosts', { hosts: ['a', 'b', 'c'] }, { state: 'ready' }],
  ['not ready if it lacks one host', { hosts: ['a'] }, { state: 'host' }],
  ['missing if it is not set', {}, { state: 'missing' }],
  ['unknown to anybody but its owner', { hosts: ['a', 'b'], caller: 'stranger' }, { state: 'unknown' }],
  ['the operators’ own if only nodes send it', { hasOperators: true }, { state: 'unknown', isOperatorsOwn: true }],
  ['needed only for the installation’s hosts with operators', { hasOperators: true, hosts: ['a'], own: ['a'] }, { state: 'ready' }],
])('a quoted secret is %s', async (_, { hosts, caller = 'owner', hasOperators = false, own }, expected) => {
  const needsOf = (hosts) => (hosts ? [{ name: 'KEY', hosts }] : [])
  stubInstallation({ listSecrets: async () => needsOf(hosts) })
  vi.spyOn(sessions, 'findSignedInOwner').mockResolvedValue(caller)
  vi.spyOn(core, 'secretNeeds').mockImplementation((_content, _catalogue, side) => needsOf(side === 'installation' ? own : ['a', 'b']))
  expect(await quoteSecrets({ plan: { steps: [] } }, 'owner', hasOperators, {})).toEqual([{ name: 'KEY', hosts: ['a', 'b'], ...expected }])
})
