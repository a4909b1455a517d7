import { expect, test } from 'vitest'
import { deploymentWith } from '../deployment.fixture'
import { actionOf } from './actions'
import { groupFindings } from './group-findings'

const held = (...accepted) => ({ health: { heldValues: accepted.map((isAccepted) => ({ isAccepted })) } })
const group = (fields) => ({ feedGroups: [{ chain: 'c', firstController: '0x01', ...fields }] })
const edit = { fix: { kind: 'edit', title: 'Change it' } }

test.each([
  ['a held value can be released', 'value_held', {}, held(true, false), true],
  ['an accepted value cannot', 'value_held', {}, held(true), false],
  ['a viewer cannot release', 'value_held', {}, { ...held(false), role: 'viewer' }, false],
  ['a viewer can fund', 'engine_down', { fix: { kind: 'fund' } }, { role: 'viewer' }, true],
  ['a viewer cannot use a test Safe', 'engine_down', { fix: { kind: 'test_safe' } }, { role: 'viewer' }, false],
  ['an admin can change a budget', 'budget_spent', {}, { isAdmin: true }, true],
  ['an editor cannot', 'budget_spent', {}, {}, false],
  ['a workflow can be fixed', 'engine_down', edit, { workflow: { id: 'w' } }, true],
  ['a deleted workflow cannot', 'engine_down', edit, { workflow: { id: 'w', deleted: true } }, false],
  ['a controller can unfreeze without a role', 'group_frozen', {}, { ...group(), role: 'viewer' }, true],
  ['a group that has given up its controller stays frozen', 'group_frozen', {}, group({ control: { controller: null } }), false],
])('a finding has a button only if it can work: %s', (_, cause, finding, { isAdmin = false, ...fields }, hasButton) => {
  const deployment = { ...deploymentWith({}), role: 'editor', ...fields }
  expect(actionOf({ cause, chain: 'c', ...finding }, { deployment, chains: [], isAdmin }) !== undefined).toBe(hasButton)
})

const keyOf = (secret) => ({ cause: 'source_gone', fix: { kind: 'replace_key', secret } })
const holdOf = (harm) => ({ cause: 'value_held', harm })

test.each([
  ['one key', [keyOf('A'), keyOf('A')], 1],
  ['two keys', [keyOf('A'), keyOf('B')], 2],
  ['holds that differ only in a number', [holdOf('It ends in 5 min.'), holdOf('It ends in 12 min.')], 1],
  ['holds that end in different ways', [holdOf('It ends in 5 min.'), holdOf('It needs a release.')], 2],
])('findings share a card only if one repair ends them: %s', (_, findings, cards) => {
  expect(groupFindings(findings)).toHaveLength(cards)
})
