/** A template’s entry in the gallery. */
interface TemplateListing {
  slug: string
  topics: string[]
  /** Search terms in addition to its name, summary and tags. */
  keywords: string
}

const FOR_CONTRACTS = 'Chainlink consumers'
const ALERT_WORDS = 'notification alarm warning monitor watch discord telegram slack email webhook'

/** Search terms for what a brick does. Every template that uses the brick is found by them. */
const brickKeywords: Readonly<Record<string, string>> = {
  'max-age': 'stale staleness fresh freshness outdated timestamp',
  bound: 'range sanity limit min max',
  deviation: 'heartbeat threshold',
  cron: 'schedule interval periodic',
  'feed-write': 'decimals latestrounddata',
  'contract-write': 'transaction calldata function',
  'evm-read': 'eth_call rpc view balanceof erc20 decimals',
  'chain-threshold': 'eth_call rpc view poll decimals',
  'chain-event': 'eth_getlogs log decimals',
  'storage-read': 'file csv',
}

/** The gallery’s order: a varied selection first, then topic by topic, and last those that need setup. Each group keeps this order. */
export const templateListings: readonly TemplateListing[] = [
  { slug: 'eth-usd-demo', topics: ['Crypto prices'], keywords: 'ether ethereum oracle start example' },
  { slug: 'eth-usd-feed', topics: ['Crypto prices'], keywords: 'ether ethereum oracle chainlink aggregator token coin' },
  { slug: 'http-json-feed', topics: ['Your own data'], keywords: 'rest url custom endpoint http csv xml text spreadsheet' },
  { slug: 'weather-insurance', topics: ['Weather and insurance'], keywords: 'parametric rainfall precipitation crop farm payout' },
  { slug: 'proof-of-reserve', topics: ['Reserves'], keywords: 'por btc collateral custody backing solvency' },
  { slug: 'fx-rate', topics: ['Finance'], keywords: 'forex foreign currency currencies fiat euro dollar ecb gbp jpy price' },
  { slug: 'sports-result', topics: ['Results'], keywords: 'soccer score game betting prediction market winner' },
  { slug: 'dex-best-route', topics: ['DeFi'], keywords: 'swap routing router aggregator uniswap 1inch quote arbitrage' },
  {
    slug: 'price-feeds-demo',
    topics: ['Crypto prices', 'DeFi'],
    keywords: 'many multiple several pairs table list batch group lending market',
  },
  { slug: 'btc-usd-feed', topics: ['Crypto prices'], keywords: 'circuit breaker limit token coin' },
  { slug: 'twap-feed', topics: ['Crypto prices'], keywords: 'twap moving smoothed ether manipulation' },
  { slug: 'stablecoin-peg', topics: ['Crypto prices', 'DeFi'], keywords: 'stable coin depeg tether usdc dai' },
  { slug: 'crypto-index', topics: ['Crypto prices'], keywords: 'portfolio etf bitcoin ether solana' },
  { slug: 'cross-rate', topics: ['Crypto prices'], keywords: 'solana ether ratio convert' },
  { slug: 'gold-price', topics: ['Finance'], keywords: 'commodities xau silver xag precious metal rwa' },
  { slug: 'stock-index', topics: ['Finance'], keywords: 'spx sp500 stock market equity equities indices vix volatility price' },
  { slug: 'volatility-index', topics: ['Finance'], keywords: 'implied index btc derivative' },
  { slug: 'interest-rate', topics: ['Finance'], keywords: 'benchmark yield lending libor macro rwa' },
  { slug: 'gas-price', topics: ['DeFi'], keywords: 'gwei transaction fee tracker' },
  { slug: 'nft-floor', topics: ['DeFi'], keywords: 'collection solana marketplace twap' },
  { slug: 'protocol-tvl', topics: ['DeFi', 'Analytics'], keywords: 'tvl protocol liquidity' },
  { slug: 'subgraph-feed', topics: ['DeFi', 'Your own data'], keywords: 'graph uniswap tvl dex' },
  { slug: 'page-views', topics: ['Analytics'], keywords: 'decentralized traffic visitor statistics metrics kpi' },
  { slug: 'bitcoin-fees', topics: ['Analytics'], keywords: 'btc transaction sats' },
  { slug: 'random-draw', topics: ['Randomness'], keywords: 'lottery giveaway winner dice number rng' },
  { slug: 'random-draw-demo', topics: ['Randomness'], keywords: 'example' },
  { slug: 'election-result', topics: ['Results'], keywords: 'vote voting politics prediction market winner' },
  { slug: 'earthquake-insurance', topics: ['Weather and insurance'], keywords: 'parametric catastrophe disaster usgs quake' },
  { slug: 'ipfs-attestation', topics: ['Reserves'], keywords: 'proof por attestation cid hash collateral ratio' },
  { slug: 'fund-nav', topics: ['Reserves', 'Finance'], keywords: 'nav rwa tokenised tokenized s3' },
  { slug: 'treasury-balance', topics: ['Reserves'], keywords: 'wallet dao cross bridge mirror' },
  { slug: 'sensor-readings', topics: ['Your own data'], keywords: 'iot depin cold station' },
  { slug: 'backup-source', topics: ['Your own data'], keywords: 'failover redundancy rest json' },
  { slug: 'upkeep', topics: [FOR_CONTRACTS], keywords: 'perform checkdata performdata gelato bot migrate' },
  { slug: 'functions-request', topics: [FOR_CONTRACTS], keywords: 'functionsclient fulfillrequest router callback javascript migrate' },
  { slug: 'any-api-request', topics: [FOR_CONTRACTS], keywords: 'anyapi chainlinkclient direct directrequest job callback migrate' },
  { slug: 'vrf-request', topics: [FOR_CONTRACTS, 'Randomness'], keywords: 'randomness number rng fulfillrandomwords coordinator migrate' },
  { slug: 'cre-report', topics: [FOR_CONTRACTS], keywords: 'keystone runtime environment ireceiver forwarder metadata migrate' },
  { slug: 'uniswap-v3', topics: ['DeFi', 'Crypto prices'], keywords: 'dex amm pool observe tick average ether' },
  {
    slug: 'staking-rate',
    topics: ['DeFi', 'Crypto prices'],
    keywords: 'lido steth lst liquid vault erc4626 4626 share exchange capo ether',
  },
  { slug: 'dot-usd-pool', topics: ['Polkadot', 'Crypto prices'], keywords: 'substrate dex swap liquidity usdc' },
  { slug: 'staking-yield', topics: ['Polkadot'], keywords: 'substrate dot apr apy reward validator nominator kusama' },
  { slug: 'local-issuance', topics: ['Polkadot'], keywords: 'substrate parachain inflation' },
  { slug: 'referendum-result', topics: ['Polkadot', 'Results'], keywords: 'substrate opengov referenda proposal vote dao' },
  { slug: 'liquidation-alert', topics: ['Alerts', 'DeFi'], keywords: `lending borrow collateral position ${ALERT_WORDS}` },
  { slug: 'peg-lost', topics: ['Alerts', 'DeFi'], keywords: `stablecoin stable coin depeg ${ALERT_WORDS}` },
  { slug: 'large-transfer', topics: ['Alerts'], keywords: `whale erc20 token wallet ${ALERT_WORDS}` },
  { slug: 'polkadot-treasury', topics: ['Polkadot', 'Alerts'], keywords: `substrate opengov payout ${ALERT_WORDS}` },
  { slug: 'large-dot-transfer', topics: ['Polkadot', 'Alerts'], keywords: `substrate whale wallet ${ALERT_WORDS}` },
  { slug: 'governance-vote', topics: ['Alerts'], keywords: `dao proposal voting ${ALERT_WORDS}` },
  { slug: 'conditional-write', topics: ['Weather and insurance'], keywords: 'heatwave parametric' },
  { slug: 'pay-list', topics: ['Your own data'], keywords: 'payouts payroll airdrop rewards invoices batch gnosis multisig' },
  { slug: 'pay-operators', topics: ['Your own data'], keywords: 'node fee salary rent monthly recurring payroll reward gnosis multisig' },
  { slug: 'phala-consumer', topics: ['Your own data'], keywords: 'phatrollupanchor offchain rollup attestor queue lens lensapi migrate' },
  { slug: 'harvest', topics: ['DeFi'], keywords: 'vault compound yield strategy delivered failed' },
  { slug: 'stored-report', topics: ['Your own data'], keywords: 'archive upload document notarise notarize timestamp' },
  { slug: 'ipfs-report', topics: ['Your own data'], keywords: 'kubo pinata filebase filecoin pin upload decentralized decentralised' },
  { slug: 'arweave-record', topics: ['Your own data'], keywords: 'turbo ardrive permaweb archive upload decentralized decentralised' },
]

/** The search terms of a template that uses these bricks. */
export function templateKeywords(slug: string, brickIds: readonly string[]): string[] {
  const lists = [templateListings.find((entry) => entry.slug === slug)?.keywords, ...brickIds.map((id) => brickKeywords[id])]
  return [...new Set(lists.flatMap((words) => words?.split(' ') ?? []))]
}

const positions = new Map(templateListings.map(({ slug }, at) => [slug, at]))
const positionOf = (slug: string) => positions.get(slug) ?? templateListings.length

/** Sorts templates in the gallery’s order. Those that an admin added follow by name. */
export const compareTemplates = (a: { slug: string; name: string }, b: { slug: string; name: string }): number =>
  positionOf(a.slug) - positionOf(b.slug) || a.name.localeCompare(b.name, 'en')
