import { expect, test } from 'vitest'
import type { HttpRequest } from '../../../bricks/kit'
import { hashOf } from '../../protocol/observe/witness'
import { ENTRIES, priceFeedOf, priceSources } from '../stress/prices/prices.fixture'
import {
  addressOf,
  atVersion,
  configure,
  feedGraph,
  graphOf,
  guardedGraph,
  priced,
  readGraph,
  record,
  rehearseOver,
  rename,
  SOURCE,
  SOURCE_WIRES,
  TERMS,
  verdictOn,
} from './record.fixture'
import type { RecordedRun } from './recorded-run'
import { REHEARSAL_BUDGET_MS } from './rehearse'

const because = (cause: string) => ({ verdict: 'cannot_tell', cause })
const plain = await record(feedGraph, priced(100))

test.each([
  ['URL', { url: 'https://a.example/other' }],
  ['header', { headers: { 'x-plan': 'pro' } }],
  ['signature, which recordings omit', { auth: 'basic', authName: 'me', authValue: '{secret:KEY}' }],
  ['timeout, which the response may have exceeded', { timeoutMs: 100 }],
])('a request with another %s was never recorded', async (_, config) => {
  expect(await verdictOn(plain, configure(feedGraph, 'fetch', config))).toMatchObject(because('not_recorded'))
})

test('a fallback does not hide a request that was never recorded', async () => {
  const next = graphOf(
    {
      ...SOURCE,
      first: ['http-fetch', { url: 'https://b.example/price?at=1' }],
      price: ['json-select', { path: '$.price', as: 'decimal' }],
      either: ['fallback'],
      write: ['feed-write'],
    },
    'start.run>fetch.run fetch.body>pick.json start.run>first.run first.body>price.json price.value>either.value1 pick.value>either.value2 either.value>agree.value agree.value>write.value',
  )
  expect(await verdictOn(plain, next)).toMatchObject({
    ...because('not_recorded'),
    reason: expect.stringMatching(/GET b\.example\/price\.$/),
  })
})

test('a minimum number of sources does not hide an added one', async () => {
  const graph = configure(readGraph('bricks/price-oracle/example.json'), 'oracle', {
    sources: ['coinbase', 'kraken', 'bitstamp', 'gemini'],
  })
  const next = configure(graph, 'oracle', { sources: ['coinbase', 'kraken', 'bitstamp', 'gemini', 'okx'] })
  expect(await verdictOn(await record(graph), next)).toMatchObject(because('not_recorded'))
})

test.each(['pruned', 'too_large', 'no_recording'] as const)('a recording that is not available: %s', async (cause) => {
  expect(await verdictOn(cause, feedGraph)).toMatchObject(because(cause))
})

test('runs after the time limit are not loaded', async () => {
  let nowMs = 0
  const load = async () => {
    nowMs += REHEARSAL_BUDGET_MS / 2
    return plain
  }
  const { runs, tookMs } = await rehearseOver([plain, plain, plain], feedGraph, { load, tick: () => nowMs })
  expect([runs, tookMs]).toMatchObject([[{ verdict: 'same' }, { verdict: 'same' }, because('out_of_time')], REHEARSAL_BUDGET_MS])
})

const withheld = plain.observations.map((one, index) => (index === 0 ? { ...one, exchanges: [] } : one))
const otherResponses = (await record(feedGraph, priced(200))).observations
const operators = [0, 1, 2, 3].map((index) => ({ name: `Node ${index}`, address: addressOf(index) }))

test.each<[string, Partial<RecordedRun>, string]>([
  ['was cancelled before an agreement', { end: 'cancelled', agreement: null }, 'no_recording'],
  ['lacks a response', { observations: withheld }, 'not_reproduced'],
  ['lacks an operator’s responses', { observations: withheld, terms: { ...TERMS, committee: { operators } } }, 'not_revealed'],
  [
    'does not follow from its responses',
    { observations: plain.observations.map((one, index) => ({ ...one, exchanges: otherResponses[index]?.exchanges ?? [] })) },
    'not_reproduced',
  ],
  ['was signed with another result', { attestations: [{ worker: addressOf(0), digest: hashOf('test', 'other') }] }, 'not_reproduced'],
  ['was refused although its observations agree', { end: 'refused', agreement: null }, 'not_reproduced'],
])('a run that %s, even for an unchanged workflow', async (_, change, cause) => {
  expect(await verdictOn({ ...plain, ...change }, feedGraph)).toMatchObject(because(cause))
})

test('a refused run whose state is no longer stored', async () => {
  const broken = configure(guardedGraph, 'pick', { path: '$.last' })
  const refused = await record(broken, { ...priced(102), state: { guard: { amount: '100', timeMs: 0 } } })
  expect(await verdictOn({ ...refused, state: { version: 0, values: {} } }, guardedGraph)).toMatchObject(because('not_reproduced'))
})

test('a trigger of another kind', async () => {
  const scheduled = graphOf({ ...SOURCE, start: ['cron'], write: ['feed-write'] }, `${SOURCE_WIRES} agree.value>write.value`)
  expect(await verdictOn(plain, scheduled)).toMatchObject(because('trigger_changed'))
})

test.each([
  ['chain-event', { contract: addressOf('token') }],
  ['chain-threshold', { line: '11' }],
  ['chain-threshold', { account: addressOf('other'), line: '5' }],
  ['price-move', { percent: '50' }],
  ['webhook', { publicKey: 'd75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a' }],
])('a %s trigger that would have received something else', async (brick, config) => {
  const graph = readGraph(`bricks/${brick}/example.json`)
  expect(await verdictOn(await record(graph), configure(graph, 'trigger', config))).toMatchObject(because('trigger_changed'))
})

test('a new or renamed stateful brick has no recorded state, unless the run never reaches it', async () => {
  const rising = configure(guardedGraph, 'guard', { direction: 'up' })
  expect(await verdictOn(await record(rising, priced(102)), rename(rising, 'guard'))).toMatchObject(because('state_unknown'))
  expect(await verdictOn(await record(feedGraph, priced('none')), guardedGraph)).toMatchObject({ verdict: 'same' })
})

test('Deviation has no last value of a feed that was changed or not read', async () => {
  expect(await verdictOn(plain, guardedGraph)).toMatchObject(because('feed_unknown'))
  const next = configure(guardedGraph, 'write', { decimals: 6 })
  expect(await verdictOn(await record(guardedGraph, priced(100.5)), next)).toMatchObject(because('feed_unknown'))
})

test('changed steps, where too few members responded or a liar moved the median', async () => {
  const next = configure(feedGraph, 'pick', { path: '$.bid' })
  expect(await verdictOn(await record(feedGraph, { ...priced(100), absent: 2 }), next)).toMatchObject(because('members_unknown'))
  const moved = await record(feedGraph, { respond: (member) => ({ price: 1000 + member, bid: 99 }), lies: [-10] })
  expect(await verdictOn(moved, next)).toMatchObject(because('members_unknown'))
})

test('a refusal that a late member might have prevented', async () => {
  const recording = await record(feedGraph, { respond: (member) => ({ price: 100, bid: member === 0 ? 50 : 99 }), absent: 1 })
  expect(await verdictOn(recording, configure(feedGraph, 'pick', { path: '$.bid' }))).toMatchObject(because('members_unknown'))
})

test('a read that starts to follow the chain’s finality is unknown only if that is another block', async () => {
  const next = graphOf(
    { start: ['manual'], read: ['evm-read'], agree: ['identical'], write: ['feed-write'] },
    'start.run>read.run read.block>agree.value agree.value>write.value',
  )
  const old = await record(atVersion(next, 'read', 3))
  expect(await verdictOn(old, next)).toMatchObject({ verdict: 'same' })
  const { runs } = await rehearseOver([old], next, { finalityOf: () => ({ tag: 'safe', confirmations: 0 }) })
  expect(runs).toMatchObject([because('not_recorded')])
})

test('a list of contracts and URLs is replayed, unless a pool gets another window', async () => {
  const { usdPool, invertedFeed, url } = ENTRIES
  const respond = async (_: number, request: HttpRequest) => JSON.parse((await priceSources().request(request)).body)
  const run = await record(priceFeedOf([usdPool, invertedFeed, url]), { respond })
  const verdictWith = (pool: object) => verdictOn(run, priceFeedOf([{ ...usdPool, ...pool }, invertedFeed, url]))
  expect(await verdictWith({ minDepth: '60000' })).toMatchObject({ verdict: 'same' })
  expect(await verdictWith({ minDepth: '900000' })).toMatchObject({ verdict: 'different' })
  expect(await verdictWith({ windowMs: 3_600_000 })).toMatchObject(because('not_recorded'))
})
