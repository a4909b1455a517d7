import { describe, expect, it } from 'vitest'
import { recordExchanges } from '../../../protocol/observe/exchanges'
import { compile } from '../../../workflow/compile/compile'
import type { Graph } from '../../../workflow/graph/graph'
import { targetsOf } from '../../dry-run/dry-defaults'
import { dependsOnOneSource } from '../one-source'
import type { StressResult } from '../result'
import { createRunner } from '../runner'
import { catalogue, graphOf, NOW_MS, type Nodes, stress } from '../stress.fixture'
import { trySources } from '../try-sources'

type Brick = Nodes[string]

const HOSTS = ['a.example', 'b.example', 'c.example', 'd.example']
const REPLIES: Record<string, unknown> = {
  ...Object.fromEntries([...HOSTS, 'www.a.example'].map((host, at) => [`${host}/p`, { price: `80.${at}` }])),
  'vault.example/p': { price: '1.05' },
}

const sources = (hosts: string[], guards = {}, version?: number): Brick => {
  const confirmed = { value: { path: '$.price', as: 'decimal', type: 'text' } }
  return ['sources', { sources: hosts.map((name) => ({ name, request: { url: `https://${name}/p` }, confirmed, guards })) }, version]
}

const feedOf = (read: Brick, guard: Brick = ['bound']) =>
  graphOf(
    { read, agree: ['median'], guard, feed: ['feed-write'] },
    `trigger.run>read.run read.value>agree.value agree.value>guard.value guard.value>feed.value${guard[0] === 'deviation' ? ' guard.pass>feed.run' : ''}`,
  )

/** Reads `a` and `b`, and writes a formula of both. */
const formulaOf = (expression: string, a: Brick, b: Brick, guard: Brick = ['bound']) =>
  graphOf(
    { a, b, both: ['formula', { expression, inputs: { a: 'decimal', b: 'decimal' } }], agree: ['median'], guard, feed: ['feed-write'] },
    'trigger.run>a.run trigger.run>b.run a.value>both.a b.value>both.b both.result>agree.value agree.value>guard.value guard.value>feed.value',
  )

const notFollowed = ({ events }: StressResult) =>
  events.flatMap(({ event, outcome, cause, lost }) => (cause && !lost ? `${event} ${outcome} at ${cause.node}` : []))

describe('true events', () => {
  const three = HOSTS.slice(0, 3)
  const range = { min: '16', max: '400' }

  it('four sources with proposed ranges follow each event, whichever is lost', async () => {
    const { events } = await stress(feedOf(sources(HOSTS, { proposedRange: range })), REPLIES)
    expect(events.map(({ outcome }) => outcome)).toEqual(Array(15).fill('followed'))
    expect(events[0]).toMatchObject({ event: 'crash', value: '12.0225', providers: 4 })
  })

  it('names the ranges and the spread of Sources 1, without changing the verdict', async () => {
    const result = await stress(feedOf(sources(three, { range }, 1)), REPLIES)
    expect(notFollowed(result)).toEqual(['crash missed at read', 'rally missed at read', 'depeg missed at read'])
    expect(result).toMatchObject({ verdict: 'safe', summary: expect.stringContaining('Of 12 true events, 12 are missed.') })
    expect(result.events[0]).toMatchObject({ value: '80.1', cause: { remedy: expect.stringContaining('range') } })
  })

  it.each<[Brick, string[]]>([
    [['bound', { min: '16' }], ['crash missed']],
    [['bound', { min: '16', outside: 'clamp' }], ['crash missed']],
    [['bound', { max: '400', outside: 'replace', replacement: '1' }], ['rally missed']],
    [
      ['jump-limit', { percent: '50' }],
      ['crash held', 'rally held'],
    ],
    [['deviation', { percent: '20', heartbeatMs: 3_600_000 }], ['depeg late']],
    [
      ['twap', { windowMs: 3_600_000 }],
      ['crash late', 'rally late', 'depeg late'],
    ],
    [['ewma'], ['crash late', 'rally late', 'depeg late']],
  ])('%j gives %j', async (guard, outcomes) => {
    const result = await stress(feedOf(sources(['a.example']), guard), REPLIES)
    expect(notFollowed(result)).toEqual(outcomes.map((outcome) => `${outcome} at guard`))
  })

  it('offers no guard that would freeze a crash which several providers show', async () => {
    const { reached } = await stress(formulaOf('max(a, b)', sources(['a.example'], {}, 1), sources(['b.example'], {}, 1)), REPLIES)
    expect(reached.map(({ corruption }) => corruption)).toContain('× 1000')
    // A range of a factor of 10 would pass the tested fall of 85 %, and still freeze a deeper one.
    expect(reached.filter(({ guard }) => guard?.kind === 'bound')).toEqual([])
  })
})

describe('sources that decide alone', () => {
  async function trial(graph: Graph, replies = REPLIES) {
    const { compiled, diagnostics } = compile(graph, catalogue)
    if (!compiled) throw new Error(diagnostics[0]?.message)
    const { http, exchanges } = recordExchanges({
      request: async ({ url }) => {
        const reply = replies[url.replace('https://', '')]
        return { status: reply ? 200 : 404, headers: {}, body: JSON.stringify(reply ?? {}), receivedAtMs: NOW_MS }
      },
    })
    const { bundle, run } = createRunner(graph, compiled, { catalogue, nowMs: NOW_MS, given: {} })
    await run(http.request)
    const found = await trySources({ bundle, catalogue, nowMs: NOW_MS, targets: targetsOf(graph, bundle), trigger: undefined }, exchanges)
    return { ...found, isWired: dependsOnOneSource(compiled, catalogue) }
  }
  const [vault, markets] = [sources(['vault.example']), sources(HOSTS.slice(0, 3))]
  const shared = ['a.example', 'www.a.example', 'b.example']

  it.each<[string, Graph, string[], boolean]>([
    ['a median', feedOf(markets), [], false],
    ['two compared sources', feedOf(sources(HOSTS.slice(0, 2))), [], false],
    ['a factor', formulaOf('a * b', vault, markets), ['vault.example'], true],
    ['a factor behind a function', formulaOf('abs(a) * b', vault, markets), ['vault.example'], false],
    ['a factor in a narrow range', formulaOf('abs(a) * b', vault, markets, ['bound', { min: '83', max: '85' }]), ['vault.example'], false],
    ['a factor before a Jump limit', formulaOf('abs(a) * b', vault, markets, ['jump-limit', { percent: '1' }]), ['vault.example'], false],
    ['the lower of two', formulaOf('min(a, b)', sources(['d.example']), markets), ['d.example'], false],
    ['one provider’s two URLs', feedOf(sources(shared)), [], false],
  ])('%s', async (_, graph, deciding, isWired) => {
    expect(await trial(graph)).toEqual({ deciding, untried: [], isWired })
  })

  it('does not clear a source that gave no response', async () => {
    expect(await trial(feedOf(markets), { ...REPLIES, 'c.example/p': undefined })).toMatchObject({ untried: ['c.example'] })
    expect((await trial(feedOf(markets), {})).untried).toHaveLength(3)
  })

  it('moves the price and the book of a Price oracle’s only conversion market together', async () => {
    const config = { pair: 'TKN/USD', sources: ['gate', 'mexc'], minSources: 2, convertTether: true, rateSources: ['kraken'] }
    const graph = graphOf(
      { oracle: ['price-oracle', config], agree: ['median'], feed: ['feed-write'] },
      'trigger.run>oracle.run oracle.price>agree.value agree.value>feed.value',
    )
    const result = await stress(graph, {
      'api.kraken.com/0/public/Ticker?pair=USDTUSD': { error: [], result: { USDTUSD: { a: ['1'], b: ['1'], c: ['1'] } } },
      'api.gateio.ws/api/v4/spot/tickers?currency_pair=TKN_USDT': [{ currency_pair: 'TKN_USDT', last: '50' }],
      'api.mexc.com/api/v3/ticker/24hr?symbol=TKNUSDT': { symbol: 'TKNUSDT', lastPrice: '50', closeTime: NOW_MS },
    })
    expect(result.reached.map(({ value, guard }) => [value, guard])).toEqual([
      ['50000', undefined],
      ['0.05', undefined],
    ])
    expect(result.decidingSources).toEqual(['kraken.com'])
  })
})
