import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import * as server from '@/engine/server'
import * as views from '../deployments/operator-views'
import * as tokens from '../deployments/warnings/token-warnings'
import { stubInstallation } from '../testing/stand-ins.fixture'
import { canCarryState, quoteOperators } from './quote-operators'
import { operatorWarnings } from './quote-warnings'

const [owner, other] = [1, 2].map((n) => numberToHex(n, { size: 20 }))
const current = { features: [server.CARRIED_STATE.name] }

test.each([
  ['to current nodes, whatever other nodes run', {}, true],
  ['to a committee with one older node', { committee: { operators: [{ address: 'new' }, { address: 'old' }] } }, false],
  ['to simulated workers', { committee: { n: 4 } }, false],
  ['for a workflow without state', { brick: 'interval' }, false],
  ['before there is a state', { hasState: false }, false],
])('state is carried only if every named node can read it: %s', async (_, given, expected) => {
  const { committee = { operators: [{ address: 'new' }] }, brick = 'deviation', hasState = true } = given
  const nodes = [
    { address: 'new', about: current },
    { address: 'old', about: {} },
  ]
  stubInstallation({ hasStateToCarry: async () => hasState, listOperators: async () => nodes })
  expect(await canCarryState('d', { plan: { steps: [{ brick, version: 1 }] } }, { committee })).toBe(expected)
})

test.each([
  [true, 'keeps the workflow’s state'],
  [undefined, 'empties the workflow’s state'],
])('with carriesState %s, the change to operators says that it %s', (carriesState, words) => {
  expect(operatorWarnings([{ isNamed: true, isOnline: true, lacks: [] }], true, carriesState).at(-1).message).toContain(words)
})

test.each([
  ['it for all hosts', { owner, hosts: ['a', 'b'] }, undefined],
  ['it for other hosts, which stay', { owner, hosts: ['c', 'a'] }, ['c', 'a', 'b']],
  ['another owner’s', { owner: other, hosts: ['a', 'b'] }, ['a', 'b']],
])('a node gets a command for a secret that it lacks: it has %s', async (_, held, hosts) => {
  const node = { address: 'node', about: { secrets: [{ name: 'KEY', ...held }] } }
  stubInstallation({ listOperators: async () => [node], readNodeLoads: async () => undefined })
  vi.spyOn(server, 'operatorNeeds').mockReturnValue({ secrets: [{ name: 'KEY', hosts: ['a', 'b'] }] })
  vi.spyOn(server, 'missingCapabilities').mockReturnValue([])
  vi.spyOn(tokens, 'tokenWarnings').mockReturnValue([])
  for (const name of ['recoveryWarnings', 'runtimeWarnings']) vi.spyOn(views, name).mockResolvedValue([])
  const { operators } = await quoteOperators({ content: {}, owner }, { committee: { n: 4 }, targets: {} })
  expect(operators[0].commands).toEqual(hosts && [server.setSecretCommand({ name: 'KEY', hosts }, owner)])
})
