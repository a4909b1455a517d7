import { expect, it } from 'vitest'
import { earlierBundle, earlierGraph } from '../../engine/workflow/bundle/earlier-bundles.fixture'
import { graphOfBundle } from '../../engine/workflow/bundle/graph-of-bundle'
import { isHeld, migrateBundle } from '../../engine/workflow/bundle/migrate-bundle'
import { catalogueOf } from '../../engine/workflow/compile/catalogue'
import { compile } from '../../engine/workflow/compile/compile'
import { applyUpgrades, upgradeFixOf } from '../../engine/workflow/graph/upgrade'
import { bricks } from '..'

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
