import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { watchOfBundle } from '../../protocol/chain-watch/bundle-watch.fixture'
import { catalogueOf } from '../compile/catalogue'
import recorded from './earlier-triggers.json'
import { loadBundle } from './migrate-bundle'

const catalogue = catalogueOf(bricks)

// Release 0.6.0 compiled these bundles, and gave these watches for them.
test.each(recorded)('$name keeps its cursor, its keys and its finality', ({ bundle, watch }) => {
  const migrated = loadBundle(bundle, catalogue)
  expect(migrated.migration).toMatchObject({ holds: [], changes: [] })
  expect(JSON.parse(JSON.stringify(watchOfBundle(migrated, catalogue)))).toEqual(watch)
})
