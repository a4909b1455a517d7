import { expect, test, vi } from 'vitest'
import * as payloads from '../../../bricks/kit/substrate/call-payload'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import * as lost from '../relayer/lost-deliveries'
import * as advance from '../runs/advance'
import * as load from '../runs/load'
import * as confirm from '../runs/results/confirm-delivery'
import { recordMarkedRun } from '../substrate/settlements'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { substrateDestination } from './substrate'

const failure = { code: 'call_differs', slot: 0 }

function setUp({ call, isDifferent }) {
  vi.spyOn(payloads, 'readCallPayload').mockReturnValue(call)
  vi.spyOn(confirm, 'confirmDelivery').mockResolvedValue(isDifferent ? { failure } : {})
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const deps = { store: { queueSettlements: vi.fn() }, clock: { nowMs: () => 0 }, substrateChains: new Map([[CHAINS.S, {}]]) }
  return {
    deps,
    lastEvent: () => advanceRun.mock.lastCall?.[1].events.map(({ type, data }) => (type === 'settlement.failed' ? data.code : type)).at(-1),
  }
}

test.each([
  ['a feed', { isDifferent: true }, 'settlement.skipped'],
  ['the same call', { call: {} }, 'settlement.skipped'],
  ['another call', { call: {}, isDifferent: true }, 'call_differs'],
  ['a call for another account', { call: { onBehalfOf: '0x01' } }, 'call_not_repeated'],
  ['a call while the chain is down', { call: {}, isDown: true }, undefined],
])('a run that the chain has carried before a restore does not send %s', async (_, given, event) => {
  const { deps, lastEvent } = setUp(given)
  vi.spyOn(lost, 'findFirstDelivery').mockImplementation(async () => (given.isDown ? Promise.reject(NODE_DOWN) : {}))
  const { hasProgressed } = await substrateDestination.deliver(deps, { run: {} }, [{ report: { slot: 0, chain: CHAINS.S } }])
  expect([lastEvent(), hasProgressed, deps.store.queueSettlements.mock.lastCall?.[0] ?? []]).toEqual([event, !given.isDown, []])
})

test.each([
  ['a feed', { isDifferent: true }, 'settlement.final'],
  ['the same call', { call: {} }, 'settlement.final'],
  ['another call', { call: {}, isDifferent: true }, 'call_differs'],
])('how a queued run ends whose mark someone else has set, with %s', async (_, given, event) => {
  const { deps, lastEvent } = setUp(given)
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { prepared: {} } })
  await recordMarkedRun(deps, [{ slot: 0 }], { number: 1 })
  expect(lastEvent()).toBe(event)
})
