import { describe, expect, it } from 'vitest'
import { brickLayoutOf } from '@/app/_graph/brick-layout'
import { bundleOf } from '@/engine/analysis/rehearse/record.fixture'
import { catalogue, NOW_MS, stress } from '@/engine/analysis/stress/stress.fixture'
import { compile, dryCommittee, dryRun, findBrick, type Graph } from '@/engine/core'
import { maxSkipMsOf } from '@/engine/protocol/health/write-schedule'
import { drawSource, MAX_SOURCES, sourcesIn } from '@/engine/workflow/source'
import { peersOf, refuseSource } from '../source/list/peers'
import { findSources } from './find-sources'
import { confirmedAnswer, startGuide } from './guide.fixture'
import { RowDrawing } from './row-drawing'
import { describeGuards, warnAboutSources } from './source-notes'

type Replies = Record<string, unknown>

const time = new Date(NOW_MS - 5_000).toISOString()
const PRICES: Replies = {
  'a.example/eth': { symbol: 'ETHUSD', price: '3001.5', time: NOW_MS - 2_000 },
  'b.example/eth': {
    data: [
      { pair: 'BTC-USD', last: 90_000, at: time },
      { pair: 'ETH-USD', last: 3003.25, at: time },
    ],
  },
  'c.example/eth': { ethereum: { usd: 2999.75, last_updated_at: NOW_MS / 1000 - 30 } },
}
const match = (status: string, home: number | null) => ({ status, score: { home, text: home === null ? null : `${home}-1` } })
const when = { '$.status': 'FINISHED' }
const RESERVES = 'Wallet,Balance\nHot,50\nCold,30\nCustody,20\nTotal,100\n'

function start() {
  const guide = startGuide()
  guide.answer('At an interval')
  return guide
}

function withThreePrices() {
  const guide = start()
  for (const [url, reply] of Object.entries(PRICES)) guide.confirm(url, reply, url.startsWith('b') ? { value: '$.data[1].last' } : {})
  return guide
}

function sourcesOf(graph: Graph) {
  const found = findSources(graph)
  if (!found) throw new Error('The graph has no confirmed source.')
  return found
}

/** Dry-runs a graph, and returns the value that reaches its last brick, or else how the run ended. */
async function run(graph: Graph, replies: Replies): Promise<unknown> {
  const request = async ({ url }: { url: string }) => {
    const reply = replies[url.replace('https://', '')]
    const body = typeof reply === 'string' ? reply : JSON.stringify(reply ?? {})
    return { status: reply === undefined ? 404 : 200, headers: {}, body, receivedAtMs: NOW_MS }
  }
  const committee = { members: dryCommittee('guide', 4), rosterSize: 1000, seed: 'guide' }
  const result = await dryRun({
    graph,
    catalogue,
    ...committee,
    httpOf: () => ({ request }),
    clock: { nowMs: () => NOW_MS },
    tick: () => 0,
  })
  const last = result.steps[graph.nodes.at(-1)?.id ?? '']
  return last?.state === 'ok' ? (last.inputs.value ?? last.inputs) : `${result.ok ? 'skipped' : 'failed'}: ${result.reason?.message}`
}

async function expectSafe(graph: Graph, replies: Replies, plausible: string[] = []) {
  expect(compile(graph, catalogue, { deploying: true }).diagnostics).toEqual([])
  const { reached, tried } = await stress(graph, replies)
  expect(reached.map(({ field, corruption, value }) => `${field} ${corruption}: ${value}`)).toEqual(plausible)
  expect(tried).toBeGreaterThan(0)
}

describe('the guide builds, without a warning and so that no detectable corruption gets through,', () => {
  it('the median of three sources, which survives the loss of one but not of two', async () => {
    const guide = withThreePrices()
    guide.answer('Always', 'A price feed')
    expect(await run(guide.graph(), PRICES)).toBe('3001.5')
    expect(await run(guide.graph(), { ...PRICES, 'a.example/eth': undefined })).toBe('3001.5')
    expect(await run(guide.graph(), { 'a.example/eth': PRICES['a.example/eth'] })).toMatch(/^failed/)
    await expectSafe(guide.graph(), PRICES)
  })

  it('a final score that waits while it is null, and may be 0', async () => {
    const guide = start()
    guide.confirm('m.example/v', match('FINISHED', 2), { value: '$.score.home', when, final: true })
    guide.answer('A price feed')
    expect(await run(guide.graph(), { 'm.example/v': match('TIMED', null) })).toMatch(
      /^skipped: .*Gold is waiting until status is FINISHED\./,
    )
    expect(await run(guide.graph(), { 'm.example/v': match('FINISHED', 0) })).toBe('0')
    expect(maxSkipMsOf(bundleOf(guide.graph()).content, catalogue)).toBeNull()
    // A wrong 0 looks like a real score, so only a second source can stop it.
    await expectSafe(guide.graph(), { 'm.example/v': match('FINISHED', 2) }, ['$.score.home zero: 0'])
  })

  it('the sum of a file with a total row', async () => {
    const guide = start()
    guide.confirm('r.example/v', RESERVES)
    guide.answer('Always', 'A price feed')
    expect(await run(guide.graph(), { 'r.example/v': RESERVES })).toBe('100')
    await expectSafe(guide.graph(), { 'r.example/v': RESERVES })
  })
})

describe('“only when”', () => {
  it.each(['My own contract', 'A message'])('brings a result in text to “%s”', async (write) => {
    const guide = start()
    guide.confirm('m.example/v', match('FINISHED', 2), { value: '$.score.text', when, final: true })
    expect(guide.offers()).toEqual(['My own contract', 'A message'])
    guide.answer(write)
    guide.set('notify', { url: 'https://own.test/hook' })
    expect(guide.errors()).toEqual([])
    expect(await run(guide.graph(), { 'm.example/v': match('FINISHED', 2) })).toBe('2-1')
  })

  it('keeps the Median and the age guard of a live number, and skips its runs meanwhile', async () => {
    const quote = (status: string) => ({ 'q.example/v': { status, price: 12.5, time } })
    const guide = start()
    guide.confirm('q.example/v', quote('closed')['q.example/v'], { when: { '$.status': 'open' }, final: false })
    guide.answer('It did not jump', 'It moved, or time is up', 'A price feed')
    expect(guide.config('sources')).toMatchObject({ sources: [{ guards: { maxAgeMs: expect.any(Number) } }] })
    expect(await run(guide.graph(), quote('open'))).toBe('12.5')
    expect(await run(guide.graph(), quote('closed'))).toMatch(/^skipped/)
  })

  it('warns while the sources without a condition could write alone', () => {
    const guide = start()
    const warnings = () => warnAboutSources(guide.graph(), sourcesOf(guide.graph()))
    guide.confirm('a.example/v', { status: 'open', price: 2.5 }, { when: { '$.status': 'open' }, final: false })
    guide.confirm('b.example/v', { price: 2.5 })
    expect(warnings()).toEqual([])
    guide.confirm('c.example/v', { price: 2.5 })
    expect(warnings()).toEqual([expect.stringContaining('2 sources have no condition')])
    expect(guide.offers()).toContain('Only when a field equals…')
  })
})

describe.each(['My own contract', 'A message'])('both numbers of a score reach “%s” together, from one response,', (write) => {
  const sides = (home: unknown, away: unknown) => [
    { name: 'home', score: home },
    { name: 'away', score: away },
  ]
  it.each<[string, string, (home: unknown, away: unknown) => unknown]>([
    ['$.data.home', '$.data.away', (home, away) => ({ home, away })],
    ['$.data.home.goals', '$.data.away.goals', (home, away) => ({ home: { goals: home }, away: { goals: away } })],
    ['$.data[0].score', '$.data[1].score', sides],
  ])('at %s and %s', async (value, second, shape) => {
    const reply = (status: string, home: unknown, away: unknown) => ({ 'm.example/v': { status, data: shape(home, away) } })
    const guide = start()
    guide.confirm('m.example/v', reply('IN_PLAY', 1, 1)['m.example/v'], { value, when, final: true }, second)
    expect(guide.offers()).toEqual(['My own contract', 'A message'])
    guide.answer(write)
    guide.set('notify', { url: 'https://own.test/hook' })
    const graph = guide.graph()
    expect(compile(graph, catalogue).diagnostics).toEqual([])
    expect(graph.nodes.filter(({ brick }) => brick === 'http-fetch')).toHaveLength(1)
    expect(guide.wires()).toContain(`once.value → ${graph.nodes.at(-1)?.id}.home`)
    if (write === 'My own contract') expect(guide.config('contract-write')?.decimalsOf).toEqual({ home: 0, away: 0 })
    expect(await run(graph, reply('IN_PLAY', 1, 1))).toMatch(/^skipped/)
    expect(await run(graph, reply('FINISHED', 3, null))).toMatch(/^failed/)
    expect(await run(graph, reply('FINISHED', 3, 0))).toEqual({ home: '3', away: '0' })
  })
})

it.each([
  ['Untitled 2', 'Gold'],
  ['Metals', 'Metals'],
])('builds five bricks in the workflow “%s”, and names the value and its feed', (title, expected) => {
  const guide = startGuide({ ...start().graph(), name: title })
  for (const host of 'abc') guide.confirm(`${host}.example/v`, { price: 2650.5 })
  guide.answer('It moved, or time is up', 'A price feed')
  const { name, nodes, meta } = guide.graph()
  expect(nodes.map(({ brick }) => brick)).toEqual(['interval', 'sources', 'median', 'deviation', 'feed-write'])
  expect([name, guide.config('sources')?.name, guide.config('feed-write')?.description]).toEqual([expected, 'Gold', 'Gold'])
  expect(Object.keys(meta.samples ?? {})).toHaveLength(3)
})

it('takes both numbers of a score that is -1 until its match has ended', async () => {
  const event = (event_status: string, home_points_scored: number, away_points_scored: number) => ({
    event_status,
    home_points_scored,
    away_points_scored,
  })
  const guide = start()
  const choices = { value: '$.home_points_scored', when: { '$.event_status': 'completed' }, final: true }
  guide.confirm('m.example/v', event('scheduled', -1, -1), choices, '$.away_points_scored')
  guide.answer('My own contract')
  expect(await run(guide.graph(), { 'm.example/v': event('completed', 94, 127) })).toEqual({
    home_points_scored: '94',
    away_points_scored: '127',
  })
})

it('finishes a workflow that an earlier release began with a brick for each step', async () => {
  const drawing = new RowDrawing(start().graph(), catalogue)
  const { source } = confirmedAnswer('a.example/eth', PRICES['a.example/eth'])
  drawing.add('median', {}, { value: drawSource(drawing.add, { node: 'interval', port: 'run' }, source).value })
  const guide = startGuide(drawing.graph)
  guide.answer('It moved, or time is up', 'A price feed')
  expect(await run(guide.graph(), PRICES)).toBe('3001.5')
})

describe('another source', () => {
  it('can be added after the write, up to the limit, and no bricks overlap', () => {
    const guide = withThreePrices()
    guide.answer('It moved, or time is up', 'A price feed')
    guide.set('sources', { minSources: 3 })
    for (let count = 3; count < MAX_SOURCES; count++) guide.confirm('r.example/v', RESERVES)
    const graph = guide.graph()
    expect(sourcesOf(graph).config.sources).toHaveLength(MAX_SOURCES)
    expect(sourcesOf(graph).config.minSources).toBe(3)
    expect(guide.errors()).toEqual([])
    const views = compile(graph, catalogue).nodes
    const boxes = graph.nodes.map((node) => ({
      ...node.position,
      ...brickLayoutOf(node, findBrick(catalogue, node.brick, node.version), views[node.id], { inputs: [], outputs: [] }, true),
    }))
    const overlaps = boxes.flatMap((a, at) =>
      boxes.slice(0, at).filter((b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height),
    )
    expect(overlaps).toEqual([])
  })

  it('is refused if it has another unit or is no number, and is noted if its value is far off', () => {
    const guide = start()
    guide.confirm('a.example/v', { price: 3000 }, { unit: 'USD' })
    const refusal = (body: unknown, choices = {}) =>
      refuseSource(confirmedAnswer('b.example/v', body, choices).source, peersOf(guide.graph(), sourcesOf(guide.graph())))
    expect(refusal({ price: 2800 }, { unit: 'EUR' })).toMatch(/in EUR, but the other sources are in USD/)
    expect(refusal({ price: 'high' }, { value: '$.price' })).toMatch(/a text or a flag cannot join/)
    expect(refusal({ price: 3010 })).toBeUndefined()
    guide.confirm('b.example/v', { price: 3010 })
    expect(warnAboutSources(guide.graph(), sourcesOf(guide.graph()))[0]).toBeUndefined()
    guide.confirm('c.example/v', { price: 300_500 })
    expect(warnAboutSources(guide.graph(), sourcesOf(guide.graph()))[0]).toContain('far apart: 3,000; 3,010; 300,500')
    guide.answer('Always', 'A price feed')
    expect(guide.errors()).toEqual([])
  })
})

it('names the guards that it added, and a source without a time', () => {
  const guide = start()
  guide.confirm('a.example/v', { price: 3000, time })
  guide.confirm('b.example/v', { price: 3000 })
  expect(sourcesIn(sourcesOf(guide.graph()).config).map((source) => source && describeGuards(source))).toEqual([
    'Added a max age of 1\u00a0h and a proposed range of 600 to 15000.',
    'Added a proposed range of 600 to 15000. This source has no time, so a stale value is not noticed.',
  ])
})

it('offers the jump limit only for a value that stays above 0', () => {
  const offers = (body: unknown) => {
    const guide = start()
    guide.confirm('a.example/v', body)
    return guide.offers().includes('It did not jump')
  }
  expect([offers({ price: 3 }), offers({ temperature: 3 })]).toEqual([true, false])
})
