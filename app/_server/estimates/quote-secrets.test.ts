import { expect, test } from 'vitest'
import sources from '@/bricks/sources'
import { namedClientsOf, secretStateOf } from './quote-secrets'

test.each([
  ['fund', [{ name: 'KEY', clientId: 'fund' }]],
  ['{secret:ID}', []],
])('the client ID %s ties these secrets to the owner’s client: %j', (clientId, expected) => {
  const request = { url: 'https://a.example', auth: 'oauth2', authValue: '{secret:KEY}', tokenUrl: 'https://a.example/token', clientId }
  const confirmed = { value: { as: 'decimal', path: '$.price', type: 'number' } }
  const config = sources.config.parse({ sources: [{ name: 'A', format: 'json', request, confirmed }] })
  expect(namedClientsOf({ brick: sources.id, version: sources.version, config })).toEqual(expected)
})

const keyFor = (...hosts) => [{ name: 'KEY', hosts }]

test.each([
  ['ready if it is set for all hosts', keyFor('a', 'b'), keyFor('a', 'b', 'c'), { state: 'ready' }],
  ['not ready if it lacks one host', keyFor('a', 'b'), keyFor('a'), { state: 'host' }],
  ['missing if it is not set', keyFor('a', 'b'), [], { state: 'missing' }],
  ['unknown to anybody but its owner', keyFor('a', 'b'), null, { state: 'unknown' }],
  ['the operators’ own if only nodes send it', [], [], { state: 'unknown', isOperatorsOwn: true }],
])('a quoted secret is %s', (_, ownersNeeds, known, expected) => {
  expect(secretStateOf('KEY', ownersNeeds, known)).toEqual(expected)
})
