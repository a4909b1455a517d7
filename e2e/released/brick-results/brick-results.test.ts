/** A released brick version gives the same results for ever. README.md explains the inputs and digests, and how to add to them. */
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { UNRELEASED } from '../../../scripts/release/record-brick-results/store.mjs'
import { allSets, expectRecordedResults, versions } from './compare-results.fixture'

// earlier-versions.slow.test.ts checks the other versions.
test.each(versions.filter(([, brick]) => bricks.includes(brick)))('%s gives its recorded results', expectRecordedResults)

test('every released brick version is still in the catalogue', () => {
  const released = allSets.flatMap(({ name, digests }) => (name === UNRELEASED ? [] : Object.keys(digests)))
  const missing = [...new Set(released)].filter((key) => !versions.some(([known]) => known === key))
  expect(missing, 'Deployed workflows use these versions. Keep them in “earlier” when you add a version').toEqual([])
})
