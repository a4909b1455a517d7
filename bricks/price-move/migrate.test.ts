import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

it.each([
  [1, {}, 'same', { pair: 'ETH/USD' }],
  [1, { source: 'url' }, 'corrected', { path: '$.price' }],
  [2, { source: 'url', path: '$.last' }, 'same', {}],
])('counts version %i with %j as %s, and adds %j', (version, stored, expected, added) => {
  const { verdict, settings } = migrateSettings(brick, version, stored)
  expect([verdict, settings]).toEqual([expected, { ...stored, ...added }])
})
