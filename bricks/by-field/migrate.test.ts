import { expect, it } from 'vitest'
import { storedBrick } from '../kit/definition/migrate.fixture'
import { migrate } from './migrate'

it.each([
  [1, 'text', 'corrected'],
  [1, 'decimal', 'same'],
  [2, 'text', 'same'],
])('the mode in version %i of a %s is %s', (version, as, verdict) => {
  expect(migrate(storedBrick(version, { fields: [{ name: 'city', take: 'mode', as }] }, { value: 'json' })).verdict).toBe(verdict)
})
