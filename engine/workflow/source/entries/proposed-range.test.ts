import { expect, it } from 'vitest'
import { marketEntry, rateEntry, urlEntry } from '../../../../bricks/sources/entries.fixture'
import { graphOf } from '../../compile/safe-calls.fixture'
import { withSource } from '../sources-settings'
import { confirmedSettings, convertRange, placeLoosenedRange, placeProposedRange, storeSource } from './proposed-range'

const RANGE = { min: '16', max: '400' }
const HOLD = { percent: '', expectedMin: '16', expectedMax: '400', proposed: true }
const proposed = (host: string, more = {}) => urlEntry(host, { guards: { proposedRange: RANGE }, ...more })
const chainOf = (ids: string[]) => ids.slice(1).map((id, at) => `${ids[at]}.value > ${id}.value`)
function feedOf(sources, { limit = undefined, agree = 'median@1' } = {}) {
  const nodes = {
    list: ['sources@3', { sources }],
    agree: [agree],
    ...(limit && { 'jump-limit': ['jump-limit@2', limit] }),
    feed: ['feed-write@1'],
  }
  return graphOf(nodes, chainOf(Object.keys(nodes)))
}
const holdOf = (graph) => graph.nodes.find(({ brick }) => brick === 'jump-limit')?.config
const guardsOf = (graph) => graph.nodes[0].config.sources.map(({ guards }) => guards)
const wiresOf = ({ wires }) => wires.map(({ from, to }) => `${from.node}.${from.port} > ${to.node}.${to.port}`).sort()
const place = (...given: Parameters<typeof feedOf>) => placeProposedRange(feedOf(...given), 'list')
const store = (graph, entry, index = undefined) => storeSource(graph, graph.nodes[0], { format: 'json', guards: {}, ...entry }, index)

it('holds one provider’s value after the agreement, and still refuses a price of zero before it', () => {
  const graph = place([proposed('a'), proposed('www.a')])
  expect([holdOf(graph), guardsOf(graph)]).toEqual([HOLD, [{ positive: true }, { positive: true }]])
  expect(wiresOf(graph)).toEqual(chainOf(['list', 'agree', 'jump-limit', 'feed']).sort())
  expect(confirmedSettings(graph, graph.nodes[0]).sources[0].guards).toEqual({ proposedRange: RANGE })
})

it('does not refuse zero if the range includes it', () => {
  expect(guardsOf(place([proposed('a', { guards: { proposedRange: { min: '0', max: '9' } } })]))).toEqual([{}])
})

it.each([
  ['another provider can confirm a move', [proposed('a'), proposed('b')], {}],
  ['an exchange can', [proposed('a'), marketEntry('kraken')], {}],
  ['the number is inverted', [proposed('a', { invert: true })], {}],
  ['the number is converted', [proposed('a', { quote: 'EUR' })], {}],
  ['a rate may replace the number', [proposed('a'), rateEntry(1)], {}],
  ['something is computed from the number', [proposed('a')], { agree: 'formula@1' }],
  ['it is the owner’s', [urlEntry('a', { guards: { range: RANGE } })], {}],
  ['it has no max', [proposed('a', { guards: { proposedRange: { min: '1', max: '' } } })], {}],
])('leaves a range in its entry if %s', (_, sources, options) => expect(place(sources, options)).toEqual(feedOf(sources, options)))

it.each([
  [{ percent: '20' }, { ...HOLD, percent: '20' }],
  [
    { percent: '', expectedMin: '50' },
    { percent: '', expectedMin: '50', expectedMax: '400' },
  ],
  [
    { percent: '', expectedMax: '90' },
    { percent: '', expectedMin: '16', expectedMax: '90' },
  ],
])('adds to the owner’s Jump limit %j only what it lacks', (limit, expected) => {
  expect(holdOf(place([proposed('a')], { limit }))).toEqual(expected)
})

it('moves the range back into the entries when a second provider is added', () => {
  const graph = store(place([proposed('a')]), proposed('b'))
  expect([holdOf(graph), guardsOf(graph)]).toEqual([undefined, [{ proposedRange: RANGE }, { proposedRange: RANGE }]])
  expect(wiresOf(graph)).toEqual(chainOf(['list', 'agree', 'feed']).sort())
})

it.each([
  [{ ...HOLD, percent: '20' }, { percent: '20' }],
  [
    { ...HOLD, proposed: false },
    { ...HOLD, proposed: false },
  ],
])('then keeps what the owner has set in %j', (limit, expected) => {
  expect(holdOf(store(feedOf([urlEntry('a')], { limit }), proposed('b')))).toEqual(expected)
})

it('passes the signal of a removed hold on to the write', () => {
  const held = place([proposed('a')])
  const signal = { from: { node: 'check', port: 'true' }, to: { node: 'jump-limit', port: 'run' } }
  expect(wiresOf(store({ ...held, wires: [...held.wires, signal] }, proposed('b')))).toContain('check.true > feed.run')
})

it('gives the hold the range of the entry that is confirmed again', () => {
  const again = proposed('www.a', { guards: { proposedRange: { min: '1', max: '25' } } })
  expect(holdOf(store(place([proposed('a'), proposed('www.a')]), again, 1))).toMatchObject({ expectedMin: '1', expectedMax: '25' })
})

it.each([
  ['becomes a hold', [proposed('a')], {}, true],
  ['has two providers', [proposed('a'), proposed('b')], { agree: 'formula@1' }, true],
  ['cannot become a hold', [proposed('a')], { agree: 'formula@1' }, false],
  ['has only a rate beside it', [proposed('a'), rateEntry(1)], {}, false],
])('knows whether an upgrade can loosen a range that %s', (_, sources, options, expected) => {
  expect(placeLoosenedRange(feedOf(sources, options), 'list') !== undefined).toBe(expected)
})

it('swaps the ends of an inverted range, and has none in another currency', () => {
  expect(convertRange(RANGE, { invert: true })).toEqual({ min: '0.0025', max: '0.0625' })
  expect([convertRange(RANGE, { quote: 'EUR' }), convertRange({ min: '0', max: '1' }, { invert: true })]).toEqual([undefined, undefined])
})

it('keeps the inversion and the currency of an entry that is replaced, unless they are given', () => {
  const settings = { sources: [urlEntry('a', { invert: true, quote: 'EUR' })] }
  const replaced = (more) => withSource(settings, { ...urlEntry('a', more), format: 'json', guards: {} }, 0).sources[0]
  expect(replaced({})).toMatchObject({ invert: true, quote: 'EUR' })
  expect(replaced({ invert: undefined, quote: 'GBP' })).toEqual({ ...replaced({}), invert: undefined, quote: 'GBP' })
})
