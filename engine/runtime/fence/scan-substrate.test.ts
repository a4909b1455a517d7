import { expect, test } from 'vitest'
import { LAST_BLOCK_MARGIN_MS } from '../../protocol/delivery/deliverable-until'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { mayBeDeliveredSince } from './scan-substrate'

test('a mark counts as a call if its report was still deliverable at the start of the search', () => {
  const cursor = { chain: CHAINS.S, loaded: { terms: { validityMs: 1_000 } } }
  const lastMs = 35 + 1_100 + LAST_BLOCK_MARGIN_MS
  expect([0, lastMs, lastMs + 1].map((startMs) => mayBeDeliveredSince(cursor, 35, startMs))).toEqual([true, true, false])
})
