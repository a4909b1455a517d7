import { beforeEach, expect, test, vi } from 'vitest'
import * as destinations from '../destinations'
import * as fence from '../fence/check-calls'
import * as budget from '../runs/budget'
import * as outcome from '../runs/outcome'
import * as state from '../runs/state'
import { checkUndelivered } from './follow-reports'

beforeEach(() => {
  vi.spyOn(destinations, 'destinationOf').mockReturnValue({
    findDelivery: async () => null,
    retries: { isKept: async (_, { isKept }) => isKept, wouldSucceed: async () => true },
  })
  vi.spyOn(fence, 'findCallHolds').mockResolvedValue(new Map())
  vi.spyOn(budget, 'findBudgetSkipReason').mockResolvedValue(null)
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({})
  vi.spyOn(state, 'loadStateUse').mockImplementation(async (_, { stateUse }) => stateUse)
})

const store = { deployment: async () => ({ version: 1, status: 'running' }), events: async () => [], itemState: async () => null }
const deps = { store, clock: { nowMs: () => 0 }, chains: new Map([['eip155:7', {}]]) }

test.each([
  ['later runs wait for it', {}, ['run.reopened']],
  ['no run waits for it', { stateUse: 'reusable' }, []],
  ['it was mined', { sent: true }, []],
  ['an outsider has made the anchor keep it', { isKept: true }, []],
])('a call that no longer burns its gas is only sent with its signed gas limit: %s', async (_, facts, expected) => {
  const { stateUse = 'reserved', sent = false, isKept = false } = facts
  const report = { slot: 0, chain: 'eip155:7', isKept, report: { validUntil: 1n } }
  const slot = { state: 'failed', report, failure: { sent, revert: { kind: 'out_of_gas' } } }
  const { events } = await checkUndelivered(deps, { stateUse, run: { version: 1 }, deployment: {} }, [slot])
  expect(events.map(({ type }) => type)).toEqual(expected)
})
