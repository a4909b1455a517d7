import { expect, test, vi } from 'vitest'
import * as fence from '../fence/check-calls'
import * as advance from '../runs/advance'
import * as budget from '../runs/budget'
import * as load from '../runs/load'
import { driveRun } from './drive'
import * as prepare from './prepare'
import * as queue from './queue-head'

test.each([
  ['a scheduled run', {}, undefined, undefined, 1],
  [
    'a scheduled run behind the fence',
    {},
    'the search ends',
    { waitsFor: 'precondition', reason: 'It is late. The run waits until the search ends.' },
    0,
  ],
  ['a message that its queue has let through', { kind: 'message' }, 'the search ends', undefined, 1],
])('how %s is stored, and whether it starts', async (_, run, awaited, change, starts) => {
  vi.spyOn(load, 'withVersion').mockImplementation(async (_deps, run) => ({ run }))
  vi.spyOn(queue, 'admitQueuedRun').mockResolvedValue(true)
  vi.spyOn(budget, 'findBudgetSkipReason').mockResolvedValue(undefined)
  vi.spyOn(fence, 'findFenceWait').mockResolvedValue(awaited)
  const started = vi.spyOn(prepare, 'prepare').mockResolvedValue(null)
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  await driveRun({ clock: { nowMs: () => 0 } }, { kind: 'schedule', status: 'due', note: 'It is late.', ...run })
  expect(advanceRun.mock.calls.map(([, stored]) => stored)).toMatchObject(change ? [change] : [])
  expect(started).toHaveBeenCalledTimes(starts)
})
