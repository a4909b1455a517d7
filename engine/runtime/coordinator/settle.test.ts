import { expect, test, vi } from 'vitest'
import { policyOf } from '../../protocol/delivery/workflows.fixture'
import * as destinations from '../destinations'
import * as fence from '../fence/check-calls'
import * as advance from '../runs/advance'
import * as policy from '../runs/policy'
import * as state from '../runs/state'
import * as queued from './queued-start'
import { settleAttested } from './settle'

test.each([
  ['a free call is sent at once', [], 1],
  ['a held call is only stored', [[0, {}]], 0],
])('%s', async (_, holds, sent) => {
  const deliverImmediately = vi.fn()
  vi.spyOn(destinations, 'destinationOf').mockReturnValue({ deliverImmediately })
  vi.spyOn(policy, 'policyOfRun').mockReturnValue(policyOf('interval call'))
  vi.spyOn(queued, 'reportTimesOf').mockResolvedValue({})
  vi.spyOn(state, 'statesOf').mockReturnValue({})
  vi.spyOn(state, 'loadStateUse').mockResolvedValue('reusable')
  vi.spyOn(fence, 'findCallHolds').mockResolvedValue(new Map(holds))
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  await settleAttested({}, { run: { turn: null }, bundle: { content: { plan: { steps: [] } } } }, { reports: [{ slot: 0 }] }, [], {})
  expect([deliverImmediately.mock.calls.length, advanceRun.mock.calls.length]).toEqual([sent, 1 - sent])
})
