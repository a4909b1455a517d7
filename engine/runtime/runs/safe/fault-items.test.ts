import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { depositSettings, manualCallsGraph } from '../../../workflow/compile/safe-calls.fixture'
import { faultItemsOf } from './fault-items'

const catalogue = catalogueOf(bricks)
const bundle = bundleOf(manualCallsGraph(depositSettings(), { amount: '1' }))
const fault = { code: 'bad_input', message: 'The amount is negative.', remedy: 'Correct it.' }
const itemsOf = (trace: object, openKeys: string[]) =>
  faultItemsOf(bundle, catalogue, { traces: { pay: { inputs: { amount: '1' }, ...trace } } }, openKeys)

test('no good run closes the item of a payment without an id, and a later failure that replaces it says so', () => {
  const [{ key, remedy }] = itemsOf({ state: 'fault', fault }, []).openItems
  expect(remedy).toMatch(/No later run closes this item.*dismiss it\.$/)
  expect(itemsOf({ state: 'ok' }, [key])).toEqual({ openItems: [], supersedes: [] })
  expect(itemsOf({ state: 'fault', fault }, [key])).toMatchObject({
    openItems: [{ key, remedy: expect.stringContaining('Earlier runs have failed too.') }],
    supersedes: [key],
  })
})
