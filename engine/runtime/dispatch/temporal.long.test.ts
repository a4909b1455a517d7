import { test } from 'vitest'
import { expectEachRunSettlesOnce } from './temporal-engines.fixture'

test('three engines settle 1,000 runs exactly once each, through kill −9 and the loss of Temporal’s data', () =>
  expectEachRunSettlesOnce(1_000))
