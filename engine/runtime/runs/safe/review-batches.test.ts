import { expect, test } from 'vitest'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogue } from '../../../protocol/delivery/workflows.fixture'
import { payListGraph } from '../../../workflow/compile/safe-calls.fixture'
import { idOf } from '../../testing/stand-ins.fixture'
import { countedIdGraph } from './module.fixture'
import { judgeBatch } from './review-batches'

const BUNDLES = { source: bundleOf(payListGraph('https://example.com')), state: bundleOf(countedIdGraph) }

test.each([
  ['has paid both of its ids from the state', 'state', 'own', [], undefined],
  ['has skipped an id from the state', 'state', 'other', [1], 'safe_items_differ'],
  ['has skipped an id from a source', 'source', 'other', [], undefined],
])('the open items of a delivered batch that %s', (_, origin, state, open, code) => {
  const items = ['own', state].map((state, at) => ({ state, key: idOf(at + 1), isFinal: true }))
  const read = { report: { node: 'pay' }, batch: { items }, status: 'delivered', names: { ids: new Map() }, items }
  const review = judgeBatch(BUNDLES[origin], catalogue, read)
  expect([review.open, review.mismatch?.code]).toEqual([open, code])
})
