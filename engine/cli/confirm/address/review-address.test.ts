import { expect, test } from 'vitest'
import { loadWholeCatalogue } from '../../../host/start/load-catalogue'
import { feedOf } from '../../../workflow/compile/feed-names/feeds.fixture'
import { reviewAddresses } from './confirm-addresses'
import { confirmContractAgain } from './confirm-again'
import { readAddressSource } from './flags'
import { askAboutMix, reviewAddress, selectedIn, selectedWarningsIn, withDistanceDoubts } from './review-address'

const chain = 'eip155:1'
const addressOf = (digit: string) => `0x${digit.repeat(40)}`
const tokenOf = (index: number, digit = `${index + 1}`) => ({ address: addressOf(digit), decimals: 18, index, symbol: `T${digit}` })
const pool = {
  kind: 'pool',
  name: 'Pool',
  chain,
  contract: addressOf('A'),
  baseToken: tokenOf(0),
  quoteToken: tokenOf(1),
  quote: 'USD',
  minDepth: '1000',
  confirmedPrice: '2',
  windowMs: 1_800_000,
}
const rate = {
  kind: 'rate',
  name: 'Rate',
  chain,
  contract: addressOf('b'),
  call: 'getRate()',
  decimals: 18,
  hasShares: false,
  quote: 'USD',
  confirmed: { rate: '2', atMs: 0 },
  margin: '1',
  yearlyGrowth: '10',
}
const market = { kind: 'market', name: 'Kraken', exchange: 'kraken', pair: 'TKN/USD', maxAgeMs: 60_000 }
const candidateOf = (entry, fields = {}) => ({
  entry,
  title: entry.name,
  price: '2',
  isSelected: true,
  assumptions: [],
  warnings: [],
  ...fields,
})
const resultOf = (candidates, fields = {}) => ({
  pair: 'TKN/USD',
  summary: '',
  notes: [],
  questions: [],
  quoteMarkets: {},
  candidates,
  ...fields,
})
const sourceOf = (choices = {}) => ({ chain, address: pool.contract, choices })
const found = resultOf([candidateOf(pool), candidateOf(market), candidateOf(rate, { isSelected: false })])
const entriesOf = (choices) => selectedIn(reviewAddress(sourceOf(choices), found)).map(({ entry }) => entry)

test('flags give an address its chain and choices', () => {
  const pairs = [
    ['chain', '1'],
    ['select', 'a,b'],
    ['select', 'c'],
    ['window', '1m'],
    ['window', '1h'],
    ['decimals', '0'],
    ['quote', 'eth'],
  ]
  const flags = pairs.map(([name, value]) => ({ name, value }))
  expect(readAddressSource({ name: pool.contract, flags })).toEqual(
    sourceOf({ select: [...'abc'], windowMs: 3_600_000, decimals: 0, quote: 'ETH' }),
  )
  expect(readAddressSource({ name: `eip155:5:${pool.contract}`, flags }).chain).toBe('eip155:5')
  expect(() => readAddressSource({ name: pool.contract, flags: [] })).toThrow('needs its chain')
  expect(() => readAddressSource({ name: pool.contract, flags: [flags[0], { name: 'decimals', value: '' }] })).toThrow('--decimals')
})

test.each([
  [{}, [pool, market]],
  [
    { minDepth: '5', maxAgeMs: 5_000 },
    [
      { ...pool, minDepth: '5' },
      { ...market, maxAgeMs: 5_000 },
    ],
  ],
  [{ select: [addressOf('a')], name: 'Mine' }, [{ ...pool, name: 'Mine' }]],
  [{ select: [addressOf('B')], margin: '3' }, [{ ...rate, margin: '3' }]],
])('the choices %j replace the proposal', (choices, entries) => expect(entriesOf(choices)).toEqual(entries))

test.each([
  [{ select: ['kraken', 'other'] }, '“other” cannot be selected'],
  [{ margin: '3' }, 'No selected source has the setting “margin”'],
  [{ sequencer: addressOf('c') }, 'No selected source has the setting “sequencer”'],
  [{ name: 'Mine' }, 'needs a single source'],
  [{ minDepth: '0' }, '“minDepth” is not valid'],
])('the choices %j are refused', (choices, message) => expect(() => entriesOf(choices)).toThrow(message))

test.each([
  [{}, {}, ['quote'], []],
  [{ answer: 'USD' }, {}, [], ['quote']],
  [{ answer: 'USD' }, { quote: 'USD' }, [], []],
  [{ isOptional: true }, {}, [], ['quote']],
  [{ isOptional: true }, { select: ['other'] }, ['quote'], []],
  [{}, { select: ['kraken'] }, [], ['quote']],
])('a question with %j and the choices %j asks %j, and offers %j', (question, choices, ...expected) => {
  const review = reviewAddress(sourceOf(choices), { ...found, questions: [{ field: 'quote', options: [], ...question }] })
  expect([review.questions, review.optionalQuestions].map((all) => all.map(({ choice }) => choice))).toEqual(expected)
})

test('the user must select a source if none is proposed', () => {
  expect(reviewAddress(sourceOf(), resultOf([found.candidates[2]])).questions).toMatchObject([{ choice: 'select' }])
})

test.each([
  ['a rate and a pool', 1, { sources: [rate, pool] }, false],
  ['the lower of a rate and a pool', 0, { sources: [rate, pool], lowerOfBoth: true }, false],
  ['a rate alone', 0, { sources: [rate] }, false],
  ['a rate and a new URL', 1, { sources: [rate] }, true],
  ['a pool and a new URL', 0, { sources: [pool] }, true],
])('%s raises %i questions about mixing', (_, count, settings, addsUrls) => expect(askAboutMix(settings, addsUrls)).toHaveLength(count))

test('a rate is compared with the list’s rates, and a market price with its market prices', () => {
  const review = reviewAddress(sourceOf(), resultOf([candidateOf(pool, { price: '3' }), candidateOf(rate)]))
  const [{ doubts }] = withDistanceDoubts([review], (areRates) => [{ name: 'Listed', value: areRates ? '2' : '4' }], {})
  expect(doubts).toEqual([expect.stringMatching(/^The value of Pool \(3\) .* from Listed \(4\)/)])
})

test('an address joins a list only with its pair, and while there is room', async () => {
  const join = (settings) => reviewAddresses([sourceOf({ lowerOfBoth: true })], settings, { of: () => [] }, { network: async () => found })
  expect((await join({ sources: [rate] })).settings).toEqual({ pair: 'TKN/USD', sources: [rate, pool, market], lowerOfBoth: true })
  await expect(join({ pair: 'TKN/EUR' })).rejects.toThrow('cannot give TKN/USD')
  await expect(join({ sources: Array(99).fill(rate) })).rejects.toThrow('holds at most')
})

/** Confirms the only entry of a list again, while its contract gives `fresh`. */
async function confirmAgain(entry, fresh, proposesLimits = false) {
  const graph = feedOf('TKN / USD', { a: ['sources', { pair: 'TKN/USD', sources: [entry] }, { run: 'start.run' }] }, 'a.value')
  const context = { network: async () => resultOf(fresh ? [candidateOf(fresh)] : []), catalogue: await loadWholeCatalogue() }
  const outcome = await confirmContractAgain(graph, { node: graph.nodes[1], index: 0, entry }, { choices: {}, proposesLimits }, context)
  return { ...outcome, stored: outcome.graph?.nodes.find(({ id }) => id === 'a').config.sources }
}

test.each([
  ['keeps its min depth', {}, false, '1000'],
  ['gets a new min depth on request', {}, true, '7'],
  ['gets a new min depth in another token', { quoteToken: tokenOf(1, '3') }, false, '7'],
])('a pool that is confirmed again %s, and keeps its name and window', async (_, change, proposesLimits, minDepth) => {
  const { stored } = await confirmAgain(pool, { ...pool, name: 'New', minDepth: '7', windowMs: 3_600_000, ...change }, proposesLimits)
  expect(stored).toEqual([{ ...pool, ...change, minDepth }])
})

test('a rate above its limit is confirmed again only on request, and a contract without a price never is', async () => {
  const risen = { ...rate, confirmed: { rate: '3', atMs: 1 } }
  expect(await confirmAgain(rate, risen)).toMatchObject({ stored: undefined, objection: expect.stringContaining('above its limit') })
  expect((await confirmAgain(rate, risen, true)).stored).toEqual([risen])
  expect(await confirmAgain(rate, undefined)).toMatchObject({ stored: undefined, objection: expect.stringContaining('no longer gives') })
})

test('a feed that publishes a rate stays a rate when it is confirmed again', async () => {
  const feed = { kind: 'feed', name: 'Feed', chain, contract: addressOf('c'), pair: 'TKN/USD', maxAgeMs: 60_000 }
  expect((await confirmAgain({ ...feed, isRate: true }, feed)).stored).toMatchObject([{ isRate: true }])
})

test('only the warnings of the selected sources are passed on', () => {
  const candidates = [candidateOf(pool, { warnings: ['Thin.'] }), candidateOf(rate, { isSelected: false, warnings: ['Old.'] })]
  expect(selectedWarningsIn(resultOf(candidates))).toEqual(['Pool: Thin.'])
})
