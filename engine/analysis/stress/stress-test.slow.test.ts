import { describe, expect, it } from 'vitest'
import { applyFix } from '../../../app/_editor/edit/apply-fix'
import { compile } from '../../workflow/compile/compile'
import type { ReachingCase, StressResult } from './result'
import { catalogue, graphOf, NOW_MS, type Nodes, stress } from './stress.fixture'
import { stressTest } from './stress-test'

const brief = ({ reached }: StressResult) => reached.map(({ corruption, value }) => `${corruption}: ${value}`)
const fetching = (url: string): Nodes[string] => ['http-fetch', { url: `https://${url}` }]
const selecting = (path: string): Nodes[string] => ['json-select', { path, as: 'decimal' }]
const READ = 'trigger.run>fetch.run fetch.body>select.json select.value>agree.value'
const single: Nodes = { fetch: fetching('a.example/p'), select: selecting('$.price'), agree: ['median'] }
const feed = graphOf({ ...single, feed: ['feed-write'] }, `${READ} agree.value>feed.value`)
const ticker = { price: '3000.5', volume: 12, time: NOW_MS / 1000 }

const oracle = (settings: object) => {
  const custom = ['a', 'b', 'c'].map((name) => ({ name, url: `https://fx.example/${name}`, path: '$.rate' }))
  return graphOf(
    {
      oracle: ['price-oracle', { pair: 'EUR/USD', sources: [], custom, minSources: 2, ...settings }],
      agree: ['median'],
      feed: ['feed-write'],
    },
    'trigger.run>oracle.run oracle.price>agree.value agree.value>feed.value',
  )
}
const rates = (more = {}) => ({
  'fx.example/a': { rate: 1.083, ...more },
  'fx.example/b': { rate: 1.0851 },
  'fx.example/c': { rate: 1.0857 },
})

const total = graphOf(
  {
    ...single,
    select: ['json-select', { path: '$.days[*].views', as: 'decimal', take: 'all' }],
    sum: ['list', { operation: 'sum' }],
    feed: ['feed-write'],
  },
  'trigger.run>fetch.run fetch.body>select.json select.value>sum.value sum.value>agree.value agree.value>feed.value',
)
const days = { days: [{ views: 1000 }, { views: 2000 }, { views: 7 }] }

const alert = (right: string) =>
  graphOf(
    {
      ...single,
      high: ['condition', { right }],
      tell: ['notify', { url: 'https://hooks.example.com/', message: 'The price is {{value}}.' }],
    },
    `${READ} agree.value>high.left high.true>tell.run agree.value>tell.value`,
  )

describe('outcomes', () => {
  it('measures a jump from the clean run’s value, and says so', async () => {
    const limited = graphOf(
      { ...single, limit: ['jump-limit'], gate: ['deviation'], feed: ['feed-write'] },
      `${READ} agree.value>limit.value limit.value>gate.value gate.value>feed.value gate.pass>feed.run`,
    )
    const replies = { 'a.example/p': { price: '3000.5' } }
    expect(brief(await stress(feed, replies))).toContain('zero: 0')
    const result = await stress(limited, replies)
    expect(brief(result)).toEqual([])
    expect(result.notes).toContainEqual(expect.stringContaining('does not check a deployment’s first value'))
  })

  it('reports each wrong number of a single source, and requests the source only once', async () => {
    const result = await stress(feed, { 'a.example/p': ticker })
    expect(brief(result)).toEqual(['weeks old: 3000.5', 'zero: 0', 'negative: -3000.5', '× 1000: 3000500', '÷ 1000: 3.0005'])
    expect(result).toMatchObject({ verdict: 'reached', same: 0, refused: 5, oneSource: true, limited: false, requests: 1 })
    expect(await stress(feed, { 'a.example/p': ticker })).toEqual(result)
  })

  it('does not age a reply without a timestamp, and says so', async () => {
    const { reached, notes } = await stress(feed, { 'a.example/p': { price: 1, founded: '2014-03-01' } })
    expect(reached.map(({ corruption }) => corruption)).not.toContain('weeks old')
    expect(notes.join()).toContain('no recent timestamp: a.example')
  })

  it('counts a median that moves to an honest neighbour as the same result', async () => {
    const result = await stress(oracle({}), rates())
    expect(result).toMatchObject({ verdict: 'safe', oneSource: true })
    expect(result.same).toBeGreaterThan(0)
  })

  it('accepts an honest neighbour that is far away, as gas prices are', async () => {
    const far = { 'fx.example/a': { rate: 9 }, 'fx.example/b': { rate: 11 }, 'fx.example/c': { rate: 13 } }
    expect((await stress(oracle({ maxSpread: '100' }), far)).verdict).toBe('safe')
  })

  it('finds two sources that are averaged while the third is down, and tells sources on one host apart', async () => {
    const { reached } = await stress(oracle({ maxSpread: '1000000' }), rates())
    expect(reached).toContainEqual(
      expect.objectContaining({ source: 'fx.example/c', corruption: '× 1000', down: 'fx.example/b', value: '543.3915' }),
    )
    expect(reached.filter(({ down }) => down === undefined)).toEqual([])
  })

  it('reports the old reply of a main source whose number is rounded', async () => {
    const nodes: Nodes = {
      ...single,
      backup: fetching('b.example/p'),
      second: selecting('$.price'),
      either: ['fallback'],
      round: ['round', { digits: 0 }],
      feed: ['feed-write'],
    }
    const sources = 'trigger.run>fetch.run fetch.body>select.json trigger.run>backup.run backup.body>second.json'
    const joined = 'select.value>either.value1 second.value>either.value2 either.value>agree.value'
    const graph = graphOf(nodes, `${sources} ${joined} agree.value>round.value round.value>feed.value`)
    const reply = { ...ticker, price: '20.12' }
    const { reached } = await stress(graph, { 'a.example/p': reply, 'b.example/p': reply })
    const old = reached.filter(({ corruption, down }) => corruption === 'weeks old' && down === undefined)
    expect(old).toMatchObject([{ source: 'a.example', value: '20' }])
  })

  it('reports a small item that is dropped from a sum', async () => {
    expect(brief(await stress(total, { 'a.example/p': days }))).toContain('item dropped: 3000')
  })

  it('reports a message that the clean run does not send', async () => {
    const { reached } = await stress(alert('4000'), { 'a.example/p': { price: 3000 } })
    expect(reached).toMatchObject([{ corruption: '× 1000', node: 'tell', value: '3000000', expected: null }])
  })

  it('counts a message about the failure as a refusal', async () => {
    const nodes: Nodes = {
      ...single,
      bound: ['bound', { min: '100', max: '9000' }],
      caught: ['on-failure'],
      feed: ['feed-write'],
      tell: ['notify', { url: 'https://hooks.example.com/', message: 'The price is out of bounds.' }],
      other: ['feed-write'],
      one: ['constant', { value: '1' }],
    }
    const wires = 'agree.value>bound.value bound.value>caught.value caught.value>feed.value caught.failed>tell.run one.value>other.value'
    expect((await stress(graphOf(nodes, `${READ} ${wires}`), { 'a.example/p': { price: 3000 } })).verdict).toBe('safe')
  })

  it.each([
    ['fails', feed, {}, 'The clean run fails.'],
    ['writes nothing', alert('999999999'), { 'a.example/p': { price: 3000 } }, 'writes and sends nothing'],
  ])('does not call a workflow safe whose clean run %s', async (_, graph, replies, reason) => {
    expect(await stress(graph, replies)).toMatchObject({ verdict: 'inconclusive', reason: expect.stringContaining(reason) })
  })

  it('tests a source whose output is pinned', async () => {
    const pinned = { pins: { fetch: { body: { price: 1 } } } }
    const request = async () => ({ status: 200, headers: {}, body: '{"price":2}', receivedAtMs: NOW_MS })
    const { reached } = await stressTest({ graph: feed, catalogue, http: { request }, nowMs: NOW_MS, given: pinned })
    expect(reached[0]?.expected).toBe('2')
  })

  it('corrupts the columns of a CSV reply', async () => {
    const nodes: Nodes = {
      ...single,
      fetch: ['http-fetch', { url: 'https://a.example/p', expect: 'text' }],
      csv: ['csv'],
      select: selecting('$[0].rate'),
    }
    const wires = 'trigger.run>fetch.run fetch.text>csv.value csv.value>select.json select.value>agree.value agree.value>feed.value'
    const result = await stress(graphOf({ ...nodes, feed: ['feed-write'] }, wires), { 'a.example/p': 'date,rate\n2026-11-21,1.5\n' })
    expect(brief(result)).toEqual(['weeks old: 1.5', 'zero: 0', 'negative: -1.5', '× 1000: 1500', '÷ 1000: 0.0015'])
    expect(result.reached[0]?.guard?.fix).toMatchObject({ brick: 'max-age', config: { path: '$[0].date' } })
  })

  it('corrupts a value that is read from a chain, but not the block header', async () => {
    const read = { chain: 'eip155:1', mode: 'balance', account: `0x${'11'.repeat(20)}`, block: 'finalized' }
    const graph = graphOf(
      { read: ['evm-read', read], agree: ['identical'], feed: ['feed-write'] },
      'trigger.run>read.run read.value>agree.value agree.value>feed.value',
    )
    const header = { number: '0x10', hash: `0x${'ab'.repeat(32)}`, timestamp: `0x${(NOW_MS / 1000).toString(16)}` }
    const request = async ({ body = '' }: { body?: string }) => {
      const result = body.includes('eth_getBalance') ? '0xde0b6b3a7640000' : header
      return { status: 200, headers: {}, body: JSON.stringify({ result }), receivedAtMs: NOW_MS }
    }
    const result = await stressTest({ graph, catalogue, http: { request }, nowMs: NOW_MS })
    expect(brief(result)).toEqual(['zero: 0', '× 1000: 1000', '÷ 1000: 0.001'])
    expect(result.reached[0]?.source).toBe('eip155:1')
  })

  it('finds the one field that matters among hundreds', async () => {
    const others = Object.fromEntries(Array.from({ length: 400 }, (_, index) => [`rate${index}`, index + 1]))
    const { reached, tried, limited } = await stress(feed, { 'a.example/p': { ...others, price: 5 } })
    expect(new Set(reached.map(({ field }) => field))).toEqual(new Set(['$.price']))
    expect(tried).toBe(9)
    expect(limited).toBe(false)
  })
})

describe('guards', () => {
  const nameOf = ({ source, corruption, field, down }: ReachingCase) => [source, corruption, field, down].join(' ')

  it.each([
    ['a single source', feed, { 'a.example/p': ticker }, ['bound', 'max-age']],
    ['a sum', total, { 'a.example/p': days }, ['bound', 'second-source']],
  ])('every finding of %s has a guard, which stops it when the editor applies it', async (_, graph, replies, kinds) => {
    const { reached } = await stress(graph, replies)
    expect([...new Set(reached.map(({ guard }) => guard?.kind))].sort()).toEqual(kinds)
    for (const [title, fix] of new Map(reached.map(({ guard }) => [guard?.fix.title, guard?.fix]))) {
      const guarded = fix && applyFix(graph, fix, catalogue)?.graph
      if (!guarded) throw new Error(`${title} cannot be applied.`)
      // A second source needs its URL before the graph compiles.
      expect(compile(guarded, catalogue).ok).toBe(fix.kind !== 'add-bricks')
      const nodes = guarded.nodes.map((node) =>
        node.config.url === '' ? { ...node, config: { ...node.config, url: 'https://b.example/p' } } : node,
      )
      const after = await stress({ ...guarded, nodes }, { ...replies, 'b.example/p': days })
      expect(after.tried).toBeGreaterThan(0)
      for (const finding of reached.filter(({ guard }) => guard?.fix.title === title))
        expect(after.reached.map(nameOf), title).not.toContain(nameOf(finding))
      if (fix.kind === 'add-bricks') expect(after).toMatchObject({ verdict: 'safe', oneSource: false })
    }
  })
})
