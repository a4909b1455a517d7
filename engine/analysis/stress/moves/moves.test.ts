import { expect, test } from 'vitest'
import { findGaps } from '../gaps'
import { createJudge } from '../judge'
import { describeTolerated } from '../prices/notes'
import { ENTRIES, priceFeedOf, priceSources } from '../prices/prices.fixture'
import { isOnlyRate } from '../prices/rate'
import { sourceRolesOf } from '../prices/source-roles'
import { feedOf, recorded, runnerOf } from '../recorded.fixture'
import { catalogue, graphOf } from '../stress.fixture'
import { beforeTrial } from '../try-sources'
import { findDecidingProviders } from './deciding-sources'
import { groupEvents, summarizeEvents } from './describe-events'
import { tryTrueEvents } from './true-events'

const { vault, curve, invertedFeed } = ENTRIES
const IN_ETH = { pair: 'TKN/ETH' }

const crash = { factors: { crash: [0.15, 0.15] }, maxLost: 1 }

test.each([
  [['bound', { min: '1' }], 'followed', '12'],
  [['bound', { min: '16' }], 'missed', '80'],
  [['bound', { min: '16', outside: 'clamp' }], 'missed', '16'],
  [['jump-limit', { percent: '50' }], 'held', '80'],
  [['ewma'], 'late', expect.stringMatching(/^12\./)],
])('behind %j, a crash from 80 to 12 is %s', async (guard, outcome, value) => {
  const [event, ...others] = await tryTrueEvents(...(await recorded(feedOf('a', guard))), crash)
  expect([event, others]).toMatchObject([{ outcome, value, providers: 1 }, []])
  expect(event.cause?.node).toBe(outcome === 'followed' ? undefined : 'guard')
})

test('a crash is also tried with a lost source, and a vault’s rate is not expected to rally', async () => {
  const events = await tryTrueEvents(...(await recorded(feedOf('abc'))), crash)
  expect(events).toMatchObject([
    { outcome: 'followed', providers: 3 },
    { outcome: 'followed', providers: 2, lost: 'a' },
  ])
  const ofVault = await tryTrueEvents(...(await recorded(priceFeedOf([vault], IN_ETH), priceSources().request)))
  expect(ofVault.map(({ event, outcome }) => `${event} ${outcome}`)).toEqual(['crash followed', 'depeg followed'])
})

test.each([
  [300_000, 'TKN/USD', { outcome: 'followed' }],
  [
    3_600_000,
    'TKN/USD',
    { outcome: 'late', delayMs: 3_600_000, cause: { node: 'trigger', remedy: expect.stringContaining('every minute') } },
  ],
  [3_600_000, undefined, { outcome: 'followed' }],
])('a run every %d ms counts towards the delay of a market price, and of no other number: %s', async (everyMs, pair, expected) => {
  const graph = feedOf('abc')
  const changes = {
    trigger: { brick: 'interval', version: 1, config: { everyMs } },
    read: { config: { ...graph.nodes[1].config, ...(pair && { pair }) } },
  }
  const nodes = graph.nodes.map((node) => ({ ...node, ...changes[node.id] }))
  const [event] = await tryTrueEvents(...(await recorded({ ...graph, nodes })), crash)
  expect(event).toMatchObject({ value: '12', ...expected })
})

test.each([
  ['an only source', feedOf('a'), ['a.example']],
  ['an only source in a narrow range', feedOf('a', ['bound', { min: '79', max: '81' }]), ['a.example']],
  ['two compared sources', feedOf('ab'), []],
])('a trial finds who can move the value of %s', async (_, graph, deciding) => {
  expect(await findDecidingProviders(...(await recorded(graph)), [])).toEqual(deciding)
})

test('before a trial, the wiring convicts an only provider, also of a quote currency, and clears none', () => {
  const known = (graph) => beforeTrial(runnerOf(graph).bundle, catalogue)
  expect(known(feedOf('a'))).toEqual({ deciding: ['a.example'], untried: [] })
  expect(known(feedOf('ab'))).toEqual({ deciding: [], untried: ['a.example', 'b.example'] })
  const oracle = ['price-oracle', { pair: 'TKN/USD', sources: ['gate', 'mexc'], minSources: 2, convertTether: true }, 4]
  const wires = 'trigger.run>oracle.run oracle.price>agree.value agree.value>feed.value'
  expect(known(graphOf({ oracle, agree: ['median'], feed: ['feed-write'] }, wires)).deciding).toEqual(['kraken.com'])
})

test('the checklist is told which contracts are pools, and which rates are those of vaults', () => {
  const steps = [curve, vault, { ...vault, call: 'getRate()', argument: undefined }, invertedFeed].map((entry, id) => {
    return { id: `n${id}`, brick: 'sources', version: 2, part: 'head', inputs: {}, config: { ...IN_ETH, sources: [entry] } }
  })
  const { contracts } = sourceRolesOf({ plan: { steps } }, catalogue)
  expect(contracts.map(({ kind, isVault }) => `${kind} ${isVault}`)).toEqual(['pool false', 'rate true', 'rate false', 'feed false'])
})

test('events are counted and listed with the worst first, and blame a lost source only if they need one', () => {
  const cause = { node: 'guard', reason: '', remedy: '' }
  const event = (outcome: string, more = {}) => ({ event: 'crash', node: 'feed', value: '80', outcome, cause, ...more })
  const followed = event('followed', { cause: undefined })
  const events = [followed, event('late', { delayMs: 60_000, lost: 'a' }), event('missed', { lost: 'b' }), event('missed')]
  expect(summarizeEvents(events)).toBe('Of 4 true events, 2 are missed, and 1 is written late.')
  expect(summarizeEvents([followed, followed])).toBe('All 2 true events reach the chain.')
  expect(groupEvents(events)).toMatchObject([
    { title: 'Blocked by guard', rows: [{ effect: 'A fall of 85\u00a0%: feed stays at 80.' }] },
    { title: 'Delayed by guard', rows: [{ effect: expect.stringContaining('with a lost: feed takes up to') }] },
  ])
})

test('a tolerated change is stated by its largest case, rounded up', () => {
  const target = { source: { name: 'Vault' } }
  const cases = ['100.5', '98.99'].map((value) => [
    { target, corruption: 'donation' },
    { node: 'feed', value, expected: '100' },
  ])
  expect(describeTolerated(new Map(cases))).toEqual([expect.stringContaining('by up to 1.1\u00a0%')])
})

test.each([
  ['102', '0.02', 'same'],
  ['103', '0.02', 'reached'],
  ['102', undefined, 'reached'],
])('%s in place of 100, with the tolerance %s, counts as %s', async (value, tolerance, kind) => {
  const runOf = (value?: string) => ({ outputs: new Map(value ? [['feed', { key: value, value }]] : []), agreed: {}, traces: {} })
  const target = { source: { name: 'Vault', nodes: [], quoteFor: [], listings: [] }, replies: [], levels: [] }
  const judge = createJudge(async ({ bodies }) => runOf(bodies && value), runOf('100'), [target])
  const outcome = await judge.outcomeOf({ target, corruption: 'donation', bodies: () => new Map(), tolerance })
  expect([outcome.kind, (outcome.tolerated ?? outcome).value]).toEqual([kind, value])
})

test('a fall is believed only of a rate that no other rate can contradict', () => {
  const listings = [
    [vault, curve],
    [vault, vault],
    [curve, vault],
  ].map((list) => ({ entry: list[0], list }))
  expect(listings.map(isOnlyRate)).toEqual([true, false, false])
})

test('a contract that was not read is named as untested', () => {
  const listings = [vault, curve].map((entry) => ({ node: 'read', entry }))
  const source = { name: 'Vault', entries: [], listings: listings.slice(0, 1), model: {} }
  const notes = (isExcluded: boolean) =>
    findGaps({ sources: [source], targets: [{ source, isExcluded }], entries: [], listings, unrecorded: new Set() }).map(({ note }) => note)
  expect(notes(false)).toEqual([expect.stringMatching(/: Curve\.$/)])
  expect(notes(true)[1]).toMatch(/already excludes them: Vault\.$/)
})

test('a value for which a Condition is false is no missed event, and a negative value falls tenfold', async () => {
  const { nodes, wires, ...graph } = feedOf('a')
  const port = (node: string, name: string) => ({ node, port: name })
  const conditional = {
    ...graph,
    nodes: [...nodes, { id: 'test', brick: 'condition', version: 3, config: { operator: 'gt', right: '50' }, position: { x: 0, y: 0 } }],
    wires: [...wires, { from: port('agree', 'value'), to: port('test', 'left') }, { from: port('test', 'true'), to: port('feed', 'run') }],
  }
  const events = await tryTrueEvents(...(await recorded(conditional)))
  expect(events.map(({ event, outcome }) => `${event} ${outcome}`)).toEqual(['rally followed', 'depeg followed'])
  const cause = { node: 'guard', reason: '', remedy: '' }
  const [{ rows }] = groupEvents([{ ...events[0], value: '-17.35', outcome: 'missed', cause }])
  expect(rows[0].effect).toBe('A tenfold fall: feed stays at -17.35.')
})
