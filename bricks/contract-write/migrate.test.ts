import { expect, it } from 'vitest'
import { earlierBundle, earlierGraph } from '../../engine/workflow/bundle/earlier-bundles.fixture'
import { graphOfBundle } from '../../engine/workflow/bundle/graph-of-bundle'
import { isHeld, migrateBundle } from '../../engine/workflow/bundle/migrate-bundle'
import { catalogueOf } from '../../engine/workflow/compile/catalogue'
import { compile } from '../../engine/workflow/compile/compile'
import { applyUpgrades, upgradeFixOf } from '../../engine/workflow/graph/upgrade'
import { bricks } from '..'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it('gives each integer of version 1 its decimals, but not a time', () => {
  const settings = { signature: 'f(uint256 a, int256[] b, string s, uint64 at)', decimals: 4, decimalsOf: { b: 0 } }
  expect(migrate(storedAt(1, settings, { inputs: { at: 'time' } }))).toEqual({
    verdict: 'same',
    guessedInputTypes: true,
    settings: { signature: settings.signature, decimalsOf: { a: 4, b: 0 } },
  })
  expect(migrate(storedAt(1, {})).settings).toEqual({ signature: 'setPrice(uint256 price)', decimalsOf: { price: 8 } })
})

it('writes out the example only for a version that ran with it', () => {
  expect(migrate(storedAt(3, { mode: 'cre' })).settings).toEqual({ mode: 'cre', report: 'int256 value' })
  expect(migrate(storedAt(4, {})).settings).toEqual({})
})

it.each([{ signature: 'f(' }, { signature: 7 }, { decimalsOf: 7 }])('leaves the invalid %j to the compiler', (settings) => {
  expect(migrate(storedAt(1, settings)).settings).toMatchObject(settings)
})

const catalogue = catalogueOf(bricks)
const signed = earlierBundle('weights')

it('holds a signed bundle in which a typed list became times', () => {
  expect(signed.content.types['write-weights.value']).toBe('list<time>')
  expect(isHeld(migrateBundle(signed, catalogue))).toBe(true)
})

it.each([
  ['its workflow', earlierGraph('weights')],
  ['the bundle alone', graphOfBundle(signed.content, 'Weights')],
])('has the entered numbers once it is upgraded from %s', (_, graph) => {
  const { compiled, diagnostics } = compile(graph, catalogue)
  expect(compiled).toBeUndefined()
  const fixes = diagnostics.flatMap((diagnostic) => upgradeFixOf(diagnostic) ?? [])
  const steps = compile(applyUpgrades(graph, fixes), catalogue).compiled?.plan.steps
  expect(steps?.find(({ id }) => id === 'write-weights')?.config).toEqual({ type: 'list<decimal>', value: '["5000","3000","2000"]' })
})
