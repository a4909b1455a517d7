import { expect, test, vi } from 'vitest'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as delivered from '../runs/delivered'
import * as load from '../runs/load'
import * as outcomes from '../runs/outcome'
import * as slots from '../runs/results/slot-results'
import * as readers from '../runs/target-reader'
import { idOf, OPERATOR_TERMS, resultOrCode, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { checkNewGuard } from './new-guard'

test.each([
  ['keeps its simulated workers', SIMULATED_TERMS, undefined],
  ['moves to operators with its state', { ...OPERATOR_TERMS, carriesState: true }, undefined],
  ['moves to operators without its state', OPERATOR_TERMS, 'state_reserved'],
  ['resets its state', { ...SIMULATED_TERMS, stateFrom: 0 }, 'state_reserved'],
])('a run of Perform once right after a call of the earlier version, if the deployment %s', async (_, terms, code) => {
  const bundle = { content: workflowOf('interval perform-once call').content }
  vi.spyOn(load, 'loadRun').mockResolvedValue({ run: { version: 1, prepared: {}, endedMs: 10 }, bundle, terms: SIMULATED_TERMS })
  vi.spyOn(outcomes, 'outcomeOf').mockResolvedValue({})
  vi.spyOn(slots, 'loadSlotResults').mockResolvedValue([{ state: 'delivered' }])
  vi.spyOn(delivered, 'deliveryOf').mockReturnValue({ isFeed: false })
  vi.spyOn(readers, 'targetReaderOf').mockReturnValue({})
  const store = { unconcludedRuns: async () => [idOf(1)], lastUndeliveredRun: async () => null }
  const deps = { store, catalogue, clock: { nowMs: () => 10 } }
  expect(await resultOrCode(checkNewGuard(deps, { run: { version: 2, dueMs: 10 }, bundle, terms }))).toBe(code)
})
