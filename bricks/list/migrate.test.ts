import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import { storedAt } from '../kit/stored-at.fixture'
import brick from '.'
import { migrate } from './migrate'

it('lets version 1 go on summing an empty list', async () => {
  const { verdict, settings } = migrate(storedAt(1, { operation: 'sum' }))
  expect([verdict, (await runBrick(brick, { config: settings, inputs: { value: [] } })).outputs.value]).toEqual(['same', '0'])
})

it.each<[number, Record<string, unknown>, string]>([
  [1, { operation: 'unique', items: 'text' }, 'corrected'],
  [1, { operation: 'filter', items: 'text', formula: 'item == "MKR"' }, 'corrected'],
  [1, { operation: 'unique' }, 'same'],
  [2, { operation: 'unique', items: 'text' }, 'same'],
  [2, { operation: 'filter', items: 'time', formula: 'item > 1893456000' }, 'reinterpreted'],
  [2, { operation: 'filter', items: 'time', formula: 'item > 1893456000000' }, 'same'],
])('version %i with %j is %s', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings))).toMatchObject({ verdict, settings })
})

it('keeps mapped times as numbers', () => {
  expect(migrate(storedAt(2, { operation: 'map', items: 'time' })).settings.formula).toBe('unixMs(item)')
})
