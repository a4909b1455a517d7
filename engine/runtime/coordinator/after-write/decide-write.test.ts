import { expect, test, vi } from 'vitest'
import * as destinations from '../../destinations'
import * as deliveries from '../../runs/delivered'
import * as outcome from '../../runs/outcome'
import * as confirm from '../../runs/results/confirm-delivery'
import * as slotResults from '../../runs/results/slot-results'
import * as readers from '../../runs/target-reader'
import { resultOrCode } from '../../testing/stand-ins.fixture'
import { combineTargetResults, decideWrite } from './decide-write'

const delivered = { transaction: '0x01' }
const failed = { reason: 'The vault is locked.' }
const partly = { kind: 'failed', reason: 'The vault is locked. 1 of 2 targets received the call.' }

test.each([
  ['is delivered if all have received it', [delivered, { transaction: '0x02' }], { kind: 'delivered', ...delivered, outputs: {} }],
  ['has failed if only the first has received it', [delivered, failed], partly],
  ['has failed if only the last has received it', [failed, delivered], partly],
  ['has no result while one is undecided', [delivered, undefined], undefined],
])('a write to several targets %s', (_, targets, result) => {
  expect(combineTargetResults(targets)).toEqual(result)
})

const taken = (code) => ({ hash: '', failure: { code, message: 'The slot is taken.' } })
const mismatch = { review: { mismatch: { message: 'The items differ.' } }, settlement: { txHash: '0x01' } }

test.each([
  ['was found', { found: { hash: '0x01' } }, 'delivered'],
  ['has expired undelivered', { wasDelivered: false }, 'failed'],
  ['can still be delivered', {}, undefined],
  ['is delivered, but not found yet', { wasDelivered: true }, undefined],
  ['has another call in its slot', { found: taken('call_differs') }, 'failed'],
  ['cannot be compared yet', { found: taken('call_unverified') }, undefined],
  ['cannot be compared after its expiry', { found: taken('call_unverified'), wasDelivered: true }, 'write_result_unknown'],
  ['was held as a repeat', { wasDelivered: false, slot: { failure: { code: 'call_repeats' } } }, 'write_result_unknown'],
  ['has other items in another transaction', { found: { hash: '0x02' }, slot: mismatch }, 'write_result_unknown'],
  ['has other items in its own transaction', { found: { hash: '0x01' }, slot: mismatch }, 'delivered'],
])('the result of a write whose call %s', async (_, { found = null, wasDelivered, slot }, expected) => {
  const report = { node: 'pay', receiver: '0x77' }
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [report] })
  vi.spyOn(slotResults, 'loadSlotResults').mockResolvedValue([{ state: 'failed', report, ...slot }])
  vi.spyOn(deliveries, 'deliveryOf').mockReturnValue({})
  vi.spyOn(readers, 'targetReaderOf').mockReturnValue({ wasDelivered: async () => wasDelivered })
  vi.spyOn(destinations, 'destinationOf').mockReturnValue({ findDelivery: async () => found })
  vi.spyOn(confirm, 'confirmDelivery').mockResolvedValue(taken('call_differs'))
  expect(await resultOrCode(decideWrite({}, { run: {} }, 'pay').then((result) => result?.kind))).toBe(expected)
})
