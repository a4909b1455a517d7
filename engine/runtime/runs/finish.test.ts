import { expect, test } from 'vitest'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import { hasUsedStateSlot, isDeliveryAwaited, joinSentences, settledReason } from './finish'
import { ruleOf } from './policy'

test('a reason ends with a full stop where something follows it, and stays as it is where nothing does', () => {
  const missed = '3 earlier due times were missed while the engine was down.'
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', missed])).toBe(`moved 0.2 % ≥ 0.1 %. ${missed}`)
  expect(joinSentences(['The price moved.', missed])).toBe(`The price moved. ${missed}`)
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', ''])).toBe('moved 0.2 % ≥ 0.1 %')
  expect(joinSentences(['', missed])).toBe(missed)
})

const counting = policyOf('interval counter call')
const failedSlot = (code) => ({ report: { slot: 0 }, state: 'failed', failure: { code } })
const timing = { stateStoredAt: ruleOf(counting, [{ slot: 0 }]).stateStoredAt, untilMs: 9, nowMs: 0 }

test.each([
  ['has reverted', 'delivery_reverted', false, true],
  ['has another call in its slot', 'call_differs', true, false],
  ['cannot be compared with the one in its slot', 'call_unverified', true, false],
])('whether a run whose call %s stores its state, and whether later runs wait', (_, code, isStored, isAwaited) => {
  const slots = [failedSlot(code)]
  expect([hasUsedStateSlot(counting, slots), isDeliveryAwaited({}, slots, timing)]).toEqual([isStored, isAwaited])
})

test('a used slot stores no state that its write does not commit', () => {
  expect(hasUsedStateSlot(policyOf('interval feed'), [{ report: { slot: 0 }, state: 'delivered' }])).toBe(false)
})

test.each([
  ['until it expires', {}, { nowMs: 8 }, true],
  ['once it has expired', {}, { nowMs: 9 }, false],
  ['if the state was stored with its signatures', {}, { stateStoredAt: 'signed' }, false],
  ['if its run lets the next one start', { letsNextStart: true }, {}, false],
])('whether a reverted call is awaited %s', (_, run, change, isAwaited) => {
  expect(isDeliveryAwaited(run, [failedSlot('delivery_reverted')], { ...timing, ...change })).toBe(isAwaited)
})

test('the reports of a list have one summary', () => {
  const slots = [
    { paid: ['a'], skipped: [] },
    { paid: ['b'], skipped: ['c'] },
  ].map((review) => ({ state: 'delivered', report: {}, review }))
  expect(settledReason({ reason: '' }, slots).reason).toBe('Paid 2 items: a, b. Skipped 1 item that was already paid or marked as done: c.')
})
