import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import type { HttpReply, HttpRequest } from '../../../bricks/kit'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { dryRunDeadlineMs } from './deadline'
import { dryCommittee } from './dry-committee'
import type { DryRunInput } from './dry-input'
import type { DryOptions } from './dry-options'
import { dryRun } from './dry-run'
import { withPinsOf } from './overrides'
import { sourcesOf } from './sources-of'

const NOW = 1_795_357_920_000
const catalogue = catalogueOf(bricks)

const feed: Graph = graphSchema.parse({
  format: 'phat.graph/1',
  name: 'Feed',
  nodes: [
    { id: 'press', brick: 'manual', version: 1, config: {}, position: { x: 0, y: 0 } },
    { id: 'fetch', brick: 'http-fetch', version: 1, config: { url: 'https://api.example.com/price' }, position: { x: 0, y: 0 } },
    { id: 'pick', brick: 'json-select', version: 1, config: { path: '$.price', as: 'decimal' }, position: { x: 0, y: 0 } },
    { id: 'agree', brick: 'median', version: 1, config: {}, position: { x: 0, y: 0 } },
    { id: 'round', brick: 'round', version: 1, config: {}, position: { x: 0, y: 0 } },
    { id: 'write', brick: 'feed-write', version: 1, config: {}, position: { x: 0, y: 0 } },
  ],
  wires: [
    { from: { node: 'press', port: 'run' }, to: { node: 'fetch', port: 'run' } },
    { from: { node: 'fetch', port: 'body' }, to: { node: 'pick', port: 'json' } },
    { from: { node: 'pick', port: 'value' }, to: { node: 'agree', port: 'value' } },
    { from: { node: 'agree', port: 'value' }, to: { node: 'round', port: 'value' } },
    { from: { node: 'round', port: 'value' }, to: { node: 'write', port: 'value' } },
  ],
  meta: {},
})

function run(options: DryOptions & Partial<Pick<DryRunInput, 'faults' | 'httpOf' | 'graph'>> = {}) {
  let asked = 0
  const answer = async (_: HttpRequest): Promise<HttpReply> => {
    asked++
    const headers = { 'content-type': 'application/json' }
    return { status: 200, headers, body: `{"price":3482.2,"at":${NOW},"id":1234567890}`, receivedAtMs: NOW }
  }
  const result = dryRun({
    graph: feed,
    catalogue,
    members: dryCommittee('test', 7),
    rosterSize: 23_000,
    seed: 'test',
    httpOf: () => ({ request: answer }),
    clock: { nowMs: () => NOW },
    tick: () => 0,
    ...options,
  })
  return result.then((ended) => ({ ...ended, asked }))
}

const first = <T>(list: readonly T[]): T => {
  const [found] = list
  if (found === undefined) throw new Error('The list is empty.')
  return found
}

describe('given values', () => {
  it('stand in for a brick, which is not run', async () => {
    const result = await run({ given: { pins: { fetch: { body: { price: 10.5 } } } } })
    expect(result).toMatchObject({ ok: true, asked: 0, agreed: { agree: { value: '10.5' } } })
    expect(first(result.observations).traces.fetch).toMatchObject({ state: 'ok', reason: 'Pinned.', outputs: { body: { price: 10.5 } } })
  })
  it('stand in for what was agreed, so that no agreement is needed there', async () => {
    const result = await run({ given: { pins: { agree: { value: '7' } } }, sources: { 'api.example.com': { fault: '451' } } })
    expect(result).toMatchObject({ ok: true, agreed: { agree: { value: '7' } } })
    expect(result.steps.agree).toMatchObject({ state: 'ok', reason: 'Pinned.' })
    expect(result.report?.slots[0]?.payload).toContain((7n * 10n ** 8n).toString(16))
  })
  it('stand in for a brick behind the agreement', async () => {
    const result = await run({ given: { pins: { round: { value: '9.00000000' } } } })
    expect(result.steps.round).toMatchObject({ outputs: { value: '9' }, reason: 'Pinned.' })
    expect(result.report?.slots[0]?.payload).toContain((9n * 10n ** 8n).toString(16))
  })
  it('replace what comes by wire, at every worker', async () => {
    const result = await run({ given: { inputs: { pick: { json: { price: '3.5' } } } } })
    expect(result).toMatchObject({ ok: true, agreed: { agree: { value: '3.5' } } })
    expect(result.steps.pick).toMatchObject({ inputs: { json: { price: '3.5' } } })
  })
  it('keep what each worker gave before, and run again what no longer fits', async () => {
    const before = await run()
    const kept = Object.fromEntries(
      before.observations.map(({ worker }, index) => [worker, { fetch: index < 6 ? { body: { price: 5 } } : { gone: true } }]),
    )
    const result = await run({ given: { kept } })
    expect(result.asked).toBe(1)
    expect(first(result.observations).traces.fetch).toMatchObject({ reason: 'Reused from the previous run.' })
    expect(result.agreed).toMatchObject({ agree: { value: '5' } })
  })
  it('start the run where the trigger’s input is pinned, if the trigger takes it', async () => {
    const pinned = await run({ given: { pins: { press: { input: { pressedAtMs: 5 } } } } })
    expect(pinned.steps.press).toMatchObject({ outputs: { time: 5 } })
    const wrong = await run({ given: { pins: { press: { input: { pressedAtMs: 'noon' } } } } })
    expect(wrong).toMatchObject({ ok: false, asked: 0 })
    expect(first(wrong.observations).traces.press).toMatchObject({ state: 'fault', fault: { code: 'bad_trigger' } })
  })
  it.each<[string, DryOptions['given'], string]>([
    ['of another type', { pins: { pick: { value: 'many' } } }, 'The value pinned to “value” of pick is not of type decimal.'],
    ['of no port', { pins: { pick: { price: '1' } } }, 'pick has no output “price”.'],
    ['typed for no port', { inputs: { pick: { price: '1' } } }, 'pick has no input “price”.'],
    ['typed of another type', { inputs: { agree: { value: true } } }, 'The value entered for “value” of agree is not of type decimal.'],
  ])('are refused when they are %s, and nothing runs', async (_, given, message) => {
    const result = await run({ ...(given ? { given } : {}) })
    expect(result).toMatchObject({ ok: false, asked: 0, observations: [], reason: { code: 'given_unfit', message } })
    expect(Object.values(result.steps)).toMatchObject([{ state: 'fault', fault: { code: 'given_unfit' } }])
  })
  it('for a brick that is not in the workflow stand for nothing', async () => {
    expect(await run({ given: { pins: { gone: { value: '1' } } } })).toMatchObject({ ok: true, asked: 7 })
  })
  it('of the graph never reach its bundle; only who asks for a dry run adds them', async () => {
    const pinned = { ...feed, meta: { ...feed.meta, pins: { fetch: { body: { price: 1 } } } } }
    const bundleOf = (graph: Graph) => {
      const { compiled } = compile(graph, catalogue)
      return compiled && makeBundle(compiled).text
    }
    expect(bundleOf(pinned)).toBe(bundleOf(feed))
    expect(await run({ graph: pinned })).toMatchObject({ asked: 7, agreed: { agree: { value: '3482.2' } } })
    expect(withPinsOf(pinned, { pins: { pick: { value: '2' } } })).toEqual({
      pins: { fetch: { body: { price: 1 } }, pick: { value: '2' } },
    })
  })
})

describe('an end', () => {
  it('in the head leaves out all that the brick does not need, and seeks no agreement', async () => {
    const result = await run({ until: 'fetch' })
    expect(result).toMatchObject({ ok: false, stoppedAt: 'fetch', reason: { code: 'stopped' }, report: null, agreed: {} })
    expect(Object.keys(result.steps).sort()).toEqual(['fetch', 'press'])
    expect(result.observations.map(({ judged }) => judged)).toEqual(Array(7).fill('inlier'))
  })
  it('at an agree brick agrees there, and goes no further', async () => {
    const result = await run({ until: 'agree' })
    expect(result).toMatchObject({ stoppedAt: 'agree', agreed: { agree: { value: '3482.2' } }, quorum: { got: 7 }, report: null })
    expect(result.steps.round).toBeUndefined()
  })
  it('behind it goes up to the brick and reports nothing', async () => {
    const result = await run({ until: 'round' })
    expect(result).toMatchObject({ ok: false, stoppedAt: 'round', report: null, steps: { round: { state: 'ok' } } })
    expect(result.steps.write).toBeUndefined()
  })
  it('at a brick that is not there is refused', async () => {
    expect(await run({ until: 'gone' })).toMatchObject({ ok: false, asked: 0, reason: { code: 'until_unknown' } })
  })
})

describe('sources that misbehave', () => {
  const faultOf = async (fault: '429' | '451' | 'html' | 'slow') => {
    const { observations, asked } = await run({ sources: { 'api.example.com': { fault } } })
    return { asked, code: first(observations).traces.fetch?.fault?.code }
  }
  it('give the faults that such sources give, and are not asked', async () => {
    expect(await faultOf('429')).toEqual({ asked: 0, code: 'http_rate_limited' })
    expect(await faultOf('451')).toEqual({ asked: 0, code: 'http_blocked_region' })
    expect(await faultOf('html')).toEqual({ asked: 0, code: 'not_json' })
    expect(await faultOf('slow')).toEqual({ asked: 0, code: 'http_timeout' })
  })
  it('hit as many members as they are told to, the same for the same seed', async () => {
    const hit = async () => {
      const { observations } = await run({ sources: { 'api.example.com': { fault: '451', workers: 2 } } })
      return observations.flatMap(({ worker, traces }) => (traces.fetch?.state === 'fault' ? [worker] : []))
    }
    expect(await hit()).toHaveLength(2)
    expect(await hit()).toEqual(await hit())
  })
  it('are stale by an hour, their prices kept', async () => {
    const result = await run({ sources: { 'api.example.com': { fault: 'stale' } } })
    expect(result).toMatchObject({ ok: true, asked: 7 })
    expect(first(result.observations).traces.fetch?.outputs.body).toEqual({ price: 3482.2, at: NOW - 3_600_000, id: 1234567890 })
  })
  it('are listed for a compiled graph, markets of the demo market one by one', () => {
    const list = (config: Record<string, unknown>, brick: string) => {
      const nodes = feed.nodes.filter(({ id }) => id === 'press' || id === 'fetch')
      const drawn = nodes.map((node) => (node.id === 'fetch' ? { ...node, brick, config } : node))
      const { compiled } = compile(graphSchema.parse({ ...feed, nodes: drawn, wires: feed.wires.slice(0, 1) }), catalogue)
      return compiled ? sourcesOf(compiled, catalogue) : undefined
    }
    expect(list({ url: 'https://api.example.com/price' }, 'http-fetch')).toEqual([
      { name: 'api.example.com', label: 'api.example.com', kind: 'http', nodes: ['fetch'] },
    ])
    const markets = list({ pair: 'ETH/USD', demo: true, sources: ['coinbase', 'kraken'], minSources: 1 }, 'price-oracle')
    expect(markets?.map(({ name, label }) => [name, label])).toEqual([
      ['market.demo.invalid/coinbase', 'Coinbase'],
      ['market.demo.invalid/kraken', 'Kraken'],
    ])
  })
})

describe('members that sign two observations', () => {
  it('are convicted by both and left out', async () => {
    const result = await run({ faults: { equivocate: 2 } })
    expect(result).toMatchObject({ ok: true, quorum: { got: 5 } })
    const convicted = result.observations.filter(({ judged }) => judged === 'equivocated')
    expect(convicted).toHaveLength(2)
    expect(first(convicted).conflicting?.signature).not.toBe(first(convicted).signature)
    expect(first(convicted).conflicting?.values).not.toEqual(first(convicted).values)
  })
  it('are too many with three of seven', async () => {
    expect(await run({ faults: { equivocate: 3 } })).toMatchObject({ ok: false, reason: { code: 'agreement_shortfall' } })
  })
})

describe('news of a dry run', () => {
  it('tells each step of the head at each worker, and of the tail once', async () => {
    const news: [string, number][] = []
    const counts = new Map<string, number>()
    await run({
      onStep: ({ worker, node, trace }) => {
        const key = `${node} ${worker ? 'worker' : 'all'} ${trace.state}`
        counts.set(key, (counts.get(key) ?? 0) + 1)
      },
    })
    news.push(...counts)
    expect(Object.fromEntries(news)).toEqual({
      'press worker ok': 7,
      'fetch worker ok': 7,
      'pick worker ok': 7,
      'agree worker ok': 7,
      'agree all ok': 1,
      'press all ok': 1,
      'round all ok': 1,
      'write all ok': 1,
    })
  })
})

it('a dry run waits for its bricks’ time limit and 15 s, but not longer than a report is valid', () => {
  expect([dryRunDeadlineMs(10_000), dryRunDeadlineMs(900_000), dryRunDeadlineMs(10_000, 20_000)]).toEqual([25_000, 600_000, 20_000])
})
