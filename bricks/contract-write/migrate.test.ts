import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('gives each integer of version 1 its decimals, but not a time', () => {
  const settings = { signature: 'f(uint256 a, int256[] b, string s, uint64 at)', decimals: 4, decimalsOf: { b: 0 } }
  expect(migrate(storedAt(1, settings, { inputs: { at: 'time' } }))).toEqual({
    verdict: 'same',
    guessedInputTypes: true,
    settings: { signature: settings.signature, decimalsOf: { a: 4, b: 0 } },
  })
  expect(migrate(storedAt(1, {})).settings).toEqual({ signature: 'setPrice(uint256 price)', decimalsOf: { price: 8 } })
})

it('writes out the example only for a version that ran with it', () => {
  expect(migrate(storedAt(3, { mode: 'cre' })).settings).toEqual({ mode: 'cre', report: 'int256 value' })
  expect(migrate(storedAt(4, {})).settings).toEqual({})
})

it.each([{ signature: 'f(' }, { signature: 7 }, { decimalsOf: 7 }])('leaves the invalid %j to the compiler', (settings) => {
  expect(migrate(storedAt(1, settings)).settings).toMatchObject(settings)
})
