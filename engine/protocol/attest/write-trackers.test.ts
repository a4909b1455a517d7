import { expect, test } from 'vitest'
import { catalogue } from '../../analysis/backtest/workflows.fixture'
import { withWrites, writeTrackersOf } from './write-trackers'

const step = (id, kind, from, brick = 'round') => ({ id, kind, brick, version: 1, inputs: from ? { value: { node: from } } : {} })
const steps = [step('limit', 'state', undefined, 'jump-limit'), step('round', 'transform', 'limit'), step('send', 'effect', 'round')]

test('a tracker follows the writes that depend on it, or else the effects', () => {
  const unrelated = step('other', 'settle')
  expect(writeTrackersOf([...steps, unrelated], catalogue)).toMatchObject([{ id: 'limit', writesOnce: false, outputs: ['send'] }])
  expect(writeTrackersOf([...steps, unrelated, step('write', 'settle', 'round')], catalogue)).toMatchObject([{ outputs: ['write'] }])
  expect(writeTrackersOf([{ ...step('once', 'state', undefined, 'once'), config: {} }], catalogue)).toMatchObject([{ writesOnce: true }])
})

test('a tracker’s state changes only if it has one, and one of its outputs was made', () => {
  const trackers = [{ id: 'limit', outputs: ['a', 'b'], afterWrite: (state, timeMs) => [state, timeMs] }]
  expect(withWrites({ limit: 1 }, trackers, ['b'], 9)).toEqual({ limit: [1, 9] })
  expect(withWrites({ limit: 1 }, trackers, ['c'], 9)).toEqual({ limit: 1 })
  expect(withWrites({}, trackers, ['b'], 9)).toEqual({})
})
