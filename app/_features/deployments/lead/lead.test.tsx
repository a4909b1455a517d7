import { expect, test } from 'vitest'
import type { DeploymentTarget, FeedLine, RunSummary, SourceLine, SubstrateTarget } from '@/app/_schemas'
import { deploymentWith, render, runWith } from '../deployment.fixture'
import { FeedLead } from './feed-lead'
import { Result } from './last-result'

type Part = Parameters<typeof deploymentWith>[0]

const address = `0x${'a'.repeat(40)}`
const live = { state: 'live', amount: '4.25', updatedAtMs: 0 }
const line = {
  address,
  version: 1,
  decimals: 2,
  description: '',
  unit: null,
  band: null,
  values: [{ atMs: 0, amount: '4.25' }],
} as FeedLine
const feed = (now: object, change: object = {}) => ({ description: 'ETH / USD', decimals: 2, now, ...change })
const lead = (target: object, part: Part = {}, lines: FeedLine[] = [], sources?: SourceLine) =>
  render(
    <FeedLead deployment={deploymentWith(part)} target={target as DeploymentTarget | SubstrateTarget} lines={lines} sources={sources} />,
  )

test('a feed leads with its value, its age and its chart, on either family of chains', () => {
  expect(lead({ address, feed: feed(live) }, {}, [line])).toMatch(/ETH \/ USD.*4\.25.*Updated.*tab=integration.*Settled values/)
  expect(lead({ feed: feed(live, { key: '0x1' }) })).toMatch(/4\.25.*Observed/)
})

test('the values at an abandoned address are not charted as the feed’s', () => {
  expect(lead({ address: `0x${'b'.repeat(40)}`, feed: feed({ ...live, amount: '9' }) }, {}, [line])).not.toContain('4.25')
})

const sourcesOf = (...amounts: (string | null)[]): SourceLine => ({
  isAveraged: false,
  values: amounts.map((amount, atMs) => ({ runId: '0x1', atMs, amount })),
})

test.each([
  [live, '4.36', '4.36, 2.6\u00a0% above the chain'],
  [live, '4.25', '4.25, the same as the chain'],
  [live, '4.2499', '4.2499, less than 0.01\u00a0% below the chain'],
  [{ ...live, amount: '3352.675' }, '3352.675', '3,352.675, the same as the chain'],
  [{ ...live, amount: '-2' }, '-1', '−1, 50\u00a0% above the chain'],
  [{ ...live, amount: '0' }, '1', '1, above the chain'],
  [{ state: 'unknown' }, '0', '0.00, 100\u00a0% below the last known write'],
])('a feed at %j says how far sources at %s are', (now, amount, expected) => {
  expect(lead({ address, feed: feed(now) }, {}, [line], sourcesOf('1', amount))).toContain(`Sources: ${expected}<`)
})

test('before the first write, only the sources are charted', () => {
  const html = lead({ address, feed: feed({ state: 'absent' }) }, {}, [], sourcesOf('5', null))
  expect(html).toMatch(/Sources: 5<.*Later runs were skipped by a condition, or had no value.*aria-label="Sources, ETH/)
  expect(html).not.toMatch(/Settled values|On chain/)
})

test('a gap is highlighted only beyond the threshold of a deployment that is failing or late', () => {
  const isHighlighted = (state: string, amount: string) =>
    lead({ address, feed: feed(live) }, { health: { state } }, [{ ...line, band: '1' }], sourcesOf(amount)).includes('text-warn')
  expect([isHighlighted('late', '5'), isHighlighted('late', '4.26'), isHighlighted('healthy', '5')]).toEqual([true, false, false])
})

test('a value of another writer is marked', () => {
  expect(lead({ address, forwarder: '0x1', feed: feed(live, { control: { writer: '0x2' } }) })).toContain('Not written by this deployment')
})

test.each<[Part, RegExp]>([
  [{}, /Waiting for the first value.*Run now/],
  [{ nextDueMs: 0 }, /Next run/],
  [{ hook: {} }, /message arrives.*Set up the webhook/],
  [{ wokenBy: { kind: 'event' } }, /A run starts.*on an event/],
  [{ lastRun: { ...runWith(1, 'observing'), endedMs: null } }, /Run 1 is in progress/],
  [{ lastRun: runWith(2, 'skipped', 'it is too dry.') }, /Run 2 was skipped. It is too dry/],
  [{ substrateAccounts: [{ status: 'opening' }] }, /account is open/],
  [{ status: 'closed' }, /No value was written/],
])('before the first value, %j says what it waits for', (part, expected) => {
  expect(lead({ address, feed: feed({ state: 'absent' }) }, part)).toMatch(expected)
})

test('a deployment without a feed leads with its last call or message', () => {
  const result = (part: Part, run?: RunSummary) => render(<Result deployment={deploymentWith(part)} run={run} />)
  const targets = [{ address, interface: 'pay(uint256)' }]
  const run = { ...runWith(7, 'settled'), amount: '50' }
  expect(result({ targets }, run)).toMatch(/Last call.*>50<.*View run 7.*pay\(uint256\)/)
  expect(result({ targets }, { ...run, offChain: true })).toContain('Last message')
  expect(result({ targets })).toContain('Waiting for the first call')
  expect(result({ targets: [{ ...targets[0], safe: `0x${'5a'.repeat(20)}` }] })).toMatch(/Calls from the Safe.*0x5a5a/)
  expect(result({})).toContain('Waiting for the first message')
})

test.each([
  ['Sent to a.example.', false],
  ['Sent to a.example. The text was shortened.', true],
])('the reason “%s” of a message is shown only if it adds to the result', (reason, isShown) => {
  const run = { ...runWith(1, 'settled', reason), result: 'Sent a message to a.example' }
  expect(render(<Result deployment={deploymentWith({})} run={run} />).includes(reason)).toBe(isShown)
})
