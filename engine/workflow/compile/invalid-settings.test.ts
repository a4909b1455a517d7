import { expect, test } from 'vitest'
import { findCompilerCrashes } from './invalid-settings.fixture'

test('no invalid setting crashes the compiler, in a few tries for each version of each brick', () => {
  expect(findCompilerCrashes(() => 3)).toEqual([])
})
