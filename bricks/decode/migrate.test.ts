import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each([
  [1, { format: 'utf8' }, 'corrected'],
  [1, { format: 'hex', to: 'text' }, 'corrected'],
  [1, { format: 'hex' }, 'same'],
  [2, { format: 'utf8' }, 'same'],
])('judges version %i with %j as %s', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings))).toMatchObject({ verdict, settings })
})

it('writes out the example', () => {
  expect(migrate(storedAt(2, { format: 'abi' })).settings).toEqual({ format: 'abi', types: 'uint256 value' })
})
