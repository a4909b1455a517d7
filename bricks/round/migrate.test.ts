import { expect, it } from 'vitest'
import { storedBrick } from '../kit/definition/migrate.fixture'
import { migrate } from './migrate'

it('writes out the two decimals of version 1', () => {
  expect(migrate(storedBrick(1, {}))).toEqual({ verdict: 'same', settings: { digits: 2 } })
  expect(migrate(storedBrick(1, { digits: 0 })).settings).toEqual({ digits: 0 })
})
