import { readFileSync } from 'node:fs'
import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { DAY_MS } from '@/bricks/kit/time/day'
import { catalogue, contentOf } from '@/engine/analysis/consequences'
import { type Consumer, type GraphNode, graphSchema } from '@/engine/core'
import * as server from '@/engine/server'
import { listConsumedFeeds, minAgeLimitsOf, withConsumerWarnings } from './consumer-warnings'

const CHAIN = 'eip155:1'
const template = graphSchema.parse(JSON.parse(readFileSync('public/templates/price-feeds-demo.json', 'utf8')))

function versionOf(kind: Consumer['kind'] | undefined, feeds: GraphNode['config'] = {}, expression = '* * * * *') {
  const nodes = template.nodes.map((node) => ({
    ...node,
    config: { ...node.config, ...(node.id === 'feeds' ? { $rows: [{ pair: 'ETH/USD' }], ...feeds } : { expression }) },
  }))
  const content = contentOf({ ...template, nodes })
  if (!content) throw new Error('The workflow does not compile.')
  const targets = Object.fromEntries(content.settlements.map(({ node }) => [node, [{ chain: CHAIN, contract: 'feed' as const }]]))
  return { content, terms: { targets, chains: { [CHAIN]: { controller: zeroAddress } } }, consumer: kind && { kind } }
}
type Version = ReturnType<typeof versionOf>
const codesOf = (next: Version, running?: Version) =>
  withConsumerWarnings([{ code: 'short_history', message: '', remedy: '' }], next, running, []).map(({ code }) => code)

test('a known consumer replaces the general warning about the history', () => {
  expect(codesOf(versionOf(undefined, { decimals: 18 }))).toEqual(['short_history'])
  expect(codesOf(versionOf('aave'))).toEqual([])
  expect(codesOf({ ...versionOf('own'), consumer: { kind: 'own', readsHistory: true } })).toEqual(['consumer_history'])
})

test('a jump limit holds a fall, unless no fall can exceed it', () => {
  expect(codesOf(versionOf('aave', { maxJump: '20' }))).toEqual(['consumer_hold'])
  expect(codesOf(versionOf('aave', { maxJump: '100' }))).toEqual([])
})

test('an age limit needs a margin above the heartbeat, and must cover a weekend', () => {
  expect(codesOf(versionOf('liquity-v2', { heartbeatMs: DAY_MS / 2 }))).toEqual([])
  expect(codesOf(versionOf('liquity-v2', { heartbeatMs: DAY_MS }))).toEqual(['consumer_age'])
  expect(codesOf(versionOf('liquity-v2', {}, '* * * * 1-5'))).toEqual(['consumer_age'])
  expect(codesOf(versionOf('euler', {}, '* * * * 1-5'))).toEqual([])
})

test('a slow schedule delays a price, but a pause of the schedule is a closure', () => {
  expect(codesOf(versionOf('aave', {}, '0 * * * *'))).toEqual(['consumer_delay'])
  expect(codesOf(versionOf('aave', {}, '*/5 9-17 * * *'))).toEqual([])
})

test('a consumer’s warning about a crash replaces the general one', () => {
  const { content, ...version } = versionOf('aave')
  const narrow = { demo: false, spreadLimit: '10' }
  const steps = content.plan.steps.map((step) => (step.kind === 'observe' ? { ...step, config: { ...step.config, ...narrow } } : step))
  const general = server.crashWarnings(steps, catalogue)
  const next = { ...version, content: { ...content, plan: { ...content.plan, steps } } }
  expect(general).toMatchObject([{ code: 'stops_in_crash', message: expect.stringContaining('A crash can stop ETH/USD. It needs most') }])
  expect(withConsumerWarnings(general, next, undefined, []).map(({ code }) => code)).toEqual(['consumer_crash'])
  expect(withConsumerWarnings(general, next, next, [])).toEqual(general)
})

test('an upgrade is checked for its deployment’s consumer, and warns only of what is new', () => {
  const running = versionOf('aave', { maxJump: '20' })
  expect(codesOf(versionOf(undefined, { maxJump: '20', decimals: 18 }), running)).toEqual(['consumer_decimals'])
  expect(codesOf(versionOf('morpho', { maxJump: '20' }), running)).toEqual(['consumer_hold'])
})

const aave = versionOf('aave')

test.each([
  [300_000, null, false, { open: 360_000, always: 360_000 }],
  [3_600_000, 9_000_000, false, { open: 3_960_000, always: 9_360_000 }],
  [300_000, null, true, null],
])(
  'the gaps %s and %s get a tenth as a margin, but at least a minute, unless a source waits: %s',
  (gapMs, closedMs, hasCondition, limits) => {
    expect(minAgeLimitsOf(gapMs, closedMs, hasCondition)).toEqual(limits)
  },
)

test.each([
  ['a first-generation feed', { contract: 'feed' }, undefined, true],
  ['a feed with the full history', { contract: 'feed' }, { [CHAIN]: { keepsAll: true } }, true],
  ['an inherited feed, whatever is signed', { contract: '0xab', feed: true }, { [CHAIN]: { keepsAll: true } }, false],
  ['an inherited feed that was not read', { contract: '0xcd', feed: true }, { [CHAIN]: { keepsAll: true } }, null],
])('the history of %s', (_, target, chains, keepsAll) => {
  const targets = { [aave.content.settlements[0].node]: [{ chain: CHAIN, ...target }] }
  const views = [{ chain: CHAIN, address: '0xAB', feed: { control: { keepsAll: false } } }]
  expect(listConsumedFeeds({ ...aave, terms: { targets, chains } }, views)).toMatchObject([{ keepsAll }])
})

test('a consumer’s warning must be confirmed', () => {
  const next = { ...aave, consumer: { kind: 'own', readsHistory: true } }
  expect(withConsumerWarnings([], next, undefined, [])).toMatchObject([{ needsConfirmation: true }])
})
