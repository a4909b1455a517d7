import type { TemplateSummary } from '@/app/_schemas'
import { findBrick, type Graph } from '@/engine/core'
import { catalogue } from '../catalogue'

type Group = NonNullable<TemplateSummary['group']>

/** The shipped templates by job. A card shows the icon and the action, and the search also matches what a template reads. */
const CARDS: Record<Group, Record<string, [icon: string, action: string, reads: string]>> = {
  prices: {
    'eth-usd-demo': ['play', 'Writes a simulated price as it moves', 'Simulated prices, without internet'],
    'eth-usd-feed': ['chart-candlestick', 'Writes the median of six exchanges', 'ETH/USD on six exchanges'],
    'fx-rate': ['euro', 'Writes the median of three sources', 'Swissquote, Coinbase and the ECB'],
    'dex-best-route': ['waypoints', 'Writes the better of two quotes', 'KyberSwap and ParaSwap quotes'],
    'price-feeds-demo': ['table', 'Writes 20 simulated prices', '20 simulated prices, without internet'],
    'btc-usd-feed': ['bitcoin', 'Writes BTC/USD within your bounds', 'BTC/USD on six exchanges'],
    'twap-feed': ['history', 'Writes ETH/USD’s hourly average', 'ETH/USD on six exchanges'],
    'stablecoin-peg': ['scale', 'Writes USDT/USD on a 0.1 % move', 'USDT/USD on four exchanges'],
    'crypto-index': ['layers', 'Writes the value of a fixed basket', 'BTC, ETH and SOL on four exchanges'],
    'cross-rate': ['arrow-left-right', 'Divides SOL/USD by ETH/USD', 'SOL/USD and ETH/USD'],
    'gold-price': ['coins', 'Writes the price of a troy ounce', 'Swissquote, Gold API and PAXG'],
    'stock-index': ['chart-candlestick', 'Writes its level, 15 minutes late', 'Cboe, delayed by 15 minutes'],
    'volatility-index': ['activity', 'Writes Deribit’s 30-day index', 'Deribit’s DVOL index'],
    'interest-rate': ['percent', 'Writes the overnight rate each day', 'The New York Fed’s overnight rate'],
    'gas-price': ['gauge', 'Writes the median of three nodes', 'Three public RPC nodes'],
    'nft-floor': ['image', 'Averages the cheapest listing', 'The cheapest listing on Magic Eden'],
    'uniswap-v3': ['history', 'Writes a pool’s 30-minute average', 'A Uniswap v3 pool on Ethereum'],
    'staking-rate': ['coins', 'Writes wstETH’s rate in dollars', 'Lido’s contract, and ETH/USD'],
    'dot-usd-pool': ['arrow-left-right', 'Checks a pool against exchanges', 'Asset Hub’s DOT/USDC pool'],
  },
  data: {
    'http-json-feed': ['braces', 'Writes a number from any JSON API', 'One number from any JSON API'],
    'protocol-tvl': ['coins', 'Writes the value deposited in Aave', 'Aave’s deposits, from DefiLlama'],
    'subgraph-feed': ['database', 'Writes a number from GraphQL', 'A pool in a GraphQL indexer'],
    'page-views': ['globe', 'Writes a week of Wikipedia views', 'A Wikipedia article’s daily views'],
    'bitcoin-fees': ['bitcoin', 'Writes the fee rate in sat/vB', 'The estimate of mempool.space'],
    'sensor-readings': ['thermometer', 'Writes temperature and humidity', 'A device’s temperature and humidity'],
    'backup-source': ['split', 'Reads a second API if yours fails', 'Your API, or a second one if it fails'],
    'staking-yield': ['percent', 'Writes the yearly yield of staking', 'The last era’s staker rewards'],
    'local-issuance': ['coins', 'Writes a feed without a contract', 'The local Asset Hub’s issuance'],
  },
  outcomes: {
    'weather-insurance': ['cloud-rain', 'Turns rainfall into a payout share', '30 days of rain, from Open-Meteo'],
    'sports-result': ['trophy', 'Writes home win, draw or away win', 'A Bundesliga match, from OpenLigaDB'],
    'random-draw': ['dices', 'Draws a ticket that anyone can verify', 'The drand randomness beacon'],
    'random-draw-demo': ['dices', 'Draws a ticket without internet', 'A simulated beacon, without internet'],
    'election-result': ['vote', 'Writes the party that won a UK seat', 'A UK constituency’s latest election'],
    'earthquake-insurance': ['activity', 'Writes the day’s highest magnitude', 'A day’s earthquakes around Japan'],
    'referendum-result': ['vote', 'Calls your contract with each result', 'Polkadot’s decided referenda'],
    'conditional-write': ['thermometer', 'Calls your contract above 26 degrees', 'A simulated temperature'],
    'pay-list': ['send', 'Sends tokens from your Safe', 'A list of payments from your API'],
    'pay-operators': ['coins', 'Pays a fixed fee from your Safe', 'Nothing: it runs once a month'],
    harvest: ['clock', 'Calls harvest() once a day', 'Nothing: it runs once a day'],
  },
  records: {
    'proof-of-reserve': ['bitcoin', 'Writes a bitcoin wallet’s balance', 'A bitcoin wallet, on two explorers'],
    'ipfs-attestation': ['shield-check', 'Writes reserves divided by liabilities', 'An auditor’s report, by its content id'],
    'fund-nav': ['calculator', 'Writes the net asset value each day', 'An administrator’s statement'],
    'treasury-balance': ['landmark', 'Copies a balance to another chain', 'An account’s balance on one chain'],
    'stored-report': ['upload', 'Stores the ECB’s daily rates', 'The ECB’s daily rates'],
    'ipfs-report': ['upload', 'Stores a weather report each hour', 'A simulated weather report'],
    'arweave-record': ['database', 'Stores an interest rate each day', 'The New York Fed’s overnight rate'],
  },
  alerts: {
    'liquidation-alert': ['gauge', 'Alerts you when an Aave loan is at risk', 'A loan’s health factor on Aave'],
    'peg-lost': ['scale', 'Alerts you when USDC is below 0.99', 'Chainlink’s USDC/USD feed'],
    'large-transfer': ['bell', 'Alerts you at a million USDC', 'USDC transfers on Ethereum'],
    'polkadot-treasury': ['landmark', 'Alerts you to each payment', 'The treasury’s payments'],
    'large-dot-transfer': ['bell', 'Alerts you at 100,000 DOT', 'Asset Hub transfers, not XCM'],
    'governance-vote': ['vote', 'Alerts you at a million UNI', 'Votes in Uniswap’s governance'],
  },
  chainlink: {
    upkeep: ['repeat', 'Calls performUpkeep when it is due', 'Your checkUpkeep, every 30 seconds'],
    'functions-request': ['code', 'Answers Functions with a price', 'The symbol in a Functions request'],
    'any-api-request': ['plug', 'Answers Any API with a price', 'The symbol in an Any API request'],
    'vrf-request': ['dices', 'Answers with verifiable randomness', 'A VRF v2.5 request, and drand'],
    'cre-report': ['signature', 'Calls onReport every five minutes', 'A simulated ETH/USD price'],
    'phala-consumer': ['plug', 'Answers its queue from your API', 'The queue of a PhatRollupAnchor'],
  },
}

const shippedCards = new Map(
  (Object.keys(CARDS) as Group[]).flatMap((group) =>
    Object.entries(CARDS[group]).map(([slug, [icon, action, reads]]) => [slug, { group, icon, action, reads }]),
  ),
)

/** Returns what a template’s card says. A template that a user added has no group, and names its bricks that read and that act. */
export function templateCard(slug: string, { nodes }: Graph): Pick<TemplateSummary, 'group' | 'icon' | 'reads' | 'action'> {
  const shipped = shippedCards.get(slug)
  if (shipped) return shipped
  const used = nodes.flatMap(({ brick, version, disabled }) => (disabled ? [] : (findBrick(catalogue, brick, version) ?? [])))
  const titlesOf = (bricks: typeof used) => [...new Set(bricks.map(({ title }) => title))].join(', ')
  const writers = used.filter(({ kind }) => kind === 'settle' || kind === 'effect')
  return {
    icon: writers[0]?.icon ?? 'blocks',
    reads: titlesOf(used.filter(({ kind, trigger }) => kind === 'observe' || trigger?.delivery || trigger?.watch)),
    action: titlesOf(writers),
  }
}
