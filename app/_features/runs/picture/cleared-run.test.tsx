import { expect, test } from 'vitest'
import type { Run } from '@/app/_schemas'
import { sampleRuns } from '@/engine/protocol/record/sample-run.fixture'
import { cleared, hash, render } from '../run-page.fixture'
import { runTexts } from '../texts'

test('a partly settled run shows its remedy, and the slot that was not sent', () => {
  const last = { runId: hash, at: 9_000 }
  const failure = {
    slot: 1,
    chain: 'eip155:1',
    receiver: '0x',
    sent: false,
    code: 'delivery_reverted',
    message: '<b>no',
    remedy: 'Unlock it.',
  }
  const html = render(cleared, [
    ...sampleRuns.settled.filter(({ type }) => type.startsWith('settlement')),
    { ...last, seq: 98, type: 'settlement.failed', data: failure },
    {
      ...last,
      seq: 99,
      type: 'run.ended',
      data: { end: 'partly_settled', reason: failure.message, code: failure.code, remedy: failure.remedy },
    },
  ])
  for (const text of ['Partly settled', '&lt;b&gt;no', 'Unlock it.', 'delivery_reverted', runTexts.settlement.notSent])
    expect(html).toContain(text)
})

test('a cleared run says so and since when, and shows its value, why, and its settlement', () => {
  const html = render(cleared)
  for (const text of [
    'pruned on 2026-12-24',
    '3482.24',
    runTexts.settlement.transaction,
    runTexts.settlement.states.final,
    runTexts.cleared.evidence,
  ])
    expect(html).toContain(text)
  for (const absent of [runTexts.committee.title, runTexts.events.title, runTexts.verified.label, runTexts.onCanvas, 'have not arrived'])
    expect(html).not.toContain(absent)
})

test('a cleared run that agreed on nothing still says why', () => {
  const html = render(
    { ...cleared, status: 'refused', agreement: null },
    sampleRuns.refused.filter(({ type }) => type === 'run.ended'),
  )
  expect(html).toContain('Refused')
  expect(html).not.toContain(runTexts.agreed.title)
})

test('a whole run can be pinned once it has ended, and unpinned', () => {
  const whole = { ...cleared, clearedMs: null }
  expect(render(whole, sampleRuns.settled)).toContain(runTexts.pin.pin)
  expect(render({ ...whole, pinned: true }, sampleRuns.settled)).toContain(runTexts.pin.unpin)
})

test('a cleared run does not show one worker’s value as agreed', () => {
  const stepOf = (agreement: Run['agreement']) =>
    /<section aria-label="Agreement".*?<\/section>/.exec(render({ ...cleared, agreement }))?.[0]
  const picked = stepOf({ ...Object(cleared.agreement), unverified: ['median'] })
  expect(picked).toContain(runTexts.agreed.unverified)
  expect(picked).not.toMatch(/Agreed value|aria-label="done"/)
  expect(stepOf(cleared.agreement)).toMatch(/aria-label="done".*Agreed value/)
})
