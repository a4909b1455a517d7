import { expect, test } from 'vitest'
import { catalogue, definitionOf, graphOf, nodeOf } from '@/engine/workflow/compile/migrating.fixture'
import { migrateDefinition } from './migrate-definition'

test.each([
  ['is migrated', { label: 'new' }, [2, 2000]],
  ['keeps a change that needs confirmation', { label: 'old' }, [1, 2]],
  ['keeps its version if an instance’s value would change', { label: 'new', delay: 3 }, [1, 2]],
])('a custom brick that is opened for editing %s', (_, values, expected) => {
  const workflow = graphOf([nodeOf('a', 'custom:wait', values)], { definitions: [definitionOf(['label', 'delay'])] })
  const [{ version, config }] = migrateDefinition(workflow.meta.definitions[0], workflow, catalogue).nodes
  expect([version, config.delay]).toEqual(expected)
})
