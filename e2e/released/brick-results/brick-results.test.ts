/** A released brick version gives the same results for ever. README.md explains the inputs and digests, and how to add to them. */
import { expect, test } from 'vitest'
import { hasOwnRules } from '../../../scripts/release/record-brick-results/rules.mjs'
import { UNRELEASED } from '../../../scripts/release/record-brick-results/store.mjs'
import { ADD_INPUTS, allSets, describeChanges, versions } from './compare-results.fixture'

const sets = allSets.filter(({ name }) => !hasOwnRules(name))

test.each(versions)('%s gives its recorded results', async (key, brick) => {
  if (!sets.some(({ digests }) => key in digests)) expect.fail(`${key} has no recorded results. Run: ${ADD_INPUTS} ${brick.id}`)
  const changes = await describeChanges(brick, sets)
  if (changes.length > 0) expect.fail(changes.join('\n\n'))
})

test('every released brick version is still in the catalogue', () => {
  const released = allSets.flatMap(({ name, digests }) => (name === UNRELEASED ? [] : Object.keys(digests)))
  const missing = [...new Set(released)].filter((key) => !versions.some(([known]) => known === key))
  expect(missing, 'Deployed workflows use these versions. Keep them in “earlier” when you add a version').toEqual([])
})
