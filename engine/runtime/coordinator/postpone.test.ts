import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import * as advance from '../runs/advance'
import * as finish from '../runs/finish'
import { endOrPostpone, postpone } from './postpone'

test('a postponed run keeps its note, and shows only what it waits for now', async () => {
  const stored = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const run = { note: 'It is late.', reason: 'It is late. The run waits until the chain responds.' }
  await postpone({ clock: { nowMs: () => 0 } }, { run }, { awaited: 'its account is open' })
  expect(stored.mock.lastCall[1]).toMatchObject({
    waitsFor: 'precondition',
    reason: 'It is late. The run waits until its account is open.',
  })
})

test.each([
  ['message', true],
  ['call_retry', true],
  ['schedule', false],
  ['form', false],
])('a run of the kind %s waits for longer than a report is valid: %s', async (kind, waits) => {
  const stored = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const ended = vi.spyOn(finish, 'endRun').mockResolvedValue(true)
  const loaded = { run: { kind, note: '', dueMs: 0, createdMs: 0 }, terms: { validityMs: 10 } }
  await endOrPostpone(
    { clock: { nowMs: () => 11 } },
    loaded,
    new Fault('not_mined_yet', 'It is pending.', { remedy: 'Wait.', retry: true }),
  )
  expect([stored.mock.calls.length, ended.mock.calls.length]).toEqual(waits ? [1, 0] : [0, 1])
})
