import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('writes out the value that an empty Constant had', () => {
  expect(migrate(storedAt(1, {}))).toEqual({ verdict: 'same', settings: { value: '1' } })
})

it.each([
  ['decimal(USD)', '0.90', 'same'],
  ['time', '1893456000000', 'same'],
  ['time', '1893456000', 'reinterpreted'],
  ['time', '0x2105', 'reinterpreted'],
  ['list<time>', '[5000, 3000]', 'reinterpreted'],
  ['address(evm)', '0xABcdEFABcdEFabcdEfAbCdefabcdeFABcDEFabCE', 'reinterpreted'],
  ['decimal', 'ninety', 'same'],
  ['no type', '1', 'same'],
])('keeps the %s %s, which is %s', (type, value, verdict) => {
  expect(migrate(storedAt(1, { type, value }))).toMatchObject({ verdict, settings: { type, value } })
})

it('respells a value whose notation is now refused', () => {
  const { verdict, settings } = migrate(storedAt(1, { type: 'time', value: '0x1b8dac5b400' }))
  expect([verdict, settings.value]).toEqual(['same', '2030-01-01T00:00:00Z'])
})
