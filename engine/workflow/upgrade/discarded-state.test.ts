import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { bundleOf, graphOf } from '../../analysis/rehearse/record.fixture'
import { triggerOf } from '../../protocol/schedule/due'
import { payListSettings } from '../compile/safe-calls.fixture'
import { catalogue, pack } from '../graph/custom/custom.fixture'
import type { Graph } from '../graph/graph'
import { listDiscardedState } from './discarded-state'
import { payoutGraph, webhookGraph } from './payout.fixture'

function versionOf(graph: Graph) {
  const { content } = bundleOf(graph)
  return { content, calls: content.settlements.flatMap(({ node, feed }) => (feed ? [] : node)) }
}
const discarded = (running: Graph, next: Graph, isChangeover = false) =>
  listDiscardedState(versionOf(running), versionOf(next), catalogue, { isChangeover }).map(
    (one) => `${one.step.id} ${one.cause}${one.cause === 'renamed' ? ` ${one.newId}` : ''}: ${one.calls.join()}`,
  )
type Payout = NonNullable<Parameters<typeof payoutGraph>[0]>

it.each<[string, Payout, string[]]>([
  ['a rename', { id: 'once' }, ['dedupe renamed once: pay']],
  ['another brick', { nodes: { dedupe: ['rate-limit'] } }, ['dedupe replaced: pay']],
  ['a brick without state', { id: 'round', nodes: { round: ['round'] } }, ['dedupe removed: pay']],
  ['another key path', { nodes: { dedupe: ['dedupe', { path: '$.id' }] } }, ['dedupe keys: pay']],
  ['a rename with another key path', { id: 'once', nodes: { once: ['dedupe', { path: '$.id' }] } }, ['dedupe removed: pay']],
  ['another field as the input', { nodes: { pick: ['json-select', { path: '$.ref', as: 'decimal' }] } }, ['dedupe input: pay']],
  ['a shorter history', { nodes: { dedupe: ['dedupe', { keep: 5 }] } }, ['dedupe capacity: pay']],
  ['a longer history', { nodes: { dedupe: ['dedupe', { keep: 500 }] } }, []],
  ['another URL', { nodes: { api: ['http-fetch', { url: 'https://api.example.com/v2/order' }] } }, []],
  ['another schedule', { nodes: { tick: ['cron'] } }, []],
])('compares a Dedupe before a call with %s', (_, change, expected) => {
  expect(discarded(payoutGraph(), payoutGraph(change))).toEqual(expected)
})

it.each([
  ['the same rows under a filter', '$.invoices[?@.approved == true]', []],
  ['the rows of another table', '$.refunds[*]', ['pay ids: pay']],
])('compares the ids of a pay list with %s', (_, path, expected) => {
  const listAt = (path: string) =>
    graphOf(
      {
        start: ['manual'],
        api: ['http-fetch', { url: 'https://api.example.com/books' }],
        pick: ['json-select', { path, take: 'all', as: 'json' }],
        agree: ['identical'],
        pay: ['safe-calls', payListSettings()],
      },
      'start.run>api.run api.body>pick.json pick.value>agree.value agree.value>pay.items',
    )
  expect(discarded(listAt('$.invoices[*]'), listAt(path))).toEqual(expected)
})

it.each([
  ['Dedupe', 'dedupe', 'text', ['memory input: pay']],
  ['a stateful script', 'stateful-script', 'text', ['memory input: pay']],
  ['Previous with a text', 'previous', 'text', ['memory input: pay']],
  ['Previous with a number', 'previous', 'decimal', []],
  ['Deviation', 'deviation', 'decimal', []],
  ['Only once, which stores no value', 'once', 'text', []],
])('compares %s behind a corrected brick', (_, brick, as, expected) => {
  const wires = 'agree.value>memory.value memory.value>pay.id'
  const next = structuredClone(versionOf(payoutGraph({ id: 'memory', wires })))
  const stepOf = ({ content }, node) => content.plan.steps.find(({ id }) => id === node)
  const { version, config } = bricks.find(({ id }) => id === brick)
  Object.assign(stepOf(next, 'memory'), { brick, version, config: config.parse({}) })
  next.content.types['agree.value'] = as
  const running = structuredClone(next)
  const list = () =>
    listDiscardedState(running, next, catalogue, { isChangeover: false }).map((one) => `${one.step.id} ${one.cause}: ${one.calls}`)
  expect(list()).toEqual([])
  stepOf(running, 'pick').change = 'A number keeps its plain digits.'
  expect(list()).toEqual(expected)
  stepOf(next, 'memory').config.code = 'return { value: 1, state }'
  expect(list(), 'new code needs no confirmation, and must not hide this loss').toEqual(expected)
})

it('lists all state before a call in a changeover, and offers no rename', () => {
  expect(discarded(payoutGraph(), payoutGraph({ id: 'once' }), true)).toEqual(['dedupe changeover: pay'])
})

it('ignores state before a feed, unless a call follows it in either version', () => {
  const feed = (id: string) => payoutGraph({ id, nodes: { pay: ['feed-write'] }, wires: `agree.value>${id}.value ${id}.value>pay.value` })
  expect(discarded(feed('dedupe'), feed('once'))).toEqual([])
  expect(discarded(feed('dedupe'), payoutGraph({ id: 'once' }))).toEqual(['dedupe renamed once: pay'])
  expect(discarded(payoutGraph(), feed('once'))).toEqual(['dedupe renamed once: pay'])
})

it('counts state that holds a call back by stopping the run', () => {
  const stopping = (id: string) =>
    payoutGraph({ id, nodes: { stop: ['stop'] }, wires: `agree.value>${id}.value ${id}.repeated>stop.run agree.value>pay.id` })
  expect(discarded(stopping('dedupe'), stopping('once'))).toEqual(['dedupe renamed once: pay'])
})

it('pairs renamed bricks by their settings, and offers no pair that is ambiguous', () => {
  const limits = (a: string, b: string, most: number) =>
    payoutGraph({
      id: a,
      nodes: { [a]: ['rate-limit', { most: 3 }], [b]: ['rate-limit', { most }] },
      wires: `agree.value>${a}.value agree.value>${b}.value ${a}.value>pay.id ${b}.pass>pay.run`,
    })
  expect(discarded(limits('a', 'b', 9), limits('y', 'x', 9)).sort()).toEqual(['a renamed y: pay', 'b renamed x: pay'])
  expect(discarded(limits('a', 'b', 3), limits('y', 'x', 3)).sort()).toEqual(['a removed: pay', 'b removed: pay'])
})

it('compares the ids inside custom bricks', () => {
  const { graph, node } = pack(payoutGraph(), ['dedupe'])
  expect(discarded(payoutGraph(), graph)).toEqual([])
  const copy = { ...graph, nodes: graph.nodes.map((one) => (one.id === node ? { ...one, config: {} } : one)) }
  expect(discarded(graph, copy)).toEqual([`dedupe renamed ${node}-dedupe: pay`])
})

it('lists a webhook exactly if the same message would get another run id', () => {
  const body = '{"id":"7","ref":"8"}'
  const nowMs = 1_795_357_920_000
  const graphs = [
    webhookGraph(),
    webhookGraph({}, 'renamed'),
    webhookGraph({ perMinute: 5, idAt: 'body.id' }),
    webhookGraph({ signed: 'v0:{time}:{body}' }),
    webhookGraph({ repeats: 'body' }),
    webhookGraph({ signed: '{body}' }),
    webhookGraph({ repeats: 'id', idAt: 'body.id' }),
    webhookGraph({ repeats: 'id', idAt: 'body.ref' }),
    ...['github', 'stripe', 'tradingview'].map((sender) => webhookGraph({ sender })),
  ]
  const versions = graphs.map(versionOf).map((version) => {
    const trigger = triggerOf(version.content, catalogue)
    return { ...version, key: `${trigger?.brick}:${trigger?.delivery?.verify({ body, timestamp: String(nowMs), signature: '' }, nowMs)}` }
  })
  for (const running of versions)
    for (const next of versions)
      expect(listDiscardedState(running, next, catalogue, { isChangeover: true }).map(({ cause }) => cause)).toEqual(
        running.key === next.key ? [] : ['deduplication'],
      )
})
