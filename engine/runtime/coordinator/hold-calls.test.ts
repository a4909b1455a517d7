import { expect, test } from 'vitest'
import { runKindSchema } from '../../protocol/record/run-status'
import { callsAccountedFor, judgeHeldRun, splitHeldCalls } from './hold-calls'

const HELD = { code: 'calls_held', message: 'Held.', remedy: 'Look.', repeated: [] }
const REPEATS = { code: 'call_repeats', message: 'Repeated.', remedy: 'Check.', repeated: [{ hash: '0x01' }] }

test('a held run opens an item if no later run brings its input again', () => {
  const withItem = runKindSchema.options.filter((kind) => judgeHeldRun(kind, [HELD], 1).hasItem)
  expect(withItem).toEqual(['form', 'message', 'event', 'call_retry', 'event_retry'])
})

test.each([
  ['without holds', [], 1],
  ['with a held call and a feed', [HELD], 2],
  ['with a repeated call and a new one', [REPEATS], 2],
])('a run %s goes on', (_, holds, reportCount) => {
  expect(judgeHeldRun('message', holds, reportCount)).toBeUndefined()
})

test.each(runKindSchema.options)('a run of the kind %s that only repeats calls counts them as made, and opens an item', (kind) => {
  expect(judgeHeldRun(kind, [REPEATS], 1)).toMatchObject({ why: { code: 'call_repeats' }, isRepeat: true, hasItem: true })
})

test('a run with a repeated and a held call keeps the state, and names both', () => {
  const why = { code: 'calls_held', reason: 'Repeated. Held.', remedy: 'Look.' }
  expect(judgeHeldRun('message', [REPEATS, HELD], 2)).toEqual({ why, isRepeat: false, hasItem: true })
})

test.each([
  ['that has stored its state', {}, REPEATS.repeated],
  ['that keeps the state', { isRepeat: false }, []],
  ['whose state is not signed', { isSigned: false }, []],
  ['that another process has ended', { isEnded: false }, []],
])('the calls that are accounted for by a cancelled run %s', (_, facts, accounted) => {
  expect(callsAccountedFor([REPEATS], { isRepeat: true, isSigned: true, isEnded: true, ...facts })).toEqual(accounted)
})

test.each([
  ['signed', REPEATS.repeated],
  ['final', []],
])('only the held reports fail, and with a state that is stored when %s they account for %j', (stateStoredAt, accounted) => {
  const unsent = [0, 1].map((slot) => ({ report: { slot } }))
  expect(splitHeldCalls(unsent, new Map([[1, REPEATS]]), { stateStoredAt })).toMatchObject({
    free: [unsent[0]],
    events: [{ type: 'settlement.failed', data: { slot: 1, code: 'call_repeats', sent: false } }],
    accounted,
  })
})
