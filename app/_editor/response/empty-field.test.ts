import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, dryCommittee, dryRun, type Graph } from '@/engine/core'
import { drawWire } from '../conditions/draw-wire'
import { wireToBrick, wireToPort } from '../edit/layout/port-on-brick'
import { builderOf } from '../edit/plumbing/builder.fixture'
import { createEditorStore } from '../state/store'
import { makeEmptyValue, makeValue } from './make-value'

const NOW_MS = Date.now()

const matchOf = (status: string, underReview: boolean, winner: string | null) =>
  JSON.stringify({ lastUpdated: new Date(NOW_MS).toISOString(), match: { id: '498213', status, result: { underReview, winner } } })

const fieldAt = (...location: string[]) => ({
  node: 'http-fetch',
  ports: { json: 'body', text: 'text' },
  text: matchOf('IN_PLAY', false, null),
  location,
})
const WINNER = fieldAt('match', 'result', 'winner')

/** Builds “settle the match once, when it has finished and is not under review”, except for the wire of the winner. */
function buildMatch(type: 'text' | 'bool' = 'text') {
  const store = createEditorStore(bricks)
  const builder = builderOf(undefined, store).add('http-fetch', { url: 'https://sports.example.com/final' })
  const selected = () => [...store.getState().selection][0]
  makeValue(store, fieldAt('match', 'status'))
  builder.add('condition', { operator: 'eq', right: 'FINISHED' })
  makeValue(store, fieldAt('match', 'result', 'underReview'))
  builder.add('condition', { operator: 'is_false' })
  const reviewed = selected()
  builder.wire('condition.true', `${reviewed}.run`).select(reviewed)
  builder.add('contract-write', { signature: 'settle(uint256 matchId, string winner)' }).answer('contract-write', 'once')
  makeValue(store, fieldAt('match', 'id'))
  builder.wire(`${selected()}.value`, 'contract-write.matchId')
  makeEmptyValue(store, WINNER, type)
  const end = { node: selected(), port: 'value', direction: 'from' as const }
  const context = { graph: builder.graph(), views: store.getState().compiled.views, catalogue: store.getState().catalogue }
  const drops = {
    port: wireToPort(context, end, { node: 'contract-write', port: 'winner' }),
    card: wireToBrick(context, end, 'contract-write'),
  }
  return { store, builder, drops }
}

function wiredMatch(target: 'port' | 'card' = 'port') {
  const { store, builder, drops } = buildMatch()
  const drop = drops[target]
  if ('reason' in drop) throw new Error(drop.reason)
  drawWire(store, drop)
  return builder
}

const runOn = (graph: Graph, body: string) =>
  dryRun({
    graph,
    catalogue: catalogueOf(bricks),
    members: dryCommittee('match', 4),
    rosterSize: 100,
    seed: 'match',
    httpOf: () => ({ request: async () => ({ status: 200, headers: {}, body, receivedAtMs: NOW_MS }) }),
    clock: { nowMs: () => NOW_MS },
    tick: () => 0,
  })

it('asks only for the type of an empty field', () => {
  const store = createEditorStore(bricks)
  builderOf(undefined, store).add('http-fetch', { url: 'https://sports.example.com/final' })
  makeValue(store, WINNER)
  expect(store.getState().overlay).toMatchObject({ kind: 'field', isEmpty: true })
  makeEmptyValue(store, WINNER, 'address')
  expect([store.getState().overlay, store.getState().compiled.views['json-select'].outputs]).toEqual([
    undefined,
    { value: 'address(evm)?' },
  ])
})

it.each(['port', 'card'] as const)('lets a call wait for a value that may be empty and is dropped on its %s', (target) => {
  const builder = wiredMatch(target)
  expect(builder.errors()).toEqual([])
  expect(builder.sourceOf('contract-write.winner')).toBe('when-present.value')
  expect(builder.sourceOf('when-present.value')).toMatch(/^auto-agree/)
  expect(builder.sourceOf('contract-write.run')).toBe('once.pass')
})

it('gives the reason why a value does not fit, instead of running the call afterwards', () => {
  const { port, card } = buildMatch('bool').drops
  expect([port, card]).toEqual([{ reason: expect.stringContaining('bool') }, { reason: expect.stringContaining('bool') }])
})

it.each([
  ['IN_PLAY', false, null, false],
  ['FINISHED', true, 'Real Betis', false],
  ['FINISHED', false, null, false],
  ['FINISHED', false, 'Atlético Madrid', true],
  ['FINISHED', false, 'Real Betis', true],
])('with status %s, review %s and winner %s, the call is made: %s', async (status, underReview, winner, calls) => {
  const { ok, report } = await runOn(wiredMatch().graph(), matchOf(status, underReview, winner))
  expect(ok).toBe(true)
  const payloads = report?.slots.map(({ payload }) => payload) ?? []
  expect(payloads).toEqual(calls ? [expect.stringContaining(Buffer.from(winner ?? '').toString('hex'))] : [])
})
