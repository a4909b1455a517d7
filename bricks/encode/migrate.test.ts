import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('writes out the example for a format with types', () => {
  expect(migrate(storedAt(1, {})).settings).toEqual({ types: 'uint256 value' })
  expect(migrate(storedAt(2, { format: 'hex' })).settings).toEqual({ format: 'hex' })
})
