import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { depositSettings, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { recordFaults } from './fault-items'

const catalogue = catalogueOf(bricks)
const bundle = bundleOf(manualCallsGraph(depositSettings(), { amount: '1' }))
const fault = { code: 'bad_input', message: 'The amount is negative.', remedy: 'Correct it.' }
function itemsOf(trace: object, hadItem: boolean) {
  const store = { changePayments: async (_job, _keys, _atMs, change) => change([], new Set()) }
  const deps = { store: { ...store, hadOpenItem: async () => hadItem }, clock: { nowMs: () => 0 }, catalogue }
  return recordFaults(deps, { run: { kind: 'schedule' }, bundle }, { traces: { pay: { inputs: { amount: '1' }, ...trace } } })
}

test('no good run closes the item of a payment without an id, and a later failure that replaces it says so', async () => {
  const [{ key, remedy }] = (await itemsOf({ state: 'fault', fault }, false)).openItems
  expect(remedy).toMatch(/No later run closes this item.*dismiss it\.$/)
  expect(await itemsOf({ state: 'ok' }, true)).toEqual({ openItems: [], supersedes: expect.not.arrayContaining([key]) })
  expect(await itemsOf({ state: 'fault', fault }, true)).toMatchObject({
    openItems: [{ key, remedy: expect.stringContaining('Earlier runs have failed too.') }],
    supersedes: expect.arrayContaining([key]),
  })
})
