import { expect, test, vi } from 'vitest'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import * as advance from './advance'
import * as blocked from './blocked-feeds'
import * as endFacts from './end-facts'
import { finishIfSettled, joinSentences, settledReason } from './finish'
import * as load from './load'
import * as items from './open-items'
import * as outcome from './outcome'
import * as policy from './policy'
import * as slotResults from './results/slot-results'
import * as review from './safe/review-batches'
import * as late from './state'
import * as state from './state'

test('a reason ends with a full stop where something follows it, and stays as it is where nothing does', () => {
  const missed = '3 earlier due times were missed while the engine was down.'
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', missed])).toBe(`moved 0.2 % ≥ 0.1 %. ${missed}`)
  expect(joinSentences(['The price moved.', missed])).toBe(`The price moved. ${missed}`)
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', ''])).toBe('moved 0.2 % ≥ 0.1 %')
  expect(joinSentences(['', missed])).toBe(missed)
})

test.each([
  ['has reverted', 'delivery_reverted', false, true],
  ['has another call in its slot', 'call_differs', true, false],
  ['cannot be compared with the one in its slot', 'call_unverified', true, false],
])('whether a run whose call %s stores its state, and whether later runs wait', async (_, code, isStored, isAwaited) => {
  const report = { slot: 0, report: { validUntil: 9n } }
  const slots = [{ report, state: 'failed', failure: { code, message: 'It failed.' } }]
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { status: 'settling', prepared: {} } })
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [report] })
  vi.spyOn(review, 'loadReviewedSlots').mockResolvedValue(slots)
  vi.spyOn(slotResults, 'loadSlotResults').mockResolvedValue(slots)
  vi.spyOn(policy, 'policyOfRun').mockReturnValue(policyOf('interval counter call'))
  vi.spyOn(late, 'withoutLateState').mockResolvedValue({})
  vi.spyOn(blocked, 'blockedFeedsAfter').mockReturnValue(undefined)
  vi.spyOn(state, 'statesOf').mockReturnValue({ states: [] })
  vi.spyOn(state, 'loadStateUse').mockResolvedValue('reserved')
  vi.spyOn(endFacts, 'loadEndFacts').mockResolvedValue({})
  vi.spyOn(items, 'openItemsOf').mockReturnValue({})
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  await finishIfSettled({ clock: { nowMs: () => 0 } }, '0x01')
  const [, { to, states, reason }] = advanceRun.mock.lastCall
  expect([to, states !== undefined, reason.includes('Later runs wait')]).toEqual(['failed', isStored, isAwaited])
})

test('the reports of a list have one summary', () => {
  const slots = [
    { paid: ['a'], skipped: [] },
    { paid: ['b'], skipped: ['c'] },
  ].map((review) => ({ state: 'delivered', report: {}, review }))
  expect(settledReason({ reason: '' }, slots).reason).toBe('Paid 2 items: a, b. Skipped 1 item that was already paid or marked as done: c.')
})
