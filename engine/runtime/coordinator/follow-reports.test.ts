import { beforeEach, expect, test, vi } from 'vitest'
import * as due from '../../protocol/schedule/due'
import * as destinations from '../destinations'
import * as fence from '../fence/check-calls'
import * as budget from '../runs/budget'
import * as origins from '../runs/call-origin'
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

test.each([
  ['whose calls are no longer held', 'calls_held', {}, ['run.reopened'], false],
  ['that the fence still holds', 'calls_held', { hold: 'calls_held' }, [], true],
  ['that turns out to be a repeat', 'calls_held', { hold: 'call_repeats' }, ['run.reopened'], false],
  ['that was held as a repeat', 'call_repeats', { stateUse: 'reserved' }, [], false],
  ['whose slot is taken', 'call_differs', { stateUse: 'reserved', found: { hash: '0x01' } }, [], false],
  ['that still cannot be compared', 'call_unverified', { found: { failure: { code: 'call_unverified' } } }, [], false],
  [
    'that now compares as another',
    'call_unverified',
    { found: { failure: { code: 'call_differs' } } },
    ['settlement.failed', 'run.reopened'],
    false,
  ],
])('the events of a call %s, and whether it waits', async (_, code, { hold, stateUse, found = null }, expected, isWaiting) => {
  const retries = { isKept: async () => false, wouldSucceed: async () => hold !== 'call_repeats' }
  destinations.destinationOf.mockReturnValue({ findDelivery: async () => found, retries })
  fence.findCallHolds.mockResolvedValue(new Map(hold ? [[0, { code: hold }]] : []))
  vi.spyOn(due, 'triggerOf').mockReturnValue(null)
  vi.spyOn(origins, 'originOfCall').mockResolvedValue({ isLatestValue: false })
  const slot = { state: 'failed', report: { slot: 0, chain: 'eip155:7', report: { validUntil: 1n } }, failure: { sent: false, code } }
  const findings = await checkUndelivered(deps, { stateUse, bundle: {}, run: { version: 1 }, deployment: {} }, [slot])
  expect([findings.events.map(({ type }) => type), findings.isWaiting]).toEqual([expected, isWaiting])
})
