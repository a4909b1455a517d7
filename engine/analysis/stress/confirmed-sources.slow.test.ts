import { describe, expect, it } from 'vitest'
import type { PortRef } from '../../workflow/graph/graph'
import { type AddBrick, drawSource, proposeSource, type SourceChoices, withSource } from '../../workflow/source'
import type { StressResult } from './result'
import { graphOf, NOW_MS, type Nodes, stress } from './stress.fixture'

interface Source {
  body: unknown
  choices?: SourceChoices
  /** The response on which the source was confirmed, if it is not `body`. */
  sample?: unknown
}

/** Builds a feed with Sources, or with separate bricks, and stresses it. The feed of a score has no decimals, so it refuses a fraction. */
function stressSources(sources: readonly Source[], { hasGuards = true, writesOnce = true, isWired = false } = {}) {
  const nodes: Nodes = {}
  const wires: string[] = []
  const add: AddBrick = (brick, config, inputs) => {
    const id = `${brick}-${Object.keys(nodes).length}`
    nodes[id] = [brick, config]
    for (const [port, from] of Object.entries(inputs)) wires.push(`${from.node}.${from.port}>${id}.${port}`)
    return { id, port: (port) => ({ node: id, port }) }
  }
  const through = (value: PortRef, brick: string, config = {}) => add(brick, config, { value }).port('value')
  const confirmedSources = sources.map(({ body, sample = body, choices = {} }, at) => {
    const text = typeof sample === 'string' ? sample : JSON.stringify(sample)
    const { response, confirmed, guards, questions, fault } = proposeSource(text, choices, { nowMs: NOW_MS })
    if (!response || !confirmed || fault || questions.length > 0) throw new Error(JSON.stringify({ fault, questions }))
    const request = { url: `https://s${at}.example/`, retries: 0 }
    return { request, format: response.format, confirmed, guards: hasGuards ? guards : {} }
  })
  const run = { node: 'trigger', port: 'run' }
  const waits = sources.some(({ choices }) => choices?.when)
  function drawWired() {
    const values = confirmedSources.map((source) => drawSource(add, run, source).value)
    if (values.length === 1) return values[0]
    const merge = add(
      'merge',
      { give: 'list', count: values.length },
      Object.fromEntries(values.map((value, at) => [`value${at + 1}`, value])),
    )
    return through(merge.port('value'), 'list', { operation: 'median', convention: 'mean-of-two', minItems: 2, fillValues: 'keep' })
  }
  const settings = confirmedSources.reduce((all, source) => withSource(all, source), {})
  const median = isWired || waits ? drawWired() : add('sources', settings, { run }).port('value')
  const agreed = waits ? through(through(median, 'identical'), 'when-present') : through(median, 'median')
  through(waits && writesOnce ? through(agreed, 'once') : agreed, 'feed-write', { decimals: waits ? 0 : 8 })
  return stress(graphOf(nodes, wires.join(' ')), Object.fromEntries(sources.map(({ body }, at) => [`s${at}.example/`, body])))
}

const brief = ({ reached }: StressResult) => reached.map(({ corruption, value }) => `${corruption}: ${value}`)

const time = new Date(NOW_MS - 20_000).toISOString()
const ticker: Source = { body: { symbol: 'ETH-USD', price: '3000.5', time }, choices: { value: '$.price' } }
const untimed: Source = { body: { accounts: { exchangeRate: 3002.25 } } }
const nested: Source = { body: { data: [{ pair: 'ETHUSD', last: 3001, ts: NOW_MS - 5000 }] }, choices: { value: '$.data[0].last' } }
const created: Source = { body: { price: 3000.5, created_at: time }, choices: { value: '$.price', time: ['$.created_at'] } }
const wallets: Source = { body: 'Wallet,Balance\nHot,500.25\nCold,300.5\nCustody,200\nTotal,1000.75\n' }
const series: Source = {
  body: 'Date;Rate\n2026-11-19;1 083,5\n2026-11-20;1 085,25\n2026-11-21;1 084,75\n',
  choices: { value: '$[*].Rate', take: 'newest' },
}
const xml: Source = { body: '<Cube time="2026-11-20"><Rate currency="USD">1.1712</Rate><Rate currency="JPY">170.2</Rate></Cube>' }
const page: Source = {
  body: '<html><table><tr><th>Code<th>Rate<th>Date</tr><tr><td>USD<td>605.52<td>2026-11-21</tr><tr><td>EUR<td>655.96<td>2026-11-21</tr></table></html>',
  choices: { value: '$[0].Rate' },
}
const score: Source = {
  body: { status: 'FINISHED', utcDate: time, score: { home: 2, away: 1 } },
  sample: { status: 'TIMED', utcDate: time, score: { home: null, away: null } },
  choices: { value: '$.score.home', as: 'decimal', when: { '$.status': 'FINISHED' } },
}

describe('with the proposed guards', () => {
  it.each<[string, Source[], string[] | undefined]>([
    ['a JSON source with a time', [ticker], undefined],
    ['a JSON source whose time has an unusual name', [created], undefined],
    ['a JSON source without a time', [untimed], ['old data']],
    ['a median of three differently shaped APIs', [ticker, untimed, nested], ['old data from 1 of 3 sources']],
    ['a CSV sum with a total row', [wallets], ['old data']],
    ['an XML source', [xml], undefined],
    ['a table in a web page', [page], undefined],
    ['JSON inside a string', [{ body: { time, prices: '["0.62","0.38"]' } }], undefined],
  ])('nothing gets through %s', async (_, sources, untested) => {
    const result = await stressSources(sources)
    expect(brief(result)).toEqual([])
    expect(result).toMatchObject({ verdict: 'safe', oneSource: sources.length === 1 })
    expect(result.untested).toEqual(untested)
    expect(result.refused).toBeGreaterThan(8)
  })

  it('a plausible wrong number gets through a median that compares nothing, once a source is lost', async () => {
    const { reached } = await stressSources([ticker, untimed, nested], { isWired: true })
    expect(reached.map(({ guard }) => guard?.fix.kind)).toEqual(Array(6).fill('use-sources'))
    expect(reached).toContainEqual(
      expect.objectContaining({ source: 's2.example', corruption: '× 3', down: 's1.example', value: '6001.75' }),
    )
  })

  it('a median of two unlike numbers does not pass', async () => {
    expect((await stressSources([ticker, { body: { silver: 31.2 } }], { isWired: true })).verdict).toBe('reached')
  })

  it('only the day before gets through a daily CSV file, because a dropped row looks like one that is not published yet', async () => {
    const result = await stressSources([series])
    expect(brief(result)).toEqual(['item dropped: 1085.25'])
    expect(result.oneSource).toBe(true)
  })

  it.each([
    ['before', score],
    ['after', { body: { status: 'FINISHED', result: 2 }, choices: { value: '$.result', when: { '$.status': 'FINISHED' } } }],
  ])('only a score of 0 gets through a result that was confirmed %s the match, as the risk of one source', async (_, source) => {
    const result = await stressSources([source])
    expect(brief(result)).toEqual(['zero: 0'])
    expect(result.reached[0]?.guard?.kind).not.toBe('bound')
    expect(result).toMatchObject({ oneSource: true, notes: [expect.stringContaining('a final result')] })
  })
})

describe('without guards', () => {
  it.each([
    ['JSON', ticker],
    ['JSON with an unusual name', created],
    ['CSV', series],
    ['XML', xml],
  ])('the value and the time of %s are corrupted, and the guards leave the confirmation as it is', async (_, source) => {
    const { reached } = await stressSources([source], { hasGuards: false, isWired: true })
    const guardOf = (name: string) => reached.find(({ corruption }) => corruption === name)?.guard
    expect(['zero', '× 1000'].map((name) => guardOf(name)?.kind)).toEqual(['bound', 'bound'])
    expect(guardOf('weeks old')?.fix).toEqual(
      expect.objectContaining({
        brick: 'max-age',
        extraWire: { from: { node: expect.any(String), port: 'time' }, port: 'time', settings: {} },
      }),
    )
  })

  it('the only source of Sources gets a max age in its own entry, and a hold after the agreement', async () => {
    const { reached } = await stressSources([ticker], { hasGuards: false })
    expect([...new Set(reached.map(({ guard }) => guard?.fix.title))]).toEqual([
      'Give s0.example a max age of 1\u00a0h',
      'Add a Jump limit that holds values outside 300 to 31000 after median-1',
    ])
  })

  it('an old value that is written again and again is found, and gets no age guard that would fail while it is awaited', async () => {
    const { reached } = await stressSources([score], { writesOnce: false })
    expect(reached.filter(({ corruption }) => corruption === 'weeks old').map(({ guard }) => guard)).toEqual([undefined])
  })
})
