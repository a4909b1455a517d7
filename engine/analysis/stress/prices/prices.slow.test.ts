import { describe, expect, it } from 'vitest'
import { recordExchanges } from '../../../protocol/observe/exchanges'
import { compile } from '../../../workflow/compile/compile'
import type { Graph } from '../../../workflow/graph/graph'
import { targetsOf } from '../../dry-run/dry-defaults'
import type { StressResult } from '../result'
import { createRunner } from '../runner'
import { catalogue, NOW_MS } from '../stress.fixture'
import { stressTest } from '../stress-test'
import { trySources } from '../try-sources'
import { ENTRIES, priceFeedOf, priceSources } from './prices.fixture'

const { poolA, poolB, thinPool, usdPool, vault, invertedFeed, invertedUrl, exchange } = ENTRIES
const IN_ETH = { pair: 'TKN/ETH' }

const stress = (graph: Graph, http = priceSources()) => stressTest({ graph, catalogue, http, nowMs: NOW_MS })
const findingsOf = ({ reached }: StressResult) => reached.map(({ source, corruption, down }) => [source, corruption, down].join(' ').trim())
const outcomesOf = ({ events }: StressResult) => events.map(({ event, outcome, lost }) => [event, outcome, lost].join(' ').trim())
const providersOf = (names: readonly string[]) => names.map((name) => name.replace(/ \(0x.*/, ''))

describe('two pools and an exchange', () => {
  it('write no wrong value, and follow a crash that drains the pools while the exchange answers', async () => {
    const result = await stress(priceFeedOf([poolA, poolB, exchange]))
    expect(result).toMatchObject({ verdict: 'safe', decidingSources: [], untested: ['old data from 1 of 6 sources'] })
    expect(outcomesOf(result)).toEqual([
      ...['crash followed', 'crash followed Pool A', 'crash followed Pool B', 'crash missed Coinbase'],
      ...['rally followed', 'rally followed Pool A', 'rally followed Pool B', 'rally late Coinbase'],
      // One pool and the exchange are then 10 % apart, and either could be wrong.
      ...['depeg late', 'depeg missed Pool A', 'depeg missed Pool B', 'depeg late Coinbase'],
    ])
    expect(result.events[3]?.cause?.remedy).toBe('Add two more independent exchanges or APIs.')
    // The drained pools only confirm the exchange’s price, which is 15 % of 2,440.
    expect(result.events[0]?.value).toBe('366')
  })

  it('depend on the only provider of ETH/USD', async () => {
    const result = await stress(priceFeedOf([poolA, poolB, exchange], {}, ['bitstamp']))
    expect(new Set(result.reached.map(({ source }) => source))).toEqual(new Set(['www.bitstamp.net']))
    expect(result.decidingSources).toEqual(['bitstamp.net'])
  })
})

it('a single pool refuses to be empty, damps a swap, lags by its window, and decides alone', async () => {
  const result = await stress(priceFeedOf([poolB], IN_ETH))
  expect(findingsOf(result)).toEqual(['Pool B × 1000', 'Pool B ÷ 1000'])
  expect(Number(result.reached[0]?.value)).toBeCloseTo(1170, 0)
  expect(result).toMatchObject({ incomplete: false, same: 2, refused: 5 })
  // 10 ^ (12 s / 30 min) is 1.0155.
  expect(result.notes).toEqual([expect.stringContaining('one block moves feed by up to 1.6\u00a0%')])
  expect(outcomesOf(result)).toEqual(['crash late', 'rally late', 'depeg late'])
  expect(result.events[1]).toMatchObject({ delayMs: 1_800_000, cause: { node: 'read', reason: expect.stringContaining('average') } })
  expect(providersOf(result.decidingSources)).toEqual(['Pool B'])
})

it('a crash is missed if the drained pool is still above its confirmed price', async () => {
  const result = await stress(priceFeedOf([{ ...poolA, confirmedPrice: '0.1' }], IN_ETH))
  expect(result.events[0]).toMatchObject({ event: 'crash', outcome: 'missed', cause: { reason: expect.stringContaining('min depth') } })
})

it('a Curve pool follows a fall with its average, unless its first coin falls below the average’s cap', async () => {
  const result = await stress(priceFeedOf([ENTRIES.curve]))
  expect(findingsOf(result)).toEqual(['Curve ÷ 1000'])
  expect(outcomesOf(result)).toEqual(['crash late', 'depeg late'])
  const ofCoin0 = await stress(priceFeedOf([ENTRIES.curveCoin0]))
  expect(outcomesOf(ofCoin0)).toEqual(['crash missed', 'depeg late'])
  expect([result.incomplete, ofCoin0.incomplete]).toEqual([false, false])
})

it('a single vault follows falls, and a donation only counts if its limit leaves much room', async () => {
  const result = await stress(priceFeedOf([vault], IN_ETH))
  expect(result).toMatchObject({ verdict: 'safe', incomplete: false })
  expect(result.notes).toEqual([expect.stringContaining('donation moves feed by up to 1\u00a0%'), expect.stringContaining('Every fall')])
  expect(outcomesOf(result)).toEqual(['crash followed', 'depeg followed'])
  expect(findingsOf(await stress(priceFeedOf([{ ...vault, margin: '50' }], IN_ETH)))).toEqual(['Vault donation', 'Vault × 1000'])
})

it('the lower of both follows a fall of either unless its pools are drained, and may use a market price that is above a lost rate', async () => {
  const lowRate = { ...vault, confirmed: { rate: '1.13', atMs: NOW_MS }, margin: '0' }
  const result = await stress(priceFeedOf([lowRate, poolA, poolB], { ...IN_ETH, lowerOfBoth: true }))
  expect(findingsOf(result)).toEqual([])
  expect(outcomesOf(result).filter((outcome) => !outcome.includes('Pool'))).toEqual([
    'crash followed',
    'depeg followed',
    'crash missed',
    'depeg late',
  ])
  expect(providersOf(result.decidingSources)).toEqual(['Vault'])
})

it('moves inverted entries the other way, and tests a URL among contracts beside their RPC node', async () => {
  const result = await stress(priceFeedOf([invertedUrl, invertedFeed, usdPool], { minSources: 1 }))
  expect(findingsOf(result)).toEqual(['× 3', '× 1000', '÷ 1000'].map((wrong) => `inverse.example ${wrong} the RPC node of eip155:1`))
  expect(result.reached[1]?.guard?.fix.title).toBe('Give inverse.example a range from 0.000042 to 0.0042')
  expect(outcomesOf(result).filter((outcome) => !outcome.startsWith('depeg') && !outcome.includes('followed'))).toEqual([])
  expect(Number(result.events[0]?.value)).toBeCloseTo(0.15 * 2390, -1)
})

it('names the contracts that had no vote or no block', async () => {
  const thin = await stress(priceFeedOf([poolA, poolB, thinPool], IN_ETH))
  expect(thin).toMatchObject({ incomplete: true, notes: expect.arrayContaining([expect.stringMatching(/^Not tested.*: Thin pool\.$/)]) })
  const { request, requests } = priceSources()
  const offline: typeof request = async (sent) => ({ ...(await request(sent)), ...(sent.url.startsWith('chain:') && { body: '{}' }) })
  const down = await stress(priceFeedOf([usdPool, invertedUrl, exchange]), { request: offline, requests })
  expect(down).toMatchObject({ incomplete: true, notes: expect.arrayContaining([expect.stringMatching(/^Not tested.*: USD pool\.$/)]) })
})

it('the checklist’s trial counts each contract as a provider, and does not clear an excluded one', async () => {
  async function trial(graph: Graph) {
    const { compiled } = compile(graph, catalogue)
    if (!compiled) throw new Error('The graph does not compile.')
    const { http, exchanges } = recordExchanges(priceSources())
    const { bundle, run } = createRunner(graph, compiled, { catalogue, nowMs: NOW_MS, given: {} })
    await run(http.request)
    const found = await trySources({ bundle, catalogue, nowMs: NOW_MS, targets: targetsOf(graph, bundle), trigger: undefined }, exchanges)
    return [found.deciding, found.untried].map(providersOf)
  }
  expect(await trial(priceFeedOf([poolA, poolB, thinPool], IN_ETH))).toEqual([[], ['Thin pool']])
  expect(await trial(priceFeedOf([poolA, poolB, exchange], {}, ['kraken']))).toEqual([['kraken.com'], []])
  expect(await trial(priceFeedOf([vault]))).toEqual([['Vault'], []])
})
