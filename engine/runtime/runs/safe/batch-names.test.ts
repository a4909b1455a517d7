import { expect, test, vi } from 'vitest'
import { bricks } from '../../../../bricks'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { retryInputSchema } from '../../../protocol/attest/retry'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { depositSettings, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import * as load from '../load'
import { loadBatchNames } from './batch-names'

const bundle = bundleOf(manualCallsGraph(depositSettings(), { amount: '1' }))

test('a retry goes on without names if the run that signed its batch has no agreement any more', async () => {
  const old = { id: '0x01', triggerKey: 'webhook:0x02', status: 'skipped', prepared: {} }
  vi.spyOn(load, 'withVersion').mockImplementation(async (_deps, run) => ({ run, bundle }))
  vi.spyOn(retryInputSchema, 'parse').mockReturnValue({ report: { run: old.id, slot: 0 } })
  const deps = { catalogue: catalogueOf(bricks), store: { run: async () => old, agreement: async () => null } }
  expect(await loadBatchNames(deps, { run: { triggerKey: `retry/${old.id}/0` } }, 0)).toEqual({ ids: new Map() })
})
