import { expect, it } from 'vitest'
import { readDecimal } from '../../../../bricks/kit'
import { addressOf } from '../../../../bricks/kit/onchain/fake-chain.fixture'
import { marketEntry, poolEntry, rateEntry, urlEntry } from '../../../../bricks/sources/entries.fixture'
import { propose } from './propose'

const found = (entry, price, currency, more = {}) => ({
  entry,
  title: '',
  price: readDecimal(price),
  symbols: ['TKN', currency],
  currency,
  assumptions: [],
  warnings: [],
  ...more,
})
const pool = (number, depth, price = '100', quote = 'USD') =>
  found(poolEntry(number, { quote }), price, quote, { depth: readDecimal(depth) })
const market = (exchange, price = '100', currency = 'USD') => found(marketEntry(exchange), price, currency)
const rate = () => found(rateEntry(9), '100', 'USD')
const PRICES = new Map(
  Object.entries({ USD: '1', USDT: '1', USDC: '1', ETH: '2000' }).map(([name, price]) => [name, { price: readDecimal(price) }]),
)
const candidatesOf = (all, { listed = [], listedUrls = [], room = 9, pair = 'TKN/USD' } = {}) =>
  propose({ listed, listedUrls, address: addressOf(9) }, all, pair, PRICES, room)
const [DEEP, SECOND] = [pool(1, '100000'), pool(2, '50000')]

it.each([
  ['a pool that takes 1,000 dollars to move', [pool(1, '1000')], {}, 'c1'],
  ['no thinner one', [pool(1, '999')], {}, ''],
  ['pools by their depth in dollars', [pool(1, '5000'), pool(2, '10', '0.05', 'ETH')], {}, 'c2 c1'],
  ['pools with a twentieth of the deepest', [DEEP, pool(2, '5000'), pool(3, '4999')], {}, 'c1 c2'],
  ['the three deepest pools', [pool(4, '10000'), pool(3, '20000'), SECOND, DEEP], {}, 'c1 c2 c3'],
  [
    'only what agrees with the deepest pool',
    [DEEP, pool(2, '50000', '106'), market('kraken', '105'), market('gemini', '94')],
    {},
    'c1 kraken',
  ],
  [
    'four exchanges',
    [DEEP, ...['kraken', 'gemini', 'bitstamp', 'coinbase', 'bitfinex'].map((id) => market(id))],
    {},
    'c1 kraken gemini bitstamp coinbase',
  ],
  ['one exchange of each provider', [DEEP, market('binance'), market('binanceus')], {}, 'c1 binance'],
  [
    'one pool beside two exchanges, also if they need a conversion',
    [DEEP, SECOND, market('gate', '100', 'USDT'), market('mexc', '100', 'USDT')],
    {},
    'c1 gate mexc',
  ],
  [
    'exchanges in dollars first, and then those that share a conversion',
    [DEEP, market('okx', '100', 'USDC'), ...['gate', 'mexc', 'htx'].map((id) => market(id, '100', 'USDT')), market('kraken')],
    {},
    'c1 gate mexc htx kraken',
  ],
  [
    'fewer pools than the list has exchanges and APIs',
    [DEEP, SECOND, pool(3, '20000')],
    { listed: [marketEntry('kraken')], listedUrls: ['a', 'b'].map((host) => urlEntry(host)) },
    'c1 c2',
  ],
  ['no pool that would end their majority', [DEEP], { listed: [marketEntry('kraken'), marketEntry('gemini'), poolEntry(2)] }, ''],
  [
    'a pool whose own address was entered',
    [pool(9, '5000')],
    { listed: [marketEntry('kraken'), marketEntry('gemini'), poolEntry(2)] },
    'c9',
  ],
  ['exchanges before pools if room is short', [DEEP, market('kraken'), market('gemini')], { room: 2 }, 'kraken gemini'],
  ['no source twice, but those that it confirms', [DEEP, market('kraken')], { listed: [poolEntry(1)] }, 'kraken'],
  ['no more than the list holds', [DEEP, SECOND], { room: 1 }, 'c1'],
  ['a market before a rate', [rate(), DEEP], {}, 'c1'],
  ['a rate where no market is', [rate(), pool(1, '5')], {}, 'c9'],
  ['a rate for a list of rates', [rate(), DEEP], { listed: [rateEntry(8)] }, 'c9'],
  ['a market for a mixed list', [rate(), DEEP], { listed: [rateEntry(8), marketEntry('kraken')] }, 'c1'],
])('selects %s', (_, all, options, names) => {
  expect(
    candidatesOf(all, options)
      .flatMap(({ entry, isSelected }) => (isSelected ? entry.name : []))
      .join(' '),
  ).toBe(names)
})

it('converts a price, and records the price of a pool’s currency only if that is another one', () => {
  expect(candidatesOf([pool(1, '10', '0.05', 'ETH')])).toMatchObject([
    { price: '100', entry: { confirmedQuote: { pair: 'ETH/USD', price: '2000' } } },
  ])
  expect(candidatesOf([DEEP], { pair: 'TKN/ETH' })).toMatchObject([{ price: '0.05', entry: { confirmedQuote: { price: '0.0005' } } }])
  expect(candidatesOf([DEEP])[0].entry).toEqual(DEEP.entry)
  expect(candidatesOf([pool(1, '10', '1', 'ABC')])).toMatchObject([
    { price: null, warnings: [expect.stringContaining('No two exchanges')] },
  ])
})
