import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import type { DeploymentTarget, FeedState, SubstrateAccount, SubstrateTarget } from '@/app/_schemas'
import { compile, type Graph, graphSchema, makeBundle } from '@/engine/core'
import { marketsGraph } from '@/engine/protocol/agree/markets.fixture'
import { writeGapsOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { listFeeds } from './public-feeds'
import { updateGuaranteeOf } from './update-guarantee'

const HOUR = 3_600_000
const NOW = 100 * HOUR
const KEY = `0x${'ab'.repeat(32)}` as const
const POLKADOT = `polkadot:${'cd'.repeat(16)}`
const demo = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))
const node = demo.nodes.find(({ brick }) => brick === 'feed-write')?.id ?? ''

function contentWith(config: Graph['nodes'][number]['config'], wires = demo.wires, trigger: Partial<Graph['nodes'][number]> = {}) {
  const nodes = demo.nodes.map((one) =>
    one.brick === 'deviation' ? { ...one, config } : one.id === 'trigger' ? { ...one, ...trigger } : one,
  )
  const result = compile({ ...demo, nodes, wires }, catalogue)
  if (!result.compiled) throw new Error(JSON.stringify(result.diagnostics))
  return makeBundle(result.compiled).content
}
const content = contentWith({ percent: '0.5', heartbeatMs: HOUR })

const feed = { decimals: 2, description: 'ETH / USD', writeGapMs: HOUR + 60_000 }
const live = (ageMs: number) => ({ state: 'live', answer: '150', amount: '1.50', updatedAtMs: NOW - ageMs }) as const
const onEvm = (chain: string, now: FeedState): DeploymentTarget => ({
  node,
  slot: 0,
  interface: '',
  chain,
  chainName: chain,
  address: `0x${'AA'.repeat(20)}`,
  forwarder: `0x${'11'.repeat(20)}`,
  feed: { ...feed, now },
})

test('each chain’s feed has a state of its own, and none is better than the deployment’s', () => {
  const reads: FeedState[] = [
    { ...live(HOUR), roundId: '1' },
    { ...live(2 * HOUR), roundId: '1' },
    { state: 'unknown' },
    { state: 'empty' },
  ]
  const deployment = { targets: reads.map((now, n) => onEvm(`eip155:${n + 1}`, now)), substrateTargets: [], substrateAccounts: [] }
  const states = (state: 'healthy' | 'late') => listFeeds(deployment, content, state, NOW).map(({ feed }) => feed.state)
  expect(states('healthy')).toEqual(['healthy', 'stale', 'unknown', 'unwritten'])
  expect(states('late')).toEqual(['late', 'stale', 'unknown', 'late'])
})

test('a failing feed does not make the deployment’s other feeds fail', () => {
  const targets = [onEvm('eip155:1', { ...live(HOUR), roundId: '1' })]
  const stateWith = (failing: string, cause = 'feeds_failing', otherFeedsState = 'healthy', findings = []) => {
    const health = { problem: { cause }, failingFeeds: [{ node: failing }], otherFeedsState, findings }
    return listFeeds({ targets, substrateTargets: [], substrateAccounts: [], health }, content, 'failing', NOW)[0].feed.state
  }
  expect([stateWith('other'), stateWith(node), stateWith('other', 'chain_down')]).toEqual(['healthy', 'failing', 'failing'])
  expect(stateWith('other', 'feeds_failing', 'late')).toBe('late')
  expect(stateWith('other', 'feeds_failing', 'healthy', [{ level: 'degraded' }])).toBe('degraded')
})

test.each([
  ['healthy', 'on Saturday', '2027-01-15T23:55:04Z', '2027-01-16T12:00:00Z'],
  ['healthy', 'on Saturday if its block is dated before its run', '2027-01-15T23:54:55Z', '2027-01-16T12:00:00Z'],
  ['healthy', 'while Monday’s first write is on its way', '2027-01-15T23:55:04Z', '2027-01-18T00:00:59Z'],
  ['stale', 'once Monday’s first write is overdue', '2027-01-15T23:55:04Z', '2027-01-18T00:01:00Z'],
  ['stale', 'on Saturday if it missed a write on Friday', '2027-01-15T20:00:04Z', '2027-01-16T12:00:00Z'],
  ['stale', 'on Tuesday a minute after its heartbeat', '2027-01-12T10:00:04Z', '2027-01-12T11:01:04Z'],
])('a weekday feed is %s %s', (state, _, written, now) => {
  const weekdays = contentWith({ heartbeatMs: HOUR }, demo.wires, { brick: 'cron', version: 1, config: { expression: '*/5 * * * 1-5' } })
  const nowMs = Date.parse(now)
  const read = { ...live(NOW - Date.parse(written)), roundId: '1' }
  const target = { ...onEvm('eip155:1', read), feed: { ...feed, now: read, writeGapMs: writeGapsOf(weekdays, catalogue, nowMs)(node) } }
  const listed = listFeeds({ targets: [target], substrateTargets: [], substrateAccounts: [] }, weekdays, 'healthy', nowMs)
  expect(listed).toMatchObject([{ feed: { state } }])
})

test('a Substrate feed is listed with its collection, and without the rest of its account', () => {
  const place = { chain: POLKADOT, chainName: 'Asset Hub' }
  const target: SubstrateTarget = { ...place, node, slot: 0, call: null, feed: { ...feed, key: KEY, now: { ...live(0), runId: KEY } } }
  const account: SubstrateAccount = {
    ...place,
    token: null,
    status: 'open',
    address: 'canary',
    collection: 7,
    pallet: 'Nfts',
    balancePlanck: '1',
    problem: 'canary',
    controller: 'canary',
    nextController: null,
    controllerDelayBlocks: 1,
  }
  const listed = listFeeds({ targets: [], substrateTargets: [target], substrateAccounts: [account] }, content, 'healthy', NOW)
  expect(listed).toMatchObject([
    { receiver: `0x00000007${KEY.slice(2)}`, feed: { state: 'healthy', address: KEY, substrate: { collection: 7, pallet: 'Nfts' } } },
  ])
  expect(JSON.stringify(listed)).not.toContain('canary')
})

test('the promise is what the workflow does', () => {
  expect(updateGuaranteeOf(content, node, HOUR)).toMatchObject({ heartbeatMs: HOUR, deviation: { percent: '0.5' } })
  expect(updateGuaranteeOf(content, node, 24 * HOUR).heartbeatMs).toBe(24 * HOUR)
  expect(updateGuaranteeOf(content, node, null).heartbeatMs).toBeNull()
  expect(updateGuaranteeOf(contentWith({ percent: '2', direction: 'up' }), node, HOUR).deviation?.rule).toContain('rose by 2')
  const ungated = demo.wires.filter(({ to }) => to.node !== node || to.port !== 'run')
  expect(updateGuaranteeOf(contentWith({}, ungated), node, 60_000)).toEqual({ heartbeatMs: 60_000, writeGapMs: 60_000, deviation: null })
})

test('a feed whose sources are closed becomes stale only after they open', () => {
  const { content } = makeBundle(compile(marketsGraph(['stock']), catalogue).compiled)
  const opensAtMs = Date.UTC(2026, 10, 23, 14, 30)
  const availability = { state: 'closed', message: 'Closed.', opensAtMs }
  const targets = [{ ...onEvm('eip155:1', { ...live(0), updatedAtMs: Date.UTC(2026, 10, 20, 20, 50) }), node: 'stock-feed' }]
  const health = { availability: [{ ...availability, node: 'stock-feed', lastIdleMs: null }] }
  const feedAt = (nowMs) => listFeeds({ targets, health, substrateTargets: [] }, content, 'healthy', nowMs)[0].feed
  expect(feedAt(opensAtMs - HOUR)).toMatchObject({ state: 'healthy', availability, staleAtMs: opensAtMs + 60_000 })
  expect(feedAt(opensAtMs + 60_000).state).toBe('stale')
})
