import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { depositSettings, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { storedVersionOf } from '../stored-version.fixture'
import { loadBatchNames } from './batch-names'

const bundle = bundleOf(manualCallsGraph(depositSettings(), { amount: '1' }))

const runs = [
  { id: '0x01', triggerKey: 'webhook:0x02', status: 'skipped', prepared: {} },
  { id: '0x02', triggerKey: 'retry/0x01/0', input: null, prepared: null },
]

test.each([
  ['the run that signed its batch has no agreement any more', '0x01'],
  ['an earlier retry is pruned too', '0x02'],
])('a retry goes on without names if %s', async (_, old) => {
  const store = {
    run: async (id) => runs.find((run) => run.id === id),
    agreement: async () => null,
    version: async (id, n) => storedVersionOf(id, n, bundle),
    drawingText: async () => undefined,
  }
  const names = await loadBatchNames({ catalogue: catalogueOf(bricks), store }, { run: { triggerKey: `retry/${old}/0` } }, 0)
  expect(names).toEqual({ ids: new Map() })
})
