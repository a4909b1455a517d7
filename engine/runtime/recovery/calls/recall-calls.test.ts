import { expect, test, vi } from 'vitest'
import { catalogue, workflowOf } from '../../../protocol/delivery/workflows.fixture'
import * as due from '../../../protocol/schedule/due'
import * as load from '../../runs/load'
import { idOf, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { recallCalls } from './recall-calls'

test.each([
  ['a restore', true, 1],
  ['a transfer', false, 0],
])('the items of simulated workers’ webhook after %s', async (_, isRestored, count) => {
  const { content, terms } = workflowOf('webhook call')
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ bundle: { content }, terms: { ...terms, ...SIMULATED_TERMS } })
  vi.spyOn(due, 'triggerOf').mockReturnValue({ delivery: {} })
  const store = { transferOf: async () => null, recordRun: vi.fn(), finishRecall: vi.fn() }
  const gaps = [
    { fromMs: 0, toMs: 1 },
    { fromMs: Date.UTC(2026, 4, 17), toMs: Date.UTC(2026, 5, 1) },
  ]
  await recallCalls({ store, catalogue, gaps, clock: { nowMs: () => 0 } }, { id: idOf(1), version: 1, isRestored })
  expect(store.recordRun.mock.calls.map(([{ openItems }]) => openItems[0].reason)).toEqual(
    Array(count).fill(expect.stringContaining('2026-05-17')),
  )
  expect(store.finishRecall).toHaveBeenCalledOnce()
})
