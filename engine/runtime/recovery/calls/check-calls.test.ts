import { expect, test, vi } from 'vitest'
import * as retry from '../../../protocol/attest/check-retry'
import * as kept from '../../../protocol/attest/kept-call'
import { CHAINS } from '../../../protocol/delivery/workflows.fixture'
import * as review from '../../runs/safe/review-batches'
import * as readers from '../../runs/target-reader'
import { addressOf, OPERATOR_TERMS } from '../../testing/stand-ins.fixture'
import * as item from './call-item'
import { checkRecoveredCalls } from './check-calls'

test.each([
  ['was delivered', { verdict: 'same' }, ['withdrawn', 'done']],
  ['is delivered and not final', { verdict: 'same', nowMs: 10 }, ['withdrawn', 'watched']],
  ['has expired undelivered', {}, ['item', 'done']],
  ['can still be delivered', { nowMs: 10 }, ['item', 'watched']],
  ['has another call in its slot', { verdict: 'different' }, ['item', 'call_differs', 'done']],
  ['cannot be read, but has a quorum’s signatures', { verdict: 'unknown' }, ['withdrawn', 'done']],
  ['cannot be read, and has fewer signatures', { verdict: 'unknown', signers: [1, 2, 2, 9] }, ['item', 'call_unverified', 'done']],
  ['cannot be read on a Substrate chain', { verdict: 'unknown', signers: [1], chain: CHAINS.S }, ['withdrawn', 'done']],
])('a recovered call that %s', async (_, { verdict, nowMs = 11, signers = [1, 2, 3], chain = CHAINS.A }, expected) => {
  const isDelivered = async () => verdict !== undefined
  vi.spyOn(kept, 'deliveryOfCall').mockReturnValue({ validUntilMs: 10 })
  vi.spyOn(retry, 'signersOfReport').mockImplementation(({ signatures }) => signatures.map(addressOf))
  vi.spyOn(readers, 'targetReaderOf').mockReturnValue({ isDelivered, wasDelivered: isDelivered, compareCall: async () => ({ verdict }) })
  vi.spyOn(review, 'findPaidByOthers').mockResolvedValue(undefined)
  vi.spyOn(item, 'describeRecoveredCall').mockResolvedValue({ item: { canRetry: false } })
  const call = { chain, report: { slot: 0 }, run: { dueMs: 0 }, signatures: signers, signedAct: { act: { terms: OPERATOR_TERMS } } }
  const changes = []
  const store = {
    dueRecoveredCalls: async () => [{ call }],
    deployment: async () => ({}),
    run: async () => null,
    events: async () => [],
    withdrawOpenItem: async () => changes.push('withdrawn'),
    openRecoveredItem: async () => changes.push('item'),
    advance: async ({ events }) => changes.push(events[0].data.code),
    saveRecoveredCall: async (_call, nextMs) => changes.push(nextMs === null ? 'done' : 'watched'),
  }
  await checkRecoveredCalls({ store, clock: { nowMs: () => nowMs } }, nowMs)
  expect(changes).toEqual(expected)
})
