import { expect, test, vi } from 'vitest'
import * as events from '../../protocol/settle/delivery-event'
import * as deliveries from '../runs/delivered'
import * as evm from '../runs/evm-delivery'
import * as confirm from '../runs/results/confirm-delivery'
import { findDelivery } from './find-delivery'

const log = { address: '0xA0', run: 'run', slot: 0, delivered: true }

test.each([
  ['a call that is not delivered', { isDelivered: false }, null],
  ['a call that its own transaction has made', { logs: [log] }, { hash: 'own' }],
  ['a call whose transaction only confirmed another', { logs: [] }, { hash: 'compared' }],
  ['a call whose event is from another contract', { logs: [{ ...log, address: '0xb0' }] }, { hash: 'compared' }],
  ['a call whose event is of another slot', { logs: [{ ...log, slot: 1 }] }, { hash: 'compared' }],
  ['a call whose event is of another run', { logs: [{ ...log, run: 'other' }] }, { hash: 'compared' }],
  ['a call whose event shows a revert', { logs: [{ ...log, delivered: false }] }, { hash: 'compared' }],
  ['a feed’s newest write without an event', { isFeed: true }, { hash: '' }],
  ['a feed’s earlier write', { isFeed: true, isDelivered: false, hash: 'logged' }, { hash: 'logged' }],
  ['a feed’s write that is missing', { isFeed: true, isDelivered: false }, null],
])('the delivery of %s', async (_, { isFeed = false, isDelivered = true, logs = [], hash = null }, expected) => {
  vi.spyOn(deliveries, 'deliveryOf').mockReturnValue({ isFeed })
  vi.spyOn(evm, 'isDeliveredBy').mockResolvedValue(isDelivered)
  vi.spyOn(evm, 'findDeliveryHash').mockResolvedValue(hash)
  vi.spyOn(confirm, 'needsComparison').mockReturnValue(!isFeed)
  vi.spyOn(confirm, 'confirmDelivery').mockResolvedValue({ hash: 'compared' })
  vi.spyOn(events, 'readDeliveryEvent').mockImplementation((event) => event)
  const chains = new Map([['eip155:1', { final: async () => ({}), receipt: async () => ({ logs }) }]])
  const slot = {
    report: { chain: 'eip155:1', anchor: '0xa0', slot: 0, report: { run: 'run' } },
    settlement: { delivered: true, txHash: 'own' },
  }
  expect(await findDelivery({ chains }, { run: {} }, slot)).toEqual(expected)
})
