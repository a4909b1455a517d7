import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('writes out the two decimals of version 1', () => {
  expect(migrate(storedAt(1, {}))).toEqual({ verdict: 'same', settings: { digits: 2 } })
  expect(migrate(storedAt(1, { digits: 0 })).settings).toEqual({ digits: 0 })
})
