import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const settingsOf = (by: string, type: string, ...whens: string[]) => ({
  by,
  type,
  cases: whens.map((when, at) => ({ name: `case${at}`, when })),
})

it.each([
  [1, 'value', 'decimal', ['1', '2.50'], 'same'],
  [2, 'value', 'text', ['buy', 'sell'], 'same'],
  [2, 'value', 'text', ['buy', '1.1'], 'corrected'],
  [2, 'value', 'time', ['0', '1893456000'], 'reinterpreted'],
  [1, 'formula', 'text', ['value == "MKR"'], 'corrected'],
  [2, 'formula', 'time', ['value >= 1893456000'], 'reinterpreted'],
])('version %i by %s of a %s with %j is %s', (version, by, type, whens, verdict) => {
  const settings = settingsOf(by, type, ...whens)
  expect(migrate(storedAt(version, settings, { inputs: { value: type } }))).toMatchObject({ verdict, settings })
})

it('keeps the result of a formula that counts in milliseconds', () => {
  expect(migrate(storedAt(2, settingsOf('formula', 'time', 'value / 1000 > 5')))).toEqual({
    verdict: 'same',
    settings: settingsOf('formula', 'time', 'unixMs(value) / 1000 > 5'),
  })
})
