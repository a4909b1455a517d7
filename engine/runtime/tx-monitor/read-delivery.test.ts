import { zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import * as reads from '../runs/evm-delivery'
import * as load from '../runs/load'
import * as outcome from '../runs/outcome'
import * as confirm from '../runs/results/confirm-delivery'
import { readDelivery } from './read-delivery'

test.each([
  ['the same call', true, undefined, { delivered: true }],
  ['another call', true, { code: 'call_differs', sent: false }, { delivered: false, failure: { code: 'call_differs', sent: true } }],
  ['a write that needs no comparison', false, { code: 'call_differs' }, { delivered: true }],
])('a transaction that the anchor has ignored after %s', async (_, needsComparison, failure, expected) => {
  vi.spyOn(reads, 'readAtOrAfter').mockResolvedValue({ value: true, isLater: false })
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { prepared: {} } })
  vi.spyOn(outcome, 'outcomeOf').mockResolvedValue({ reports: [{ slot: 0 }] })
  vi.spyOn(confirm, 'needsComparison').mockReturnValue(needsComparison)
  vi.spyOn(confirm, 'confirmDelivery').mockResolvedValue({ failure })
  const settlement = { run: zeroHash, slot: 0, payload: '0x12345678', report: { deployment: zeroHash } }
  expect(await readDelivery({}, {}, settlement, { status: 'success', logs: [] })).toEqual(expected)
})
