import { describe, expect, it } from 'vitest'
import { averagingLagOf, describeBounds, swapPercentOf } from '../kit/onchain/bounds'
import { addressOf } from '../kit/onchain/fake-chain.fixture'
import brick from '.'
import { feedEntry as feed, marketEntry as market, poolEntry as pool, rateEntry as rate, urlEntry as url } from './entries.fixture'

const configOf = (sources, settings = {}) => brick.config.parse({ pair: 'TKN/USD', sources, ...settings })
const base = (more) => ({ baseToken: { ...pool(1).baseToken, ...more } })
const inUnit = (unit, more = {}) => url('a', { confirmed: { value: { path: '$.price', as: 'decimal', unit } }, ...more })
const curve = (more = {}) => pool(1, { kind: 'curve', averageMs: 866_000, confirmed: { rate: '1', atMs: 0 }, ...more })
const range = { min: '16', max: '400' }

it.each([
  ['a price without a pair', [pool(1)], { pair: undefined }, 'pair_missing'],
  ['a rate beside a market', [rate(1), url('a')], {}, 'rate_among_prices'],
  ['a feed of a rate beside a market', [feed(1, { isRate: true }), url('a')], {}, 'rate_among_prices'],
  ['the lower of both', [rate(1), url('a')], { lowerOfBoth: true }, ''],
  ['a minimum that only the rate would reach', [rate(1), url('a')], { lowerOfBoth: true, minSources: 2 }, 'too_few_sources'],
  ['only rates', [rate(1), rate(2)], {}, ''],
  ['a dollar market of an exchange that has only USDT', [market('binance')], {}, 'pair_not_listed'],
  ['an argument too many', [rate(1, { argument: '1' })], {}, 'bad_confirmation'],
  ['a missing argument', [rate(1, { call: 'convertToAssets(uint256)' })], {}, 'bad_confirmation'],
  ['a third position in a pool of two', [pool(1, base({ index: 2 }))], {}, 'bad_confirmation'],
  ['a third position in a Curve pool', [curve(base({ index: 2 }))], {}, ''],
  ['one position for both tokens', [curve(base({ index: 1 }))], {}, 'bad_confirmation'],
  ['pools of two tokens on one chain', [pool(1), pool(2, base({ address: addressOf(9) }))], {}, 'source_tokens_differ'],
  ['pools of a token on two chains', [pool(1), pool(2, { chain: 'eip155:10', ...base({ address: addressOf(9) }) })], {}, ''],
  ['a pool of another symbol', [pool(1, base({ symbol: 'ABC' }))], {}, 'source_pair_differs'],
  ['a pool of the wrapped token', [pool(1, base({ symbol: 'WTKN' }))], {}, ''],
  ['a market for a wrapped pair', [market('coinbase')], { pair: 'WTKN/USD' }, ''],
  ['a feed of the inverse', [feed(1, { pair: 'USD/TKN' })], {}, 'source_pair_differs'],
  ['such a feed that is inverted', [feed(1, { pair: 'USD/TKN', invert: true })], {}, ''],
  ['one contract twice', [pool(1), pool(1, { name: 'Again' })], {}, 'shared_upstream'],
  ['euros that count as dollars', [inUnit('EUR')], {}, 'source_units_differ'],
  ['euros that are converted', [inUnit('EUR', { quote: 'EUR' })], {}, ''],
  ['the unit of a number that is inverted', [inUnit('TKN', { invert: true })], {}, ''],
  ['a unit that is no currency', [inUnit('ozt')], {}, ''],
  ['a proposed range that is upside down', [url('a', { guards: { proposedRange: { min: '2', max: '1' } } })], {}, 'bad_bounds'],
])('checks %s', (_, sources, settings, codes) => {
  const issues = brick.check({ config: configOf(sources, settings), inputs: {} })
  expect(issues.map(({ code }) => code).join()).toBe(codes)
})

it('has an optional input for each other currency, after any inversion', () => {
  const inputs = brick.inputs(configOf([pool(1), pool(2, { quote: 'ETH' }), feed(3, { pair: 'EUR/TKN', invert: true })]))
  expect(Object.keys(inputs)).toEqual(['quoteETH', 'quoteEUR'])
  expect(inputs.quoteETH).toMatchObject({ accepts: ['price(ETH/USD)'], absent: 'omit' })
})

it('declares each host and chain that it reads', () => {
  const permissions = brick.permissions(configOf([pool(1, { chain: 'eip155:10' }), rate(2), feed(3), url('a'), market('kraken')]))
  expect(permissions).toEqual({ hosts: ['a.example', 'api.kraken.com'], chainsRead: ['eip155:1', 'eip155:10'] })
  expect(brick.permissions(configOf([url('a')]))).toEqual({ hosts: ['a.example'] })
})

it('allows each call a retry, and at most a minute', () => {
  expect(brick.limits(configOf([rate(1), rate(2)])).requests).toBe(2 * (2 + 2 + 2))
  expect(brick.limits(configOf([rate(1), url('a')], { rpcTimeoutMs: 30_000 })).timeMs).toBe(60_000)
})

it('gives the rates of a mixed list a group and a minimum of their own', () => {
  const groupsOf = (sources) => brick.source.endpoints(configOf(sources)).map(({ group, minSources }) => group && `${group} ${minSources}`)
  const mixed = [rate(1), rate(2), url('a')]
  expect([groupsOf(mixed), groupsOf([rate(1)])]).toEqual([['rate 2', 'rate 2', undefined], [undefined]])
  expect(brick.source.redundancy(configOf(mixed))).toEqual({ minSources: 1 })
  expect(brick.source.endpoints(configOf([url('a')]))).toMatchObject([{ isUndated: true }])
})

it.each([
  ['one of three has a range', [url('a', { guards: { range } }), url('b'), url('c')], false],
  ['two of three have one', [url('a', { guards: { range } }), url('b', { guards: { range } }), url('c')], true],
  ['two providers outrank theirs', ['a', 'b'].map((host) => url(host, { guards: { proposedRange: range } })), false],
  ['the range is of the inverse', [url('a', { guards: { range }, invert: true })], false],
  ['the range is in another currency', [url('a', { guards: { range }, quote: 'EUR' })], false],
])('knows whether a backtest must refuse a crash if %s', (_, sources, isRefused) => {
  expect(brick.source.refuseAmount(configOf(sources), '1') !== undefined).toBe(isRefused)
})

describe('the deploy sheet', () => {
  it.each([
    ['exchanges', [url('a')], {}, undefined],
    ['a pool that two exchanges outvote', [pool(1), url('a'), url('b')], {}, undefined],
    ['half of the sources', [pool(1), url('a')], {}, undefined],
    ['a pool that suffices alone', [pool(1), url('a'), url('b')], { minSources: 1 }, 30],
    ['a majority of pools', [pool(1), pool(2, { windowMs: 3_600_000 }), url('a')], { minSources: 3 }, 60],
    ['pools beside three exchanges', [pool(1), pool(2), pool(3), url('a'), url('b'), url('c')], {}, undefined],
    ['a Curve pool', [curve({ averageMs: 600_000 })], {}, 30],
  ])('states the lag of %s', (_, sources, settings, minutes) => {
    expect(averagingLagOf(configOf(sources, settings))).toBe(minutes && minutes * 60_000)
  })

  it('rounds up what one swap can do', () => {
    expect([swapPercentOf({ kind: 'pool', windowMs: 1_800_000 }), swapPercentOf(curve())]).toEqual([1.6, 2.8])
  })

  const CLAIMS = ['A swap', 'A donation', 'One wrong source', 'Nothing checks', 'One source can', 'A wrong rate', 'While only pools']
  it.each([
    ['exchanges', [url('a')], {}, []],
    ['one pool', [pool(1)], {}, ['A swap', 'Nothing checks']],
    ['a Curve pool of plain coins', [curve()], {}, ['A swap', 'Nothing checks']],
    ['a pool and an exchange', [pool(1), url('a')], {}, ['A swap', 'One wrong source']],
    ['either of them', [pool(1), url('a')], { minSources: 1 }, ['A swap', 'One source can']],
    ['one rate', [rate(1)], {}, ['A donation']],
    ['a rate and an exchange', [rate(1), url('a')], {}, ['A donation', 'One source can', 'A wrong rate']],
    ['pools in ETH', [1, 2].map((at) => pool(at, { quote: 'ETH' })), {}, ['A swap', 'One wrong source', 'While only pools']],
    ['such a pool that is outvoted', [pool(1, { quote: 'ETH' }), url('a'), url('b')], {}, ['A swap', 'One wrong source']],
  ])('states what can move the price of %s', (_, sources, settings, claims) => {
    const bounds = describeBounds(configOf(sources, settings), 0)
    expect(bounds.map((sentence) => CLAIMS.find((claim) => sentence.startsWith(claim)))).toEqual(claims)
  })

  it('states that pools cause no lag beside three exchanges', () => {
    const settings = { pair: 'TKN/USD', sources: [pool(1), pool(2), pool(3), pool(4), url('a'), url('b'), url('c')] }
    const config = brick.config.parse(settings)
    expect(describeBounds(config, 0).join(' ')).toMatch(/have shown\. Pools cause no lag/)
    expect(averagingLagOf(config)).toBeUndefined()
  })

  it('states the bound of the pool that is easiest to move', () => {
    expect(describeBounds(configOf([pool(1), pool(2, { windowMs: 600_000 })]), 0)[0]).toContain('at most 4.8')
  })
})

it.each([
  ['a pool: its history and two balances', pool(1), 3],
  ['a Curve pool: six for its state, and two pairs of trades', curve(), 10],
  ['a rate', rate(1), 1],
  ['a vault: its shares too', rate(1, { hasShares: true }), 2],
  ['a feed behind a proxy', feed(1), 10],
  ['a feed on a rollup: its sequencer too', feed(1, { sequencer: addressOf(9) }), 11],
])('estimates the calls of %s', (_, entry, calls) => {
  expect(brick.source.endpoints(configOf([entry]))).toMatchObject([{ calls }])
})

/** A call has two attempts of 3 seconds with a pause between them. Each chain first needs two headers. */
const [ROUND_MS, CALL_BYTES, BLOCK_BYTES] = [6_250, 2 * 16_384, 2 * 2 * 32_768]

it.each([
  ['an exchange', [market('kraken')], { requests: 1, bytes: 65_536, timeMs: 2_500 }],
  ['a rate', [rate(1)], { bytes: BLOCK_BYTES + 2 * CALL_BYTES, timeMs: 3 * ROUND_MS }],
  ['a pool', [pool(1)], { bytes: BLOCK_BYTES + 5 * CALL_BYTES, timeMs: 5 * ROUND_MS }],
  ['a Curve pool', [curve()], { bytes: BLOCK_BYTES + 12 * CALL_BYTES, timeMs: 5 * ROUND_MS }],
  ['a feed behind two proxies', [feed(1)], { timeMs: 7 * ROUND_MS }],
  ['two chains in parallel', [rate(1), pool(2, { chain: 'eip155:10' })], { bytes: 2 * BLOCK_BYTES + 7 * CALL_BYTES, timeMs: 5 * ROUND_MS }],
])('leaves room for the slowest and largest answers of %s', (_, sources, limits) => {
  expect(brick.limits(configOf(sources))).toMatchObject(limits)
})
