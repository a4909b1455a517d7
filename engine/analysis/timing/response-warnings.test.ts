import { expect, test } from 'vitest'
import { catalogue } from '../stress/stress.fixture'
import { assumePace } from './measure-pace'
import { responseWarnings } from './response-warnings'

const respond = { id: 'reply', brick: 'respond', version: 1, config: { status: 200, withinMs: 20_000 } }
const warningsOn = (chain, step, known = {}) => responseWarnings([step], { pay: [{ chain }] }, catalogue, (id) => assumePace(id, known))

test('a response after a write warns if the chain’s finality takes longer than its timeout', () => {
  const after = { ...respond, after: 'pay' }
  expect(warningsOn('eip155:1', after)).toMatchObject([{ message: expect.stringMatching(/20\ss, .* on Ethereum takes about \d+\smin/) }])
  expect(warningsOn('eip155:1', respond)).toEqual([])
  expect(warningsOn('eip155:999999', after, { blockTimeMs: 1_000, finality: { tag: 'latest', confirmations: 2 } })).toEqual([])
})
