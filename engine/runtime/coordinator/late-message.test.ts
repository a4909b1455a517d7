import { expect, test } from 'vitest'
import { judgeLateMessage } from './late-message'

const [FILTERED, WRITTEN] = [{ isFiltered: true }, { isFiltered: false }]

test.each([
  ['that only writes the feed is cancelled without an item', [FILTERED], {}, false],
  ['that only writes a gated feed is cancelled if the newer one was written', [WRITTEN], {}, false],
  ['is cancelled if the gate of an earlier version has filtered the newer one out', [FILTERED], { hasGate: false }, false],
  ['without a gate goes on if the newer one was written', [WRITTEN], { hasGate: false }, undefined],
  ['with a payment is an open item if the newer one was filtered out', [FILTERED], { losesWork: true }, true],
  ['with a payment is an open item if one of two feeds has filtered the newer one out', [WRITTEN, FILTERED], { losesWork: true }, true],
  ['with a payment goes on if the newer one was written', [WRITTEN], { losesWork: true }, undefined],
])('a late message %s', (_, newer, facts, hasItem) => {
  expect(judgeLateMessage(newer, { losesWork: false, hasGate: true, ...facts })?.hasItem).toBe(hasItem)
})
