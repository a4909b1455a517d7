import { beforeAll, expect, test } from 'vitest'
import { formatTemplateCost } from '@/app/_editor/template-form/template-cost'
import { brickTitles } from '@/app/_features/workflows/brick-titles'
import { filterTemplates } from '@/app/_features/workflows/filter-templates'
import { hasBrickIcon } from '@/app/_graph/marks/brick-icon'
import type { TemplateSummary } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { templateListings } from '@/engine/server'
import { ask, useTestDatabase } from '../test-api'

const { listTemplates: GET } = handlers

let templates: TemplateSummary[]
beforeAll(async () => {
  const { drop } = await useTestDatabase()
  templates = (await ask<{ templates: TemplateSummary[] }>(GET)).body.templates
  return drop
})

test('every template has its place, a cost unless it writes to a Substrate chain, and the list carries no graph', () => {
  expect(templates.map(({ slug }) => slug)).toEqual(templateListings.map(({ slug }) => slug))
  expect(templates.filter(({ cost }) => !cost).map(({ slug }) => slug)).toEqual(['local-issuance'])
  expect(templates.filter((template) => 'graph' in template)).toEqual([])
})

test('every template has a job, an icon and a short card, and the demo leads the first group', () => {
  expect(templates[0]).toMatchObject({ slug: 'eth-usd-demo', group: 'prices' })
  expect(new Set(templates.map(({ group }) => group)).size).toBe(6)
  for (const { slug, group, icon, reads, action } of templates) {
    expect(hasBrickIcon(icon), slug).toBe(true)
    expect(group, slug).toBeDefined()
    for (const words of [reads, action]) expect(words, slug).toMatch(/^.{10,40}$/)
  }
})

test('few need anything, and their form says what', () => {
  expect(templates.filter(({ needs, parameters }) => needs.length > 0 && parameters.length === 0).map(({ slug }) => slug)).toEqual([])
  const assetHub = 'an RPC node for Polkadot Asset Hub'
  const alert = ['an RPC node for Ethereum', 'a message destination']
  expect(Object.fromEntries(templates.flatMap(({ slug, needs }) => (needs.length > 0 ? [[slug, needs]] : [])))).toEqual({
    'uniswap-v3': ['an RPC node for Ethereum'],
    'staking-rate': ['an RPC node for Ethereum'],
    'dot-usd-pool': [assetHub],
    'staking-yield': [assetHub],
    'local-issuance': ['the local Asset Hub started'],
    'polkadot-treasury': [assetHub, 'a message destination'],
    'referendum-result': [assetHub, 'your contract'],
    'large-dot-transfer': [assetHub, 'a message destination'],
    'liquidation-alert': ['an RPC node for Ethereum', 'an address to watch', 'a message destination'],
    'peg-lost': alert,
    'large-transfer': alert,
    'governance-vote': alert,
    'conditional-write': ['your contract'],
    'pay-list': ['a message destination', 'a Safe'],
    'pay-operators': ['a message destination', 'a Safe'],
    'phala-consumer': ['a GraphQL API', 'your contract'],
    harvest: ['a message destination', 'your contract'],
    'stored-report': ['a bucket', '2 secrets', 'your contract'],
    'ipfs-report': ['an IPFS node', 'your contract'],
    'arweave-record': ['a wallet key', 'your contract'],
  })
  const uploading = filterTemplates(templates, { words: 'upload' }, brickTitles).map(({ slug, data }) => `${slug} ${data}`)
  expect(uploading).toEqual(['stored-report internet', 'ipfs-report demo', 'arweave-record internet'])
  const ready = templates.filter(({ needs }) => needs.length === 0)
  expect(ready.length).toBeGreaterThanOrEqual(24)
  expect(filterTemplates(ready, { words: 'offline' }, brickTitles)).toHaveLength(15)
})

// A write takes 84,050 gas and a day’s committee 126,750; a million gas are 3 cents.
test.each([
  ['interest-rate', '$0.18 a month'], // 30 × 210,800
  ['dex-best-route', '$2.92 a month'], // 30 × (24 × 130,010 + 126,750), with two feeds in a group
  ['sports-result', 'up to $1.92 a month'], // 24 writes a day
  ['eth-usd-feed', '$1.96–$109 a month'], // every 59 minutes, and every minute
  ['http-json-feed', '$0.25 for 100 runs'],
  ['peg-lost', 'none'],
])('%s costs %s', (slug, words) => {
  const cost = templates.find((template) => template.slug === slug)?.cost
  expect(cost && formatTemplateCost(cost)).toBe(words)
})

test.each(
  Object.entries({
    forex: 'fx-rate',
    FX: 'fx-rate',
    commodities: 'gold-price',
    'S&P 500': 'stock-index',
    volatility: 'volatility-index',
    'proof of reserves': 'proof-of-reserve',
    'weather insurance': 'weather-insurance',
    'sports results': 'sports-result',
    elections: 'election-result',
    'liquidation alert': 'liquidation-alert',
    'DEX route by best price': 'dex-best-route',
    'decentralized analytics': 'page-views',
    'gas price oracle': 'gas-price',
    'stable-coin peg': 'stablecoin-peg',
    'NFT floor': 'nft-floor',
    TWAP: 'twap-feed',
    'uniswap twap': 'uniswap-v3',
    'bitcoin price': 'btc-usd-feed',
    keeper: 'upkeep',
    upkeep: 'upkeep',
    'chainlink automation': 'upkeep',
    'chainlink functions': 'functions-request',
    'any api': 'any-api-request',
    VRF: 'vrf-request',
    lottery: 'random-draw',
    phala: 'phala-consumer',
    'pay operators': 'pay-operators',
    CRE: 'cre-report',
    onReport: 'cre-report',
    csv: 'http-json-feed',
    stale: 'http-json-feed',
    'eth_call balance': 'treasury-balance',
    'token decimals': 'eth-usd-feed',
    'staking APY': 'staking-yield',
    wstETH: 'staking-rate',
    'vault rate': 'staking-rate',
    'OpenGov referendum': 'referendum-result',
    S3: 'stored-report',
    IPFS: 'ipfs-attestation',
    'IPFS CID': 'ipfs-report',
    arweave: 'arweave-record',
    'whale alert telegram': 'large-transfer',
  }),
)('“%s” finds %s first', (words, slug) => {
  expect(filterTemplates(templates, { words }, brickTitles)[0]?.slug).toBe(slug)
})
