import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('writes out the example entry, and keeps a chosen one', () => {
  expect(migrate(storedAt(1, {}))).toMatchObject({ verdict: 'same', settings: { entry: { pallet: 'Timestamp', name: 'Now' } } })
  expect(migrate(storedAt(1, { entry: null })).settings).toEqual({ entry: null })
})
