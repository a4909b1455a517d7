import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import * as server from '@/engine/server'
import { canCarryState, secretCommands } from './quote-operators'
import { operatorWarnings } from './quote-warnings'

const [owner, other] = [1, 2].map((n) => numberToHex(n, { size: 20 }))

test.each([
  ['simulated workers', 'deviation', { n: 4 }],
  ['operators, in a workflow without state', 'interval', { operators: [{ address: 'new' }] }],
])('no state is carried to %s', async (_, brick, committee) => {
  expect(await canCarryState(owner, { plan: { steps: [{ brick, version: 1 }] } }, { committee })).toBe(false)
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
])('a node gets a command for a secret that it lacks: it has %s', (_, held, hosts) => {
  const commands = secretCommands([{ name: 'KEY', hosts: ['a', 'b'] }], owner, [{ name: 'KEY', ...held }])
  expect(commands).toEqual(hosts ? [server.setSecretCommand({ name: 'KEY', hosts }, owner)] : [])
})
