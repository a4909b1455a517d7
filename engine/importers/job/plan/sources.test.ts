import { describe, expect, it } from 'vitest'
import { bricksOf, configOf, drafted, tried } from '../try-job.fixture'
import { areSources, medianOfSources } from './sources'

const HOSTS = ['a', 'b', 'c'].map((name) => `https://api.${name}.example/gold`)
const feedOf = (path: string, urls = HOSTS) => ({
  name: 'Gold',
  jobs: urls.map((url) => ({ tasks: [{ httpTask: { url } }, { jsonParseTask: { path } }] })),
})
const repliesOf = (...prices: number[]) => Object.fromEntries(prices.map((price, at) => [HOSTS[at], { data: { price } }]))

describe.each([
  ['one Sources brick', "$['data'].price", 'sources'],
  ['a formula, if Sources cannot follow the path', '$..price', 'formula'],
])('the sources of a job’s median are compared by %s', (_, path, brick) => {
  const draft = drafted(feedOf(path), { decimals: '0' })

  it.each([
    ['one is wrong', [2400, 4800, 4802], [4801n]],
    ['one is down', [4800, 4802], [4801n]],
    ['they are apart in a crash', [700, 760, 820], [760n]],
    ['one is down and another is wrong', [2400, 4800], []],
    ['all contradict each other', [48, 4800, 480_000], []],
  ])('when %s', async (_, prices, written) => {
    const { words, errors, result } = await tried(draft, repliesOf(...prices))
    expect([words, errors]).toEqual([written, []])
    expect(bricksOf(draft)).toContain(brick)
    expect(result.diagnostics.map(({ code }) => code)).not.toContain('sources_not_compared')
  })
})

it('does not compare the subjects of one API, or sources that the user wants uncompared', async () => {
  const cities = ['berlin', 'rome'].map((city) => `${HOSTS[0]}?city=${city}`)
  expect(bricksOf(drafted(feedOf('$.data.price', cities)))).not.toContain('sources')
  const draft = drafted(feedOf('$.data.price'), { decimals: '0', 'compare-sources': 'no' })
  expect((await tried(draft, repliesOf(2400, 4800))).words).toEqual([3600n])
})

it('lists a known exchange beside other URLs', () => {
  const kraken = feedOf('$.result.XETHZUSD.c[0]', ['https://api.kraken.com/0/public/Ticker?pair=XETHZUSD'])
  const draft = drafted({ jobs: [...kraken.jobs, ...feedOf('$.data.price').jobs] })
  expect(configOf(draft, 'sources')).toMatchObject({ pair: 'ETH/USD', sources: [{ kind: 'market', exchange: 'kraken' }, {}, {}, {}] })
})

const field = (url: string, path = '$.price') => ({ parts: new Set(), selected: { of: { request: { url } }, path } })
const market = (exchange: string, change = {}) => ({
  ...field(`https://${exchange}.example`),
  selected: { of: { draw: exchange }, path: '$.last' },
  ticker: { exchange, base: 'ETH', quote: 'USD', side: 'last', ...change },
})

it.each([
  ['two providers', [field(HOSTS[0]), field(HOSTS[1])], true, true],
  ['two paths of one provider', [field(HOSTS[0]), field(`${HOSTS[0]}/v2`)], true, false],
  ['two fields of one response', [field(HOSTS[0]), field(HOSTS[0], '$.ask')], false, false],
  ['two coins', [market('kraken'), market('coinbase', { base: 'BTC' })], false, false],
  ['a constant', [field(HOSTS[0]), field(HOSTS[1]), { literal: '1' }], false, false],
  ['a computed value', [field(HOSTS[0]), {}], true, false],
])('whether a median and a mean of %s have sources to compare', (_, terms, inMedian, inMean) => {
  expect([areSources('median', terms), areSources('mean', terms)]).toEqual([inMedian, inMean])
})

it.each([
  ['another exchange', market('coinbase'), true],
  ['the same exchange', market('kraken'), false],
  ['another pair', market('coinbase', { quote: 'EUR' }), false],
  ['a bid', market('coinbase', { side: 'bid' }), false],
  ['the rows of a list', field(HOSTS[0], '$.rows[*].price'), false],
])('whether Sources can read a market together with %s', (_, other, canRead) => {
  expect(medianOfSources([market('kraken'), other], 2) !== undefined).toBe(canRead)
})
