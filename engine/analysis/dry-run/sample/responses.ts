/**
 * Model-written sample responses of the templates’ sources at `SAMPLE_NOW_MS`. None is a recording: the figures are made up, and most fields
 * that nothing reads are left out. URLs and shapes follow Deribit’s API reference, the kit’s exchanges, and otherwise public programs that
 * call the source.
 */

/** 2026-11-22, 14:32 UTC. */
export const SAMPLE_NOW_MS = 1_795_357_920_000

const WETH = '0xC02aaA39b223FE8D0A0e5C4F27eAD9083C756Cc2'
const USDC = '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48'
const WALLET = 'api/address/34xp4vRoCGJym3xR7yCVPFHoCNxv4Twseo'

function tickers(coin: string, [coinbase, bitstamp, cryptocom, kraken, gemini, bitfinex]: number[]) {
  const [lowerCaseSymbol, krakenSymbol] = [`${coin.toLowerCase()}usd`, `${coin.replace('BTC', 'XBT')}USD`]
  return {
    [`api.exchange.coinbase.com/products/${coin}-USD/ticker`]: { price: `${coinbase}`, time: new Date(SAMPLE_NOW_MS).toISOString() },
    [`www.bitstamp.net/api/v2/ticker/${lowerCaseSymbol}/`]: { last: `${bitstamp}`, timestamp: `${SAMPLE_NOW_MS / 1000}` },
    [`api.crypto.com/exchange/v1/public/get-tickers?instrument_name=${coin}_USD`]: {
      code: 0,
      result: { data: [{ i: `${coin}_USD`, a: `${cryptocom}`, t: SAMPLE_NOW_MS }] },
    },
    [`api.kraken.com/0/public/Ticker?pair=${krakenSymbol}`]: { error: [], result: { [krakenSymbol]: { c: [`${kraken}`, '1'] } } },
    [`api.gemini.com/v1/pubticker/${lowerCaseSymbol}`]: { last: `${gemini}` },
    [`api-pub.bitfinex.com/v2/ticker/t${coin}USD`]: [bitfinex, 1, bitfinex, 1, 0, 0, bitfinex, 1, 1, 1],
  }
}
const swissquote = (bid: number, ask: number) => [{ spreadProfilePrices: [{ spreadProfile: 'premium', bid, ask }], ts: SAMPLE_NOW_MS }]
const ecb = (rates: object) => ({ amount: 1, base: 'EUR', date: '2026-11-20', rates })
const wallet = (funded: number, spent: number) => ({
  chain_stats: { funded_txo_sum: funded, spent_txo_sum: spent },
  mempool_stats: { funded_txo_sum: 777, spent_txo_sum: 0 },
})
/** The USGS feed of a day with these earthquakes. */
export const quakes = (...features: object[]) => ({ metadata: { generated: SAMPLE_NOW_MS, count: features.length }, features })
export const quake = (mag: number, east: number, north: number) => ({ properties: { mag }, geometry: { coordinates: [east, north, 10] } })
const gas = (wei: number) => ({ jsonrpc: '2.0', id: 1, result: `0x${wei.toString(16)}` })

/** Builds an Open-Meteo response for 30 days: the given rainfall, followed by dry days. */
export const rain = (...days: (number | null)[]) => ({
  daily: {
    time: Array.from({ length: 30 }, (_, day) => new Date(SAMPLE_NOW_MS - (30 - day) * 86_400_000).toISOString().slice(0, 10)),
    precipitation_sum: [...days, ...Array(30 - days.length).fill(0)],
  },
})
/** Builds an OpenLigaDB response for a match that the away team led at half time. */
export const match = (pointsTeam1: number, pointsTeam2: number, matchIsFinished = true) => ({
  matchIsFinished,
  matchResults: [
    { resultTypeID: 1, pointsTeam1: 0, pointsTeam2: 1 },
    { resultTypeID: 2, pointsTeam1, pointsTeam2 },
  ],
})
/** A constituency’s result, by the ids of parties. */
export const election = (byParty: Record<number, number>) => ({
  value: { candidates: Object.entries(byParty).map(([id, votes]) => ({ party: { id: Number(id) }, votes })) },
})

/** The URL of a GET request, without `https://` → its response. */
export const responses: Readonly<Record<string, unknown>> = {
  ...tickers('ETH', [3000, 2998, 3004, 3001, 3002, 3010]),
  ...tickers('BTC', [90_000, 90_020, 89_990, 90_050, 90_010, 90_100]),
  ...tickers('SOL', [151, 150, 149.5, 150.2, 150.1, 150.4]),
  ...tickers('DOT', [4.01, 4.005, 4.02, 4.012, 4.008, 4.015]),
  ...tickers('USDT', [0.9991, 0.9998, 1, 0.9994, 0.9996, 0.9997]),
  'forex-data-feed.swissquote.com/public-quotes/bboquotes/instrument/EUR/USD': swissquote(1.0851, 1.0853),
  'api.coinbase.com/v2/exchange-rates?currency=EUR': { data: { currency: 'EUR', rates: { GBP: '0.85', USD: '1.0857' } } },
  'api.frankfurter.dev/v1/latest?base=EUR&symbols=USD': ecb({ USD: 1.083 }),
  'api.frankfurter.dev/v1/latest?base=EUR&symbols=GBP,JPY,USD': ecb({ GBP: 0.85, JPY: 170.2, USD: 1.083 }),
  'forex-data-feed.swissquote.com/public-quotes/bboquotes/instrument/XAU/USD': swissquote(3960.1, 3960.8),
  'api.gold-api.com/price/XAU': { price: 3961.5, updatedAt: '2026-11-22T14:31:50Z' },
  'api.coinbase.com/v2/prices/PAXG-USD/spot': { data: { amount: '3975.2', base: 'PAXG', currency: 'USD' } },
  'cdn-api.cboe.com/api/global/delayed_quotes/quotes/_SPX.json': {
    data: { current_price: 6852.3398, prev_day_close: 6800, last_trade_time: '2026-11-20T16:14:59' },
  },
  'www.deribit.com/api/v2/public/get_index_price?index_name=btcdvol_usdc': { jsonrpc: '2.0', result: { index_price: 47.31 } },
  'markets.newyorkfed.org/api/rates/secured/sofr/last/1.json': { refRates: [{ effectiveDate: '2026-11-19', percentRate: 3.91 }] },
  [`mempool.space/${WALLET}`]: wallet(119_000_000_000_000, 94_000_000_000_000),
  [`blockstream.info/${WALLET}`]: wallet(119_000_000_000_000, 94_000_050_000_000),
  'mempool.space/api/v1/fees/recommended': { fastestFee: 9, halfHourFee: 7, hourFee: 4 },
  'api.open-meteo.com/v1/forecast?latitude=-1.29&longitude=36.82&daily=precipitation_sum&past_days=30&forecast_days=0&timezone=UTC': rain(
    12.1,
    0,
    20.2,
    2.7,
  ),
  // The earthquakes are off Honshu, in Chile and on Kyushu.
  'earthquake.usgs.gov/earthquakes/feed/v1.0/summary/4.5_day.geojson': quakes(
    quake(4.8, 142, 38),
    quake(7.1, -71, -33),
    quake(5.6, 131, 32),
  ),
  'api.openligadb.de/getmatchdata/77264': match(2, 1),
  'members-api.parliament.uk/api/Location/Constituency/4000/ElectionResult/Latest': election({ 4: 9000, 15: 18_000, 17: 12_000 }),
  [`aggregator-api.kyberswap.com/ethereum/api/v1/routes?tokenIn=${WETH}&tokenOut=${USDC}&amountIn=${10n ** 18n}`]: {
    code: 0,
    data: { routeSummary: { amountOut: '2999120000' } },
  },
  [`api.paraswap.io/prices?srcToken=${WETH}&srcDecimals=18&destToken=${USDC}&destDecimals=6&amount=${10n ** 18n}&side=SELL&network=1&version=6.2`]:
    { priceRoute: { destAmount: '3000450000' } },
  'wikimedia.org/api/rest_v1/metrics/pageviews/per-article/en.wikipedia/all-access/user/Ethereum/daily/20261114/20261120': {
    items: [1000, 2000, 3000, 400, 500, 600, 700].map((views) => ({ views })),
  },
  'api.llama.fi/tvl/aave': 26_854_107_510.257,
  'api-mainnet.magiceden.dev/v2/collections/mad_lads/stats': { symbol: 'mad_lads', floorPrice: 42_500_000_000, listedCount: 234 },
}

/** The URL of a public RPC node, without `https://` → its response to `eth_gasPrice`. */
export const gasPrices: Readonly<Record<string, unknown>> = {
  'ethereum-rpc.publicnode.com': gas(1_300_000_000),
  'eth.drpc.org': gas(900_000_000),
  'public.1rpc.io/eth': gas(1_100_000_000),
}

/** The URL of a GraphQL API, without `https://` → its response to a query for `profile`. */
export const profiles: Readonly<Record<string, unknown>> = {
  'api.example.com/graphql': { data: { profile: { stats: { posts: 7 } } } },
}
