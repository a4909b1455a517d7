import { describe, expect, it } from 'vitest'
import { bricks as allBricks } from '../../../../bricks'
import { addressOf, fakeChain, fakePool, fakeToken } from '../../../../bricks/kit/onchain/fake-chain.fixture'
import { fakeHttp } from '../../../../bricks/kit/run-brick.fixture'
import { marketEntry } from '../../../../bricks/sources/entries.fixture'
import { catalogueOf, newestBrick } from '../../compile/catalogue'
import { compile } from '../../compile/compile'
import { emptyGraph } from '../../graph/graph'
import { probeAddress, storePriceSources, wireQuotePrices } from '.'
import { knownChain } from './known-chains'

const catalogue = catalogueOf(allBricks)
const NOW_MS = Date.UTC(2027, 0, 3)
const chain = 'eip155:1'
const { coins, factories } = knownChain(chain)
const [USDC, , WETH] = coins.map(({ address }) => address)
const [TKN, FAKE, VAULT, DEEP, SECOND, THIN, EMPTY, OTHER] = [1, 2, 3, 4, 5, 6, 7, 8].map(addressOf)
const pool = (tokens, price, liquidity) => fakePool({ tokens, price: () => price, liquidity: () => liquidity })

/** TKN costs 1.2 WETH, and ETH 2,000 dollars. */
const CONTRACTS = {
  [TKN]: fakeToken('TKN'),
  [WETH]: fakeToken('WETH'),
  [USDC]: fakeToken('USDC', 6),
  [FAKE]: fakeToken('WETH'),
  [DEEP]: pool([TKN, WETH], 1.2, 1e22),
  [SECOND]: pool([WETH, TKN], 1 / 1.21, 5e21),
  [THIN]: pool([TKN, WETH], 1.2, 1e18),
  [EMPTY]: pool([TKN, WETH], 0.6, 0),
  [VAULT]: {
    ...fakeToken('vUSDC'),
    'asset()': () => BigInt(USDC),
    'totalSupply()': () => 10n ** 24n,
    'convertToAssets(uint256)': ([shares]) => (shares * 1_050_000n) / 10n ** 18n,
  },
  [factories[0].address]: {
    'getPool(address,address,uint24)': ([a, b, fee]) =>
      a + b === BigInt(TKN) + BigInt(WETH) ? BigInt({ 100: EMPTY, 500: SECOND, 3000: DEEP, 10000: THIN }[fee]) : 0n,
  },
}

function probe(address, query = {}, { contracts = {}, prices = {}, settings = {} } = {}) {
  const dollars = { eth: 2000, tkn: 2400, ...prices }
  const { http } = fakeHttp(({ url }) => {
    const [, symbol] = /bitstamp.*\/(\w+)usd\/$/.exec(url) ?? /coinbase.*\/(ETH)-USD\//.exec(url) ?? []
    const last = dollars[symbol?.toLowerCase()]?.toString()
    const ticker = { last, price: last, timestamp: String(NOW_MS / 1000), time: new Date(NOW_MS).toISOString() }
    return last ? { body: JSON.stringify(ticker) } : { status: 404 }
  })
  const host = { http, chain: fakeChain({ ...CONTRACTS, ...contracts }, () => NOW_MS) }
  return probeAddress({ chain, address, ...query }, { host, nowMs: NOW_MS, settings })
}

const selectedOf = ({ candidates }) => candidates.filter(({ isSelected }) => isSelected).map(({ entry }) => entry)

describe('a token', () => {
  it('gets its deep pools and the exchanges that agree with them, which compile in six bricks', async () => {
    const result = await probe(TKN)
    expect(selectedOf(result).map((entry) => entry.contract ?? entry.exchange)).toEqual([DEEP, SECOND, 'bitstamp'])
    expect(result.candidates[0]).toMatchObject({
      summary: '1 TKN = 1.19996 WETH = 2,399.93 USD. About 220,000 USD moves it by 2\u00a0%.',
      assumptions: ['WETH counts as ETH.'],
    })
    expect(result.notes).toEqual([
      expect.stringContaining(`${EMPTY} cannot be used`),
      expect.stringContaining('can stop while the pools’ chain is down'),
    ])

    const bricks = { start: 'interval', list: 'sources', agree: 'median', filter: 'deviation', feed: 'feed-write' }
    const versionOf = (brick) => newestBrick(catalogue, brick).version
    const wire = (from, to) => ({ from: { node: from[0], port: from[1] }, to: { node: to[0], port: to[1] } })
    const drawn = {
      ...emptyGraph(),
      nodes: Object.entries(bricks).map(([id, brick], at) => ({
        id,
        brick,
        version: versionOf(brick),
        config: {},
        position: { x: at * 240, y: 0 },
      })),
      wires: [
        wire(['start', 'run'], ['list', 'run']),
        wire(['filter', 'pass'], ['feed', 'run']),
        ...[
          ['list', 'agree'],
          ['agree', 'filter'],
          ['filter', 'feed'],
        ].map(([from, to]) => wire([from, 'value'], [to, 'value'])),
      ],
    }
    drawn.nodes[4].config = { description: 'TKN / USD' }
    const graph = storePriceSources(drawn, 'list', { ...result, entries: selectedOf(result) }, catalogue)
    expect([graph.nodes.length, compile(graph, catalogue).diagnostics]).toEqual([6, []])

    const edit = (config) => ({
      ...graph,
      nodes: graph.nodes.map((node) => (node.id === 'list' ? { ...node, config: { ...node.config, ...config } } : node)),
    })
    const oraclesOf = (config) => wireQuotePrices(edit(config), 'list', catalogue).nodes.filter(({ brick }) => brick === 'price-oracle')
    expect(oraclesOf({ sources: selectedOf(result).slice(2) })).toEqual([])
    expect(oraclesOf({ pair: 'TKN/ETH' })).toMatchObject([{ config: { pair: 'USD/ETH', inverse: true } }])
  })

  it('does not get an exchange that lists another token with its symbol', async () => {
    const result = await probe(TKN, {}, { prices: { tkn: 0.02 } })
    expect(selectedOf(result).map(({ kind }) => kind)).toEqual(['pool', 'pool'])
    expect(result.candidates.at(-1).warnings[0]).toContain('another token with this symbol')
  })

  it('gets no exchange for its symbol alone', async () => {
    const result = await probe(OTHER, {}, { contracts: { [OTHER]: fakeToken('TKN') } })
    expect(result.candidates).toMatchObject([{ isSelected: false, warnings: [expect.stringContaining('No pool confirms')] }])
  })
})

it('asks what a pool’s other token is, if only its symbol says so', async () => {
  const contracts = { [OTHER]: pool([TKN, FAKE], 1000, 1e22) }
  const { candidates, questions } = await probe(OTHER, { token: TKN }, { contracts })
  expect([candidates, questions[1]]).toEqual([
    [],
    { field: 'quote', options: [], text: expect.stringContaining(`WETH of Ethereum is ${WETH}`) },
  ])
})

it('does not select a pool or a rate of another token for a list', async () => {
  const settings = { pair: 'TKN/USD', sources: selectedOf(await probe(DEEP)) }
  const contracts = { [FAKE]: fakeToken('TKN'), [OTHER]: pool([FAKE, WETH], 1.2, 1e22) }
  expect(selectedOf(await probe(OTHER, {}, { contracts, settings }))).toEqual([])
  expect(selectedOf(await probe(VAULT, {}, { settings }))).toEqual([])
  expect(selectedOf(await probe(SECOND, {}, { settings }))).toMatchObject([{ baseToken: { address: TKN, index: 1 } }])
})

it('reads a vault in its asset’s decimals, with the rate and the time of one block', async () => {
  expect(selectedOf(await probe(VAULT))).toMatchObject([{ quote: 'USDC', decimals: 6, confirmed: { rate: '1.05', atMs: NOW_MS - 24_000 } }])
})

it('keeps the digits of a share that is worth only a few base units', async () => {
  const contracts = { [VAULT]: { ...CONTRACTS[VAULT], 'convertToAssets(uint256)': ([shares]) => (shares * 1_234_567n) / 10n ** 23n } }
  expect(selectedOf(await probe(VAULT, {}, { contracts }))).toMatchObject([{ confirmed: { rate: '0.00001234567' } }])
})

it('asks for the currency of a rate that states none, and takes a typed function', async () => {
  const contracts = { [OTHER]: { ...fakeToken('rETH'), 'getExchangeRate()': () => 11n * 10n ** 17n, 'chi()': () => 12n * 10n ** 26n } }
  expect((await probe(OTHER, {}, { contracts })).questions.map(({ answer }) => answer)).toEqual([undefined, '18'])
  expect(await probe(OTHER, { quote: 'ETH' }, { contracts })).toMatchObject({
    pair: 'RETH/ETH',
    candidates: [{ price: '1.1', isSelected: true }],
  })
  expect((await probe(OTHER, { quote: 'ETH', call: 'chi' }, { contracts })).candidates).toMatchObject([{ price: '1.2' }])
})

it('inverts a feed that quotes the pair the other way round', async () => {
  const time = BigInt(NOW_MS / 1000 - 60)
  const feed = {
    'latestRoundData()': () => [1n, 150n * 10n ** 8n, time, time, 1n],
    'decimals()': () => 8n,
    'description()': () => ({ text: 'USD / JPY' }),
  }
  const { candidates } = await probe(OTHER, { pair: 'jpy/usd' }, { contracts: { [OTHER]: feed } })
  expect(candidates).toMatchObject([{ entry: { pair: 'USD/JPY', invert: true }, price: '0.0066666667' }])
})

it.each([
  ['no contract', addressOf(99), {}, 'Ethereum has no contract'],
  ['a mistyped address', WETH.replace('aaA', 'aaa'), {}, 'invalid checksum'],
  ['an empty pool', EMPTY, {}, 'no liquidity'],
  ['a pool with a spot price only', OTHER, { 'token0()': () => BigInt(TKN), 'token1()': () => BigInt(WETH) }, 'no average price'],
  [
    'a pool without a history',
    OTHER,
    fakePool({ tokens: [TKN, WETH], price: () => 1, liquidity: () => 1e22, historyMs: () => 0 }),
    'history',
  ],
  ['an empty vault', OTHER, { ...CONTRACTS[VAULT], 'totalSupply()': () => 0n }, 'no shares'],
  ['a function that returns a struct', OTHER, { 'getExchangeRate()': () => [24_000_000n, 1n, 1n] }, 'none of the usual rate functions'],
  ['a Balancer pool', OTHER, { ...fakeToken('BPT'), 'getPoolId()': () => 1n, 'getRate()': () => 10n ** 18n }, 'Balancer'],
  ['any other contract', OTHER, {}, 'no token, pool, vault or feed'],
])('refuses %s', async (_, address, contract, message) => {
  await expect(probe(address, {}, { contracts: { [OTHER]: contract } })).rejects.toThrow(message)
})

it('honours the quote that is given for a main coin, and says what the list’s URLs then count as', async () => {
  const url = { name: 'api', request: { url: 'https://api.example/TKNUSDT' }, confirmed: { value: { path: '$.price', as: 'decimal' } } }
  const given = { contracts: { [OTHER]: pool([TKN, USDC], 2400e-12, 1e18) }, settings: { sources: [url] } }
  expect((await probe(OTHER, { quote: 'USD' }, given)).candidates).toMatchObject([
    { entry: { quote: 'USD' }, assumptions: ['USDC counts as USD.', expect.stringMatching(/^api now counts as a price in USD.*USDT/)] },
  ])
  const { candidates, notes } = await probe(TKN, { quote: 'USD' })
  expect(candidates[0].assumptions).toEqual(['WETH counts as ETH.'])
  expect(notes.join()).toContain('The quote USD does not apply')
})

const warningsOf = async (contract) => {
  const [{ warnings, isSelected }] = (await probe(DEEP, {}, { contracts: { [DEEP]: { ...CONTRACTS[DEEP], ...contract } } })).candidates
  return [warnings.join(), isSelected]
}

it.each([
  [151n, /^$/, true],
  [150n, /room for 150 of 151 observations/, true],
  [1n, /room for 1 of/, false],
])('judges a pool with room for %s observations', async (count, warning, isSelected) => {
  expect(await warningsOf({ 'slot0()': () => [0n, 0n, 0n, count, count] })).toEqual([expect.stringMatching(warning), isSelected])
})

it('warns of a pool that its factory does not know', async () => {
  expect((await warningsOf({ 'fee()': () => 500n }))[0]).toContain('No known factory')
})

it('proposes a tenth of a pool’s depth as its minimum, rounded down', async () => {
  // Its depth is a hundredth of 10,000 × √1.2, which is 109.5 WETH.
  expect(selectedOf(await probe(DEEP))).toMatchObject([{ minDepth: '10', windowMs: 1_800_000 }])
})

const feedOf = (text, ageS = 60) => ({
  'latestRoundData()': (_, timeMs) => [1n, 2n * 10n ** 8n, 1n, BigInt(timeMs / 1000 - ageS), 1n],
  'decimals()': () => 8n,
  'description()': () => ({ text }),
})
const getRate = { 'getRate()': () => 10n ** 18n }

it.each([
  ['a feed of a price', feedOf('TKN / ETH'), { kind: 'feed' }],
  ['a feed of a rate', feedOf('TKN / ETH Exchange Rate'), { kind: 'feed', isRate: true }],
  ['a dated feed that also has a rate', { ...feedOf('TKN / ETH'), ...getRate }, { kind: 'feed' }],
  ['a feed that only wraps a rate', { ...feedOf('TKN / ETH', 0), ...getRate }, { kind: 'rate', call: 'getRate()' }],
  ['a rate that can be paused', { ...getRate, 'getRateSafe()': () => 10n ** 18n }, { kind: 'rate', call: 'getRateSafe()' }],
])('recognises %s', async (_, contract, expected) => {
  const [{ kind, isRate, call }] = selectedOf(await probe(OTHER, { pair: 'TKN/ETH', quote: 'ETH' }, { contracts: { [OTHER]: contract } }))
  expect({ kind, isRate, call }).toEqual(expected)
})

it.each([
  [5n * 10n ** 17n, '18'],
  [11n * 10n ** 26n, '27'],
  [1_050_000n, '6'],
  [105_000_000n, '8'],
])('guesses that a rate of %s has %s decimals', async (rate, answer) => {
  const { questions } = await probe(OTHER, {}, { contracts: { [OTHER]: { 'getRate()': () => rate } } })
  expect(questions.find(({ field }) => field === 'decimals').answer).toBe(answer)
})

it.each([
  ['a rate that is paused', {}, { ...getRate, 'accountantState()': () => 1n }, 'has paused its rate'],
  ['a feed without a time', {}, { 'latestAnswer()': () => 1n }, 'gives no time'],
  ['a pair of one symbol', { pair: 'ETH/ETH' }, getRate, 'is not a pair'],
  [
    'a pool with a third of the window’s history',
    {},
    fakePool({ tokens: [TKN, WETH], price: () => 1, liquidity: () => 1e22, historyMs: () => 600_000 }),
    'history',
  ],
])('refuses %s', async (_, query, contract, message) => {
  await expect(probe(OTHER, query, { contracts: { [OTHER]: contract } })).rejects.toThrow(message)
})

it('takes no dollar price from a single exchange', async () => {
  expect(Object.keys((await probe(TKN, { pair: 'ETH/TKN' })).quoteMarkets)).toEqual(['ETH'])
})

it('still offers a token’s pools while its vault is empty', async () => {
  const contracts = { [TKN]: { ...CONTRACTS[VAULT], ...CONTRACTS[TKN], 'totalSupply()': () => 0n } }
  const result = await probe(TKN, {}, { contracts })
  expect([selectedOf(result)[0].contract, result.notes.join()]).toEqual([DEEP, expect.stringContaining('Its rate cannot be used')])
})

it('judges a feed by the max age that was given', async () => {
  const contracts = { [OTHER]: feedOf('FUND / USD', 60 * 3600) }
  await expect(probe(OTHER, {}, { contracts })).rejects.toMatchObject({ code: 'feed_stale', remedy: expect.stringContaining('“Max age”') })
  expect(selectedOf(await probe(OTHER, { maxAgeMs: 72 * 3_600_000 }, { contracts }))).toMatchObject([{ maxAgeMs: 72 * 3_600_000 }])
})

it('judges a pool by the window that was given', async () => {
  const young = fakePool({ tokens: [TKN, WETH], price: () => 1.2, liquidity: () => 1e22, historyMs: () => 900_000 })
  expect(selectedOf(await probe(OTHER, { windowMs: 600_000 }, { contracts: { [OTHER]: young } }))).toMatchObject([{ windowMs: 600_000 }])
  await expect(probe(OTHER, { windowMs: 3_600_000 }, { contracts: { [OTHER]: young } })).rejects.toThrow('history')
})

it('describes a rate by the limit that was given', async () => {
  const { candidates } = await probe(VAULT, { margin: '3', yearlyGrowth: '25' })
  expect(candidates[0].summary).toMatch(/raise it by 3\s%, plus 25\s%/)
})

it('advises steps that fit a transaction for a long history', async () => {
  const contracts = { [DEEP]: { ...CONTRACTS[DEEP], 'slot0()': () => [0n, 0n, 0n, 100n, 100n] } }
  const { candidates } = await probe(DEEP, { windowMs: 6 * 3_600_000 }, { contracts })
  expect(candidates[0].warnings.join()).toMatch(/Next\(600\), and then raise that number by 500 .* up to 1801\./)
})

it('names a main coin by its usual symbol', async () => {
  const [{ name }] = selectedOf(await probe(DEEP, {}, { contracts: { [WETH]: fakeToken('WΞTH') } }))
  expect(name).toContain('TKN/WETH')
})

it('judges a list by its brick’s minimum', async () => {
  const settings = { pair: 'TKN/USD', sources: ['kraken', 'gemini', 'coinbase', 'okx'].map((exchange) => marketEntry(exchange)) }
  const notesOf = async (more) => (await probe(TKN, {}, { settings: { ...settings, ...more } })).notes.join()
  expect(await notesOf({ minSources: 4 })).toContain('A run needs 4 of the 6 sources')
  expect(await notesOf({})).not.toContain('A run needs')
})
