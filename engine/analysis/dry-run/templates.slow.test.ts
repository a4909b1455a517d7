import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import {
  concatHex,
  decodeAbiParameters,
  decodeFunctionData,
  formatUnits,
  type Hex,
  hexToBigInt,
  maxUint256,
  parseAbi,
  parseAbiParameters,
  size,
  toHex,
} from 'viem'
import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { HttpRequest } from '../../../bricks/kit'
import { coordinatorAbi, operatorAbi, routerAbi } from '../../../bricks/kit/requests/abi'
import { rawCidOf } from '../../../bricks/kit/storage/cid'
import { phatReceiverAbi } from '../../contracts/abi.gen'
import { DEMO_HOST, demoReply } from '../../simulator/market'
import { catalogueOf } from '../../workflow/compile/resolve'
import { expandGraph } from '../../workflow/graph/custom/expand'
import { graphSchema } from '../../workflow/graph/graph'
import { stressTest } from '../stress/stress-test'
import { dryCommittee } from './dry-committee'
import { dryRun } from './dry-run'
import { election, match, SAMPLE_NOW_MS as NOW_MS, quake, quakes, rain } from './sample/responses'
import { sampleData } from './sample/sample-data'
import { SAMPLE_DRAW_MS } from './sample/sample-draw'

const catalogue = catalogueOf(bricks)
/** Part of an address → what is answered there instead; null for 404. */
type Instead = Record<string, unknown>

const graphOf = (slug: string) => graphSchema.parse(JSON.parse(readFileSync(`public/templates/${slug}.json`, 'utf8')))

/** Responds with sample data, except where `instead` says otherwise. */
const sourcesFor = (instead: Instead = {}) => ({
  async request(request: HttpRequest) {
    const other = Object.entries(instead).find(([part]) => request.url.includes(part))
    if (!other) return sampleData.httpOf('').request(request)
    return { status: other[1] ? 200 : 404, headers: {}, body: JSON.stringify(other[1] ?? {}), receivedAtMs: NOW_MS }
  },
})

/** The number that an Answer brick sends, or the size of the beacon’s signature for a VRF request. */
function answerIn(data: Hex, decimals: number): number | string {
  const { functionName, args } = decodeFunctionData({ abi: [...routerAbi, ...operatorAbi, ...coordinatorAbi], data })
  if (args.length === 2) return `${size(args[1])} bytes`
  const response = functionName === 'answer' ? args[1] : args[5]
  return Number(formatUnits(hexToBigInt(`0x${response.slice(-64)}`), decimals))
}

/** The first value of the report in a call of `onReport`. */
function reportIn(data: Hex, types: string): unknown {
  const { args } = decodeFunctionData({ abi: phatReceiverAbi, data })
  return decodeAbiParameters(parseAbiParameters(types), args[1])[0]
}

async function run(slug: string, instead: Instead = {}, graph = graphOf(slug)) {
  const committee = { members: dryCommittee('templates', 4), rosterSize: 1000, seed: 'templates' }
  const result = await dryRun({ graph, catalogue, ...committee, ...sampleData, httpOf: () => sourcesFor(instead), tick: () => 0 })
  expect(result.sample).toBe(true)
  // A source that always fails would make the template’s deployment Degraded.
  const notes = Object.values(result.steps).flatMap(({ notes = {} }) => Object.entries(notes))
  if (Object.keys(instead).length === 0) expect(notes.filter(([, note]) => Number.isNaN(Number(note)))).toEqual([])
  expect(result.sourceErrors?.causes.filter(({ cause }) => cause !== 'HTTP 404') ?? []).toEqual([])
  // The first argument of each call, as a contract reads it.
  const written = (result.report?.slots ?? []).map(({ node, payload }) => {
    const { decimals = 0, signature, mode, protocol, report } = expandGraph(graph).graph.nodes.find(({ id }) => id === node)?.config ?? {}
    if (protocol) return answerIn(payload, Number(decimals))
    if (mode === 'onReport') return reportIn(payload, String(report))
    // A `bytes` argument’s content is at the end of the call.
    const isInBytes = mode === 'cre' || String(signature).includes('(bytes ')
    const word = `0x${isInBytes ? payload.slice(-64) : payload.slice(10, 74)}` as const
    return String(signature).includes('bytes32') ? word : Number(formatUnits(hexToBigInt(word, { signed: true }), Number(decimals)))
  })
  return { result, written }
}

const demo = (path: string, sent?: string) => JSON.parse(demoReply('phat', NOW_MS, `https://${DEMO_HOST}/${path}`, sent).body)
const demoEther = Number(demo('coinbase/products/ETH-USD/ticker').price)
const zurich = demo('weather/zurich').current
const REPORT = '{"amount":1,"base":"EUR","date":"2026-11-20","rates":{"GBP":0.85,"JPY":170.2,"USD":1.083}}'
const RECORD = '{"date":"2026-11-19","percent":3.91,"rate":"SOFR"}'
const { observedAt, current: singapore } = demo('weather/singapore')
const WEATHER = JSON.stringify({
  city: 'Singapore',
  hour: `${observedAt.slice(0, 13)}:00Z`,
  humidity: String(singapore.humidity),
  temperature: String(singapore.temperature),
})

const ticket = expect.toSatisfy((drawn) => Number.isInteger(drawn) && drawn >= 1 && drawn <= 1000)

const writes: Record<string, unknown[]> = {
  'eth-usd-feed': [(3001 + 3002) / 2],
  'twap-feed': [(3001 + 3002) / 2],
  'btc-usd-feed': [(90_010 + 90_020) / 2],
  'cross-rate': [expect.closeTo(150.2 / 3002, 8)],
  'crypto-index': [expect.closeTo(450.05 + 300.2 + 150.2, 8)],
  'stablecoin-peg': [0.9996],
  'fx-rate': [1.0851],
  'gold-price': [3961.5],
  'stock-index': [6852.34],
  'volatility-index': [47.31],
  'interest-rate': [3.91],
  'proof-of-reserve': [1_190_000 - 940_000.5],
  // 35 mm fell: 25 of the 40 between both limits are missing.
  'weather-insurance': [62.5],
  'earthquake-insurance': [5.6],
  'sports-result': [1],
  'election-result': [15],
  'dex-best-route': [3000.45, 2],
  'page-views': [8200],
  'protocol-tvl': [26_854_107_510.26],
  'gas-price': [1_100_000_000],
  'bitcoin-fees': [7],
  'nft-floor': [42.5],
  'stored-report': [`0x${createHash('sha256').update(REPORT).digest('hex')}`],
  'ipfs-report': [rawCidOf(Buffer.from(WEATHER)).toString()],
  'arweave-record': [`0x${createHash('sha256').update(RECORD).digest('hex')}`],
  'treasury-balance': [10_000],
  'ipfs-attestation': [Number((1_250_000_000 / 1_243_518_204.37).toFixed(8))],
  // 6,481,795.63 among 50,000 shares.
  'fund-nav': [129.635913],
  // The sample pool’s mean tick is 196,256.
  'uniswap-v3': [expect.closeTo(1e12 / 1.0001 ** 196_256, 6)],
  'staking-rate': [(1.25 * (3001 + 3002)) / 2],
  'dot-usd-pool': [4.0125],
  // 160,000 DOT a day on a stake of 800 million.
  'staking-yield': [7.3],
  'local-issuance': [1e12],
  'referendum-result': [1],
  'eth-usd-demo': [expect.closeTo(demoMedian(), 6)],
  'price-feeds-demo': 'AAVE ADA APT ARB AVAX BTC DOGE DOT ETH LINK LTC NEAR OP POL SOL SUI UNI USDC XLM XRP'.split(' ').map((base) => {
    const price = Number(demo(`coinbase/products/${base}-USD/ticker`).price)
    return expect.toSatisfy((written) => Math.abs(written / price - 1) < 0.002)
  }),
  'http-json-feed': [demoEther],
  'backup-source': [demoEther],
  'subgraph-feed': [Number(demo('graphql', '{"query":"pool"}').data.pool.totalValueLockedUSD)],
  'sensor-readings': [zurich.humidity, zurich.temperature],
  'conditional-write': [Math.round(demo('weather/singapore').current.temperature * 100)],
  upkeep: [1],
  'functions-request': [demoEther],
  'any-api-request': [demoEther],
  'vrf-request': ['128 bytes'],
  'random-draw': [ticket],
  'random-draw-demo': [ticket],
  'cre-report': [expect.closeTo(demoMedian() * 1e8, -1)],
}

function demoMedian(): number {
  const [, , third = 0, fourth = 0] = [
    demoEther,
    demo('kraken/0/public/Ticker?pair=ETHUSD').result.XETHZUSD.c[0],
    demo('bitstamp/api/v2/ticker/ethusd/').last,
    demo('gemini/v1/pubticker/ethusd').last,
    demo('bitfinex/v2/ticker/tETHUSD')[6],
    demo('cryptocom/exchange/v1/public/get-tickers?instrument_name=ETH_USD').result.data[0].a,
  ]
    .map(Number)
    .sort((a, b) => a - b)
  return (third + fourth) / 2
}

const tells = {
  'liquidation-alert': 'health factor is down to 1.0395',
  'large-transfer': 'went 1000000 USDC',
  'large-dot-transfer': 'sent 100000 DOT to 1',
  'polkadot-treasury': 'free balance is 24000000 DOT',
  'peg-lost': 'USDC is at 0.9801 USD',
  'governance-vote': 'with 1000000 UNI',
}

/** What each message after a write says in a dry run, which assumes delivery. */
const tellsAfter = {
  'pay-list': '1234 for 3 items: inv-1041, inv-1042, inv-1043.',
  'pay-operators': 'Paid 1000 of the token',
  harvest: 'Harvested in transaction 0x',
}

it.each(Object.entries(tellsAfter))('%s makes one call, and then says so', async (slug, text) => {
  const committee = { members: dryCommittee('templates', 4), rosterSize: 1000, seed: 'templates' }
  const result = await dryRun({ graph: graphOf(slug), catalogue, ...committee, ...sampleData, tick: () => 0 })
  expect(result.report?.slots).toHaveLength(1)
  expect(result.steps.tell?.reason).toContain(text)
  expect(result.steps['tell-failed']?.state).not.toBe('ok')
})

const withPosts = (posts: unknown) => ({ data: { profile: { stats: { posts } } } })

// A reply is a type, a request id and a value. Without one, the request stays in the queue.
it.each<[string, unknown, bigint[] | undefined]>([
  ['a number', withPosts(7), [0n, 1n, 7n]],
  ['0', withPosts(0), [0n, 1n, 0n]],
  ['the highest plausible value, as text', withPosts('1000000000'), [0n, 1n, 1_000_000_000n]],
  ['a higher value', withPosts(1_000_000_001), undefined],
  ['an unknown profile', { data: { profile: null } }, [2n, 1n, 1n]],
  ['null', withPosts(null), [2n, 1n, 1n]],
  ['a missing field', withPosts(undefined), undefined],
  ['empty text', withPosts(''), undefined],
  ['a negative number', withPosts(-1), undefined],
  ['a fraction', withPosts(1.5), undefined],
  ['a boolean', withPosts(true), undefined],
  ['a list', withPosts([7]), undefined],
  ['more than a uint256', withPosts(String(maxUint256 + 1n)), undefined],
  ['an error', { data: { profile: null }, errors: [{ message: 'Try again.' }] }, undefined],
])('phala-consumer replies only with what its API has said: %s', async (_, response, reply) => {
  const committee = { members: dryCommittee('templates', 4), rosterSize: 1000, seed: 'templates' }
  const httpOf = () => sourcesFor({ 'api.example.com': response })
  const { report } = await dryRun({ graph: graphOf('phala-consumer'), catalogue, ...committee, ...sampleData, httpOf, tick: () => 0 })
  const abi = parseAbi(['function rollupU256CondEq(bytes[], bytes[], bytes[], bytes[], bytes[])'])
  const calls = (report?.slots ?? []).map(({ payload }) => decodeFunctionData({ abi, data: payload }).args)
  const words = (...numbers: bigint[]) => concatHex(numbers.map((number) => toHex(number, { size: 32 })))
  const actions = reply && [concatHex(['0x00', words(...reply)]), concatHex(['0x01', words(1n)])]
  expect(calls).toEqual(actions ? [[[toHex('q/_head')], [words(0n)], [], [], actions]] : [])
})

it('leaves no template out', () => {
  const tried = [...Object.keys({ ...writes, ...tells, ...tellsAfter }), 'phala-consumer'].map((slug) => `${slug}.json`)
  expect(tried.sort()).toEqual(readdirSync('public/templates').sort())
})

it.each(Object.entries(writes))('%s writes what its sources come to', async (slug, values) => {
  const { result, written } = await run(slug)
  expect(result.reason).toBeUndefined()
  expect(written).toEqual(values)
})

/** The corruptions that give a plausible wrong number, which no guard can detect in a template’s only source. */
const plausible: Record<string, RegExp> = {
  'weather-insurance': /^(zero|÷ 1000) /,
  'earthquake-insurance': /^(zero|negative|÷ 1000) .*coordinates/,
  'sports-result': /^zero .*points/,
  'treasury-balance': /^(zero|÷ 1000) /,
  // One range must hold the prices of all symbols.
  'functions-request': /^÷ 1000 /,
  'any-api-request': /^÷ 1000 /,
  // Only the contract knows what its performData means.
  upkeep: /word [24] gives/,
  'sensor-readings': /^(zero|negative|÷ 1000) .*temperature/,
}

/** The templates that write a price without having that tag. */
const OTHER_PRICES = [
  'backup-source',
  'cre-report',
  'dex-best-route',
  'fund-nav',
  'fx-rate',
  'gold-price',
  'http-json-feed',
  'nft-floor',
  'stock-index',
  'uniswap-v3',
  'volatility-index',
]

/** The true events that a price template must not write at once. Its note or its summary says why. */
const notFollowed: Record<string, RegExp> = {
  'twap-feed': /late/,
  'uniswap-v3': /late/,
  'nft-floor': /late|rally held/,
  'stock-index': /rally held/,
  'fund-nav': /rally held/,
  'volatility-index': /crash held/,
  'fx-rate': /depeg missed with one lost/,
  'gold-price': /depeg missed with one lost/,
  'dex-best-route': /depeg missed|with one lost/,
}

it.each(Object.keys({ ...writes, ...tells }))('%s passes the stress test, and follows true events if it writes a price', async (slug) => {
  const graph = graphOf(slug)
  const nowMs = slug === 'random-draw' ? SAMPLE_DRAW_MS : NOW_MS
  const { verdict, reached, oneSource, limited, events } = await stressTest({ graph, catalogue, http: sourcesFor(), nowMs })
  const findings = reached.map(({ corruption, field, value }) => `${corruption} ${field} gives ${value}`)
  expect(findings.filter((finding) => !(oneSource && plausible[slug]?.test(finding)))).toEqual([])
  const hasSources = expandGraph(graph).graph.nodes.some(({ brick }) => bricks.some(({ id, kind }) => id === brick && kind === 'observe'))
  expect(verdict).toBe(hasSources ? (slug in plausible ? 'reached' : 'safe') : 'no-sources')
  expect(limited).toBe(slug === 'price-feeds-demo')
  if (slug in tells || (!graph.meta.tags.includes('price') && !OTHER_PRICES.includes(slug))) return
  expect(new Set(events.map(({ event }) => event))).toEqual(new Set(['crash', 'rally', 'depeg']))
  const others = events
    .filter(({ outcome }) => outcome !== 'followed')
    .map(({ event, outcome, lost }) => `${event} ${outcome}${lost ? ' with one lost' : ''}`)
  expect(others.filter((other) => !notFollowed[slug]?.test(other))).toEqual([])
  expect(others.length > 0).toBe(slug in notFollowed)
  if (others.some((other) => !other.includes('late'))) expect(graph.meta.notes?.[0]?.text).toContain('crash')
})

it('stress-tests every row of a table, and says which reach the limit on cases', async () => {
  const result = await stressTest({ graph: graphOf('price-feeds-demo'), catalogue, http: sourcesFor(), nowMs: NOW_MS })
  expect(result).toMatchObject({ incomplete: true, untested: ['old data from 1 of 4 sources', 'cases over the limit'] })
  // The first row gets all its cases, and the other 19 share the rest.
  expect(result.notes).toContainEqual(expect.stringMatching(/^Rows “ETH\/USD”, .* and 14 more: The limit of 1500 cases/))
})

it('corrupts the integers in a Substrate chain’s replies', async () => {
  const graph = graphOf('local-issuance')
  for (const node of graph.nodes) if (node.brick === 'bound') node.config = { min: '0' }
  const { reached } = await stressTest({ graph, catalogue, http: sourcesFor(), nowMs: NOW_MS })
  expect(reached.map(({ corruption }) => corruption)).toEqual(expect.arrayContaining(['zero', '× 1000', '÷ 1000']))
})

it('calls a stress test incomplete if a source does not reply in the clean run', async () => {
  const graph = graphOf('fx-rate')
  const stress = async (instead: Instead) => stressTest({ graph, catalogue, http: sourcesFor(instead), nowMs: NOW_MS })
  expect((await stress({})).summary).not.toContain('did not respond')
  expect((await stress({ frankfurter: null })).summary).toMatch(/, but the test is incomplete\. Not tested: sources that did not respond/)
})

it.each(Object.entries(tells))('%s tells of its sample without a node of its chain', async (slug, message) => {
  const { result } = await run(slug)
  expect(result.ok).toBe(true)
  expect(JSON.stringify(result)).toContain(message)
})

it.each<[string, string, Instead, number[]]>([
  ['weather-insurance', 'pays nothing after a wet month', { meteo: rain(80) }, [0]],
  ['weather-insurance', 'pays all after a dry one', { meteo: rain() }, [100]],
  ['weather-insurance', 'takes no missing day for a dry one', { meteo: rain(null) }, []],
  ['earthquake-insurance', 'says 0 on a calm day', { usgs: quakes(quake(7.1, -71, -33)) }, [0]],
  ['earthquake-insurance', 'takes no empty feed for a calm day', { usgs: quakes() }, []],
  ['sports-result', 'knows a draw', { openliga: match(1, 1) }, [2]],
  ['sports-result', 'knows an away win', { openliga: match(0, 3) }, [3]],
  ['sports-result', 'names no winner during the match', { openliga: match(2, 1, false) }, [0]],
  ['election-result', 'names no winner of a tie', { parliament: election({ 4: 10, 15: 10 }) }, []],
  ['dex-best-route', 'follows the better quote', { paraswap: { priceRoute: { destAmount: '2990000000' } } }, [2999.12, 1]],
  ['dex-best-route', 'writes nothing when the quotes are far apart', { paraswap: { priceRoute: { destAmount: '999000000' } } }, []],
  ['fx-rate', 'goes on with two sources', { frankfurter: null }, [1.0854]],
  ['gold-price', 'trusts no source alone', { swissquote: null, coinbase: null }, []],
  ['proof-of-reserve', 'trusts no explorer alone', { blockstream: null }, []],
  ['gas-price', 'goes on with two nodes', { drpc: null }, [1_300_000_000]],
  ['gas-price', 'trusts no node alone', { drpc: null, '1rpc': { error: { code: -32005 } } }, []],
  ['stock-index', 'writes no level of 0', { cboe: { data: { current_price: 0 } } }, []],
  ['backup-source', 'turns to its backup', { coinbase: null }, [Number(demo('bitstamp/api/v2/ticker/ethusd/').last)]],
])('%s %s', async (slug, _, instead, values) => {
  expect((await run(slug, instead)).written).toEqual(values)
})

it.each(['btc-usd-feed', 'twap-feed', 'cross-rate', 'crypto-index', 'stablecoin-peg'])(
  '%s runs on the demo market, as its note says',
  async (slug) => {
    const graph = graphOf(slug)
    for (const { brick, config } of graph.nodes) if (brick === 'price-oracle') config.demo = true
    expect((await run(slug, {}, graph)).written).toHaveLength(1)
  },
)
