import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each<[number, string, string, string]>([
  [1, 'return Object.entries(inputs.value)[0][0]', 'text', 'corrected'],
  [1, 'for (const key in inputs.value) return key', 'text', 'corrected'],
  [1, 'return inputs.value', 'json', 'corrected'],
  [1, 'for (const one of inputs.value) return one', 'decimal', 'same'],
  [2, 'return Object.keys(inputs.value)', 'json', 'same'],
])('version %i with “%s” as %s is %s', (version, code, output, verdict) => {
  expect(migrate(storedAt(version, { code, output }))).toMatchObject({ verdict, settings: { code, output } })
})
