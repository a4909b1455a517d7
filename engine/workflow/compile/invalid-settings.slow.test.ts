import { expect, test } from 'vitest'
import { findCompilerCrashes } from './invalid-settings.fixture'

test('no invalid setting crashes the compiler, in many tries for each version of each brick', () => {
  expect(findCompilerCrashes((settingCount) => 3 * settingCount)).toEqual([])
}, 120_000)
