import { expect, test, vi } from 'vitest'
import * as advance from '../runs/advance'
import { createProgressWriter } from './observe-progress'
import * as outage from './outage'

test('a run waits for a precondition only while its members retry', async () => {
  vi.spyOn(outage, 'whyRetried').mockReturnValueOnce('The chain is down.').mockReturnValue(undefined)
  const stored = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const run = { status: 'observing', prepared: { targets: {}, note: '' } }
  const { show } = createProgressWriter({ clock: { nowMs: () => 0 } }, { run }, { answers: [], refusals: [] }, {})
  await show(1_000)
  await show(2_000)
  expect(stored.mock.calls.map(([, { waitsFor, reason }]) => [waitsFor, reason])).toEqual([
    ['precondition', 'The chain is down.'],
    [null, ''],
  ])
})
