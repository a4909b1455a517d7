import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each([
  [1, 'text', 'corrected'],
  [1, 'decimal', 'same'],
  [2, 'text', 'same'],
])('the mode in version %i of a %s is %s', (version, as, verdict) => {
  expect(migrate(storedAt(version, { fields: [{ name: 'city', take: 'mode', as }] }, { inputs: { value: 'json' } })).verdict).toBe(verdict)
})
