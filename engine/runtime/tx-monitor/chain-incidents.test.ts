import { expect, test, vi } from 'vitest'
import * as advance from '../runs/advance'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { clearDelayReason, setDelayReason } from './chain-incidents'

test('a delayed run waits for the relayer, and only that wait is cleared', async () => {
  const [deps, stored] = [{}, vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)]
  await setDelayReason(deps, '0x01', NODE_DOWN)
  expect(stored.mock.lastCall[1]).toMatchObject({ from: ['settling'], waitsFor: 'relayer' })
  expect(['0x02', '0x01', '0x01'].map((run) => clearDelayReason(deps, run))).toEqual([{}, { waitsFor: null, reason: '' }, {}])
})
