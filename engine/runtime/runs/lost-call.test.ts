import { expect, test } from 'vitest'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { addressOf, idOf, resultOrCode } from '../testing/stand-ins.fixture'
import { isLost } from './lost-call'
import { batchReportOf } from './safe/module.fixture'

const SUBSTRATE = { chain: CHAINS.S }

test.each([
  ['that has expired undelivered', { wasDelivered: false }, true],
  ['that can still be delivered, even if it is declared unpaid', { wasDelivered: undefined, unpaid: true }, 'retry_too_early'],
  ['whose slot has another batch with ids', { verdict: 'different', unpaid: true, batch: { items: [{ key: idOf(1), calls: [] }] } }, false],
  ['that a later run has overtaken on a Substrate chain', { ...SUBSTRATE, isMarked: false }, true],
  ['whose states a Substrate chain has pruned', { ...SUBSTRATE, isMarked: null, verdict: 'same' }, 'retry_refused'],
  ['whose slot is known to be taken there', { ...SUBSTRATE, isMarked: false, isSlotTaken: true, verdict: 'different' }, 'retry_refused'],
  ['that is declared unpaid, but was made there', { ...SUBSTRATE, isMarked: false, unpaid: true, verdict: 'same' }, false],
])('whether a call %s is lost', async (_, given, expected) => {
  const { chain, wasDelivered, isMarked = false, verdict, batch, ...options } = { chain: CHAINS.A, wasDelivered: true, ...given }
  const { receiver, payload } = batch ? batchReportOf(batch) : { receiver: addressOf(1), payload: '0x' }
  const reader = {
    wasDelivered: async () => wasDelivered,
    outlivesExpiry: async () => false,
    searchDelivery: async () => isMarked,
    compareCall: async () => ({ verdict }),
  }
  expect(await resultOrCode(isLost(reader, { chain, payload, report: { receiver, observedAt: '0', validUntil: '10' } }, options))).toBe(
    expected,
  )
})
