import { expect, test, vi } from 'vitest'
import * as batches from '../../../protocol/settle/safe-batch/batch'
import * as paymentId from '../../../workflow/compile/payment-id'
import { idOf } from '../../testing/stand-ins.fixture'
import * as advance from '../advance'
import * as policy from '../policy'
import * as slotResults from '../results/slot-results'
import * as names from './batch-names'
import * as readModule from './read-module'
import { loadReviewedSlots } from './review-batches'

test.each([
  ['has paid both of its ids from the state', 'state', 'own', [], undefined],
  ['has skipped an id from the state', 'state', 'other', [1], 'safe_items_differ'],
  ['has skipped an id from a source', 'source', 'other', [], undefined],
])('the open items of a delivered batch that %s', async (_, origin, state, open, code) => {
  const items = ['own', state].map((state, at) => ({ state, key: idOf(at + 1), isFinal: true }))
  vi.spyOn(slotResults, 'loadSlotResults').mockResolvedValue([{ state: 'delivered', report: { chain: 'eip155:1' } }])
  vi.spyOn(batches, 'batchOf').mockReturnValue({ items })
  vi.spyOn(readModule, 'readItems').mockResolvedValue({ head: { number: 1n }, items })
  vi.spyOn(names, 'loadBatchNames').mockResolvedValue({ ids: new Map() })
  vi.spyOn(paymentId, 'paymentIdOf').mockReturnValue({ main: { origin } })
  vi.spyOn(policy, 'policyOfRun').mockReturnValue({})
  vi.spyOn(policy, 'ruleOf').mockReturnValue({})
  const advanceRun = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  await loadReviewedSlots({ chains: new Map([['eip155:1', {}]]) }, { run: {}, bundle: {} }, [], 'others')
  const [{ data }] = advanceRun.mock.lastCall[1].events
  expect([data.open, data.mismatch?.code]).toEqual([open, code])
})
