import { test } from 'vitest'
import { expectReleasedBundleIds } from './bundle-ids.fixture'
import { releases } from './releases.fixture'

// promises.test.ts checks the newest release.
test.each(releases.slice(0, -1))('the graphs of release $commit keep their bundle ids', ({ folder }) => expectReleasedBundleIds(folder))
