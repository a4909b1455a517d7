import { expect, it } from 'vitest'
import { urlEntry } from '../../../../bricks/sources/entries.fixture'
import { catalogue } from '../../../analysis/backtest/workflows.fixture'
import { graphOf } from '../../compile/safe-calls.fixture'
import { placeProposedRange } from './proposed-range'
import { dropTestedRanges } from './tested-ranges'

const RANGE = { min: '0.2', max: '5' }
function feedOf(...sources) {
  const nodes = { list: ['sources@2', { sources }], agree: ['median@1'], feed: ['feed-write@1'], test: ['condition@3', { right: '50' }] }
  return placeProposedRange(graphOf(nodes, ['list.value > agree.value', 'agree.value > feed.value']), 'list')
}
const tested = (graph, node, port = 'left') => ({
  ...graph,
  wires: [...graph.wires, { from: { node, port: 'value' }, to: { node: 'test', port } }],
})
const guardsOf = (graph) => graph.nodes[0].config.sources.map(({ guards }) => guards)

it('removes the Jump limit of a proposed range when a Condition is wired after it', () => {
  const before = feedOf(urlEntry('a', { guards: { proposedRange: RANGE } }))
  const graph = dropTestedRanges(before, tested(before, 'jump-limit'), catalogue)
  expect(graph.nodes.map(({ id }) => id)).toEqual(['list', 'agree', 'feed', 'test'])
  expect(graph.wires).toContainEqual({ from: { node: 'agree', port: 'value' }, to: { node: 'test', port: 'left' } })
  expect(guardsOf(graph)).toEqual([{ positive: true }])
})

it('lets 0 reach a Condition if the value goes into no feed', () => {
  const feed = feedOf(urlEntry('a', { guards: { proposedRange: RANGE } }))
  const before = { ...feed, wires: feed.wires.filter(({ to }) => to.node !== 'feed') }
  expect(guardsOf(dropTestedRanges(before, tested(before, 'jump-limit'), catalogue))).toEqual([{}])
})

it('keeps a feed’s Jump limit if the Condition tests the value before it', () => {
  const before = feedOf(urlEntry('a', { guards: { proposedRange: RANGE } }))
  const after = tested(before, 'agree')
  expect(dropTestedRanges(before, after, catalogue)).toBe(after)
})

it('removes the proposed ranges of entries, and keeps a typed one', () => {
  const before = feedOf(urlEntry('a', { guards: { proposedRange: RANGE } }), urlEntry('b', { guards: { range: RANGE } }))
  expect(guardsOf(dropTestedRanges(before, tested(before, 'agree'), catalogue))).toEqual([{ positive: true }, { range: RANGE }])
})

it('leaves a value that nothing tests, and one that was tested before the edit', () => {
  const feed = feedOf(urlEntry('a', { guards: { proposedRange: RANGE } }))
  const saved = tested(feed, 'jump-limit')
  expect(dropTestedRanges(feed, feed, catalogue)).toBe(feed)
  expect(dropTestedRanges(saved, saved, catalogue)).toBe(saved)
})
