/** Evidence from a release before 0.3.0 is replayed with that release’s rules, so those rules must keep giving its results. */
import { expect, test } from 'vitest'
import { hasOwnRules } from '../../../scripts/release/record-brick-results/rules.mjs'
import { allSets, describeChanges, versions } from './compare-results.fixture'

const sets = allSets.filter(({ name }) => hasOwnRules(name))
const recorded = versions.filter(([key]) => sets.some(({ digests }) => key in digests))

test.each(recorded)('%s gives the recorded results of earlier releases, under their rules', async (_key, brick) => {
  const changes = await describeChanges(brick, sets)
  if (changes.length > 0) expect.fail(changes.join('\n\n'))
})
