import type { TemplateSummary } from '@/app/_schemas'
import { findBrick, type Graph } from '@/engine/core'
import { catalogue } from '../catalogue'

type Group = NonNullable<TemplateSummary['group']>

/** The shipped templates by job. Each has what it reads and what then happens, in a few words for its card. */
const CARDS: Record<Group, Record<string, [reads: string, action: string]>> = {
  prices: {
    'eth-usd-demo': ['Simulated prices, without internet', 'Updates a feed when the price moves'],
    'eth-usd-feed': ['ETH/USD on six exchanges', 'Updates a feed on a 0.5 % move'],
    'fx-rate': ['Swissquote, Coinbase and the ECB', 'Writes the median rate to a feed'],
    'dex-best-route': ['KyberSwap and ParaSwap quotes', 'Writes the better price and its route'],
    'price-feeds-demo': ['20 simulated prices, without internet', 'Updates each feed when its price moves'],
    'btc-usd-feed': ['BTC/USD on six exchanges', 'Writes it only within your bounds'],
    'twap-feed': ['ETH/USD on six exchanges', 'Writes the last hour’s average'],
    'stablecoin-peg': ['USDT/USD on three exchanges', 'Updates a feed on a 0.1 % move'],
    'crypto-index': ['BTC, ETH and SOL on three exchanges', 'Writes the value of a fixed basket'],
    'cross-rate': ['SOL/USD and ETH/USD', 'Writes their ratio to a feed'],
    'gold-price': ['Swissquote, Gold API and PAXG', 'Writes the median price of an ounce'],
    'stock-index': ['Cboe, delayed by 15 minutes', 'Updates a feed on a 0.25 % move'],
    'volatility-index': ['Deribit’s DVOL index', 'Writes the expected 30-day volatility'],
    'interest-rate': ['The New York Fed’s overnight rate', 'Writes it to a feed each day'],
    'gas-price': ['Three public RPC nodes', 'Updates a feed on a 20 % move'],
    'nft-floor': ['The cheapest listing on Magic Eden', 'Writes its six-hour average'],
    'uniswap-v3': ['A Uniswap v3 pool on Ethereum', 'Writes its 30-minute average price'],
    'dot-usd-pool': ['Asset Hub’s DOT/USDC pool', 'Writes the price if exchanges confirm it'],
  },
  data: {
    'http-json-feed': ['One number from any JSON API', 'Writes the agreed value to a feed'],
    'protocol-tvl': ['Aave’s deposits, from DefiLlama', 'Updates a feed on a 1 % move'],
    'subgraph-feed': ['A pool in a GraphQL indexer', 'Writes its liquidity in USD'],
    'page-views': ['A Wikipedia article’s daily views', 'Writes the week’s total'],
    'bitcoin-fees': ['The estimate of mempool.space', 'Writes the fee rate in sat/vB'],
    'sensor-readings': ['A device’s temperature and humidity', 'Writes two feeds each hour'],
    'backup-source': ['Your API, or a second one if it fails', 'Writes the number to a feed'],
    'staking-yield': ['The last era’s staker rewards', 'Writes the yearly yield'],
    'local-issuance': ['The local Asset Hub’s issuance', 'Writes a feed there, without a contract'],
  },
  outcomes: {
    'weather-insurance': ['30 days of rain, from Open-Meteo', 'Writes a payout share from their sum'],
    'sports-result': ['A Bundesliga match, from OpenLigaDB', 'Writes home win, draw or away win'],
    'random-draw': ['The drand randomness beacon', 'Writes one of 1,000 tickets each minute'],
    'random-draw-demo': ['A simulated beacon, without internet', 'Writes one of 1,000 tickets each minute'],
    'election-result': ['A UK constituency’s latest election', 'Writes the winning party'],
    'earthquake-insurance': ['A day’s earthquakes around Japan', 'Writes the strongest magnitude'],
    'referendum-result': ['Polkadot’s decided referenda', 'Calls your contract with each result'],
    'conditional-write': ['A simulated temperature', 'Calls your contract above 26 degrees'],
    'pay-list': ['A list of payments from your API', 'Pays each once from a Safe, tells you'],
    harvest: ['Nothing: it runs once a day', 'Calls harvest(), tells you the result'],
  },
  records: {
    'proof-of-reserve': ['A bitcoin wallet, on two explorers', 'Writes the lower balance'],
    'ipfs-attestation': ['An auditor’s report, by its content id', 'Writes reserves divided by liabilities'],
    'fund-nav': ['An administrator’s statement', 'Writes the value of a share each day'],
    'treasury-balance': ['An account’s balance on one chain', 'Writes it for contracts on another'],
    'stored-report': ['The ECB’s daily rates', 'Stores them on S3, and sends the hash'],
    'ipfs-report': ['A simulated weather report', 'Stores it on IPFS, and sends the CID'],
    'arweave-record': ['The New York Fed’s overnight rate', 'Stores it on Arweave, and sends the hash'],
  },
  alerts: {
    'liquidation-alert': ['A loan’s health factor on Aave', 'Alerts you below 1.05'],
    'peg-lost': ['Chainlink’s USDC/USD feed', 'Alerts you below 0.99'],
    'large-transfer': ['USDC transfers on Ethereum', 'Alerts you at a million or more'],
    'polkadot-treasury': ['The treasury’s payments', 'Alerts you, with its remaining balance'],
    'large-dot-transfer': ['Asset Hub transfers, not XCM', 'Alerts you at 100,000 or more'],
    'governance-vote': ['Votes in Uniswap’s governance', 'Alerts you at a million UNI or more'],
  },
  chainlink: {
    upkeep: ['Your checkUpkeep, every 30 seconds', 'Calls performUpkeep when it is due'],
    'functions-request': ['The symbol in a Functions request', 'Answers with its price, or an error'],
    'any-api-request': ['The symbol in an Any API request', 'Answers with its price'],
    'vrf-request': ['A VRF v2.5 request, and drand', 'Answers with verifiable random words'],
    'cre-report': ['A simulated ETH/USD price', 'Calls onReport every five minutes'],
  },
}

const shippedCards = new Map(
  (Object.keys(CARDS) as Group[]).flatMap((group) =>
    Object.entries(CARDS[group]).map(([slug, [reads, action]]) => [slug, { group, reads, action }]),
  ),
)

/** Returns what a template’s card says. A template that a user added has no group, and names its bricks that read and that act. */
export function templateCard(slug: string, { nodes }: Graph): Pick<TemplateSummary, 'group' | 'reads' | 'action'> {
  const shipped = shippedCards.get(slug)
  if (shipped) return shipped
  const used = nodes.flatMap(({ brick, version, disabled }) => (disabled ? [] : (findBrick(catalogue, brick, version) ?? [])))
  const titlesOf = (bricks: typeof used) => [...new Set(bricks.map(({ title }) => title))].join(', ')
  return {
    reads: titlesOf(used.filter(({ kind, trigger }) => kind === 'observe' || trigger?.delivery || trigger?.watch)),
    action: titlesOf(used.filter(({ kind }) => kind === 'settle' || kind === 'effect')),
  }
}
