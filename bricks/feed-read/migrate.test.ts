import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('writes out the former finality, and the examples of a version that ran with them', () => {
  expect(migrate(storedAt(3, {}))).toEqual({ verdict: 'same', settings: { finality: 'finalized' } })
  expect(migrate(storedAt(2, { finality: 'safe' })).settings).toMatchObject({ finality: 'safe', pair: 'ETH/USD' })
})

it('corrects the block of version 1, and reads no limits where the signed requests have no room for them', () => {
  expect(migrate(storedAt(1, {})).verdict).toBe('corrected')
  expect(migrate(storedAt(1, { block: 'safe' }))).toMatchObject({ verdict: 'same', settings: { checkLimits: false } })
  expect(migrate(storedAt(1, { block: 'safe', onFailure: 'value' })).verdict).toBe('corrected')
})
