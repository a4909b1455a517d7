import fc from 'fast-check'
import { expect, it } from 'vitest'
import { readDecimal, writeDecimal } from '../../../../bricks/kit'
import { Fault } from '../../../../bricks/kit/fault'
import { attempt } from '../../../../bricks/kit/sources/compare'
import { isPoolEntry, otherQuotesOf, voterOf } from '../../../../bricks/kit/sources/entry-traits'
import { MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import { sourcesConfig } from '../../../../bricks/kit/sources/schema'
import { aggregate } from '../../../../bricks/sources/aggregate'
import { marketEntry, poolEntry } from '../../../../bricks/sources/entries.fixture'
import { describeDependence } from './describe-dependence'
import { propose } from './propose'

const pair = 'TKN/USD'
const CURRENCIES = { kraken: 'USD', gemini: 'USD', bitstamp: 'USD', coinbase: 'USD', okx: 'USDC', gate: 'USDT', mexc: 'USDT', htx: 'USDT' }
const PRICES = new Map(['USD', 'USDC', 'USDT'].map((currency) => [currency, { price: readDecimal('1') }]))
const FAULT = new Fault('chain_unreachable', 'It is down.', { remedy: 'Wait.' })

/** Proposes a list for a token that costs 100 everywhere. */
function proposeFor(poolCurrencies, exchanges) {
  const found = (entry, currency) => ({ entry, price: readDecimal('100'), symbols: ['TKN', currency], currency, warnings: [] })
  const all = [
    ...poolCurrencies.map((quote, at) => ({ ...found(poolEntry(at + 1, { quote }), quote), depth: readDecimal('100000') })),
    ...exchanges.map((id) => found(marketEntry(id, { pair: `TKN/${CURRENCIES[id]}` }), CURRENCIES[id])),
  ]
  const candidates = propose({ listed: [], listedUrls: [], address: '' }, all, pair, PRICES, MAX_SOURCES)
  const sources = candidates.flatMap(({ entry, isSelected }) => (isSelected ? entry : []))
  return { config: sourcesConfig.parse({ pair, sources }), note: describeDependence({ pair }, sources).join() }
}

const POOL_STATES = {
  down: { state: 'failed', fault: FAULT },
  thin: { state: 'ok', amount: '100', latest: '100', weakness: FAULT },
  stuck: { state: 'ok', amount: '100', latest: '100' },
}

/** Returns what a run writes after the exchanges have fallen to 40. */
function writtenBy(config, pools, lostExchange) {
  const answers = config.sources.map((entry) => {
    const ofExchange = entry === lostExchange ? POOL_STATES.down : { state: 'ok', amount: '40' }
    return { ...voterOf(entry), entry, remarks: [], timeMs: 0, ...(isPoolEntry(entry) ? POOL_STATES[pools] : ofExchange) }
  })
  const result = attempt(() => aggregate(answers, { config, explain() {}, note() {} }))
  return result instanceof Fault ? undefined : writeDecimal(result.amount)
}

it('a proposed list writes without its pools if the token has two exchanges, and its note says what stops it', () => {
  const pools = fc.array(fc.constantFrom('USD', 'USDC', 'USDT'), { minLength: 1, maxLength: 6 })
  const property = fc.property(pools, fc.shuffledSubarray(Object.keys(CURRENCIES)), (poolCurrencies, exchanges) => {
    const { config, note } = proposeFor(poolCurrencies, exchanges)
    const listed = config.sources.filter((entry) => !isPoolEntry(entry))
    expect(config.sources.some(isPoolEntry)).toBe(true)
    const convertedCount = exchanges.filter((id) => ['USD', poolCurrencies[0]].includes(CURRENCIES[id])).length
    expect(listed.length).toBeGreaterThanOrEqual(Math.max(Math.min(exchanges.length, 3), Math.min(convertedCount, 4)))
    for (const state of ['down', 'thin']) {
      expect(writtenBy(config, state)).toBe(exchanges.length >= 2 ? '40' : undefined)
      for (const lost of listed) expect(writtenBy(config, state, lost)).toBe(listed.length >= 4 ? '40' : undefined)
    }
    if (exchanges.length >= 2) expect(writtenBy(config, 'stuck')).toBe('40')
    if (listed.length >= 4) for (const lost of listed) expect(writtenBy(config, 'stuck', lost)).toBe('40')

    if (exchanges.length < 2) expect(note).toContain('can stop while the pools’ chain is down')
    else if (listed.length < 4) expect(note).toContain('stops if an exchange fails too')
    else expect(note).toBe('')
  })
  fc.assert(property, { numRuns: 300 })
})

it('the note counts a typed minimum', () => {
  const { sources } = proposeFor(['USD', 'USD', 'USD'], Object.keys(CURRENCIES)).config
  expect(describeDependence({ pair, minSources: 5 }, sources).join()).toContain('A run needs 5 of the 7 sources, and 4 are off chain.')
})

it.each([
  ['USD', ['kraken', 'coinbase', 'bitstamp', 'gate'], 3, []],
  ['USD', ['kraken', 'coinbase', 'gate', 'okx'], 3, ['USDT']],
  ['USD', ['kraken', 'coinbase', 'gate', 'mexc'], 4, ['USDT']],
  ['USDT', ['kraken', 'coinbase', 'bitstamp', 'gate'], 4, ['USDT']],
])('a new conversion is added only to reach three exchanges: pools in %s, and %j', (currency, exchanges, count, conversions) => {
  const { config } = proposeFor([currency, currency], exchanges)
  expect(config.sources.filter((entry) => !isPoolEntry(entry))).toHaveLength(count)
  expect(otherQuotesOf(config)).toEqual(conversions)
})

it('the note counts the unset minimum of the brick’s version', () => {
  const { sources } = proposeFor(['USD', 'USD', 'USD'], Object.keys(CURRENCIES)).config
  expect(describeDependence({ pair, minSources: 4 }, sources).join()).toContain('A run needs 4 of the 7 sources, and 4 are off chain.')
  expect(describeDependence({ pair }, sources)).toEqual([])
})
