import { expect, test } from 'vitest'
import { confirmChanges, findGraphErrors } from './graphs.fixture'
import { releases } from './releases.fixture'

// graphs.test.ts checks the newest release.
test.each(releases.slice(0, -1))('the graphs of release $commit compile, at the latest once changed bricks are upgraded', ({ folder }) =>
  expect(findGraphErrors(folder, confirmChanges)).toEqual([]),
)
