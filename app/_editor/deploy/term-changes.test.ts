import { expect, it } from 'vitest'
import type { DeploymentTerms } from '@/engine/core'
import type { DeployForm } from './deploy-form'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms, someOperators } from './sheet.fixture'
import { listTermChanges } from './term-changes'

const changes = (form: Partial<DeployForm>, running: DeploymentTerms = runningTerms) =>
  listTermChanges(running, formOf(form, running), [localChain]).map(({ text }) => text)

it('lists changed terms', () => {
  expect(changes({})).toEqual([])
  expect(changes({ n: 4, regions: ['Asia'] })).toEqual(['Workers: 7 → 4', 'Regions: Any region → Asia'])
})

it('lists a changed controller, history, group and state', () => {
  expect(changes({ chains: { [LOCAL]: { controller: addressOfByte(9), keepsAll: true, group: true } }, state: 'empty' })).toEqual([
    `Controller on Local chain: Nobody → ${addressOfByte(9)}`,
    'History on Local chain: Last 16 rounds → Full history',
    'Feed group on Local chain: No → Yes',
    'State: starts again from empty',
  ])
})

it('lists a changeover with its operators and its empty state', () => {
  expect(changes({ runBy: 'operators', operators: someOperators(1) })).toEqual([
    'Who runs it: Simulated workers → Named operators',
    `Operator added: A, ${addressOfByte(1)}`,
    'State: starts again from empty',
  ])
})

it('lists a new key under an old name as one operator added and one removed', () => {
  const operators = [...someOperators(3), { name: 'D', address: addressOfByte(9) }]
  expect(changes({ operators }, { ...runningTerms, committee: { operators: someOperators(4) } })).toEqual([
    `Operator added: D, ${addressOfByte(9)}`,
    `Operator removed: D, ${addressOfByte(4)}`,
  ])
})
