import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const withDefault = (key: string) => ({ table: { [key]: 'a' }, missing: 'default' })

it.each<[number, Record<string, unknown>, Record<string, string>, string]>([
  [2, { table: { '0.50': 'a' } }, { value: 'decimal' }, 'same'],
  [2, withDefault('0.50'), { value: 'decimal' }, 'corrected'],
  [2, withDefault('0.5'), { value: 'decimal' }, 'same'],
  [2, withDefault('MKR'), { value: 'text' }, 'same'],
  [1, withDefault('MKR'), { value: 'text' }, 'corrected'],
  [1, withDefault('0xAb5801a7d398351b8be11c439e05c5b3259aec9b'), { value: 'address(evm)' }, 'corrected'],
  [2, { as: 'time', table: { k: '1893456000' } }, { value: 'text' }, 'reinterpreted'],
  [2, { as: 'text' }, { value: 'text', table: 'json' }, 'corrected'],
  [2, { as: 'decimal' }, { value: 'text', table: 'json' }, 'same'],
])('version %i with %j and the wires %j is %s', (version, settings, types, verdict) => {
  expect(migrate(storedAt(version, settings, { inputs: types }))).toMatchObject({ verdict, settings })
})
