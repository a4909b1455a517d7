import { expect, test } from 'vitest'
import { type ConsumedFeed, checkConsumer, listConsumerFindings } from './check-consumer'
import { type Consumer, consumerSchema } from './consumer'
import { describeMove, describeOldValue, describeStop, formatAgeLimit, listConsumerNotes } from './effects'
import { CONSUMER_KINDS } from './table'

const HOUR_MS = 3_600_000
const ages = (open: number, always = open) => ({ minAgeLimitMs: { open: open * HOUR_MS, always: always * HOUR_MS } })
const feed: ConsumedFeed = { description: 'ETH / USD', decimals: 8, generation: 2, keepsAll: false, fallGuards: [], ...ages(1) }
const market = (change = {}) => ({ market: { stops: [], isCombined: false, scheduleMs: 60_000, poolsMs: 0, averages: [], ...change } })
const stops = [{ key: 'pools', subject: 'TKN/ETH', reason: 'has only pools', remedy: '' }]
const deviation = (percent: string) => ({ percent, heartbeatMs: HOUR_MS })
const messagesOf = (consumer: Consumer, change: Partial<ConsumedFeed>) =>
  listConsumerFindings(consumer, [{ ...feed, ...change }])
    .map(({ message }) => message)
    .join()

test.each<[string, string, Partial<ConsumedFeed>]>([
  ['8 decimals and 16 rounds', '', {}],
  ['18 decimals', 'aave,compound,liquity-v2', { decimals: 18 }],
  ['the first generation', 'aave', { generation: 1 }],
  ['gaps of 4 hours', '', ages(4)],
  ['gaps of 5 hours', 'liquity-v1', ages(5)],
  ['a weekend', 'liquity-v1,liquity-v2', ages(1, 49)],
  ['a long weekend', 'euler,liquity-v1,liquity-v2', ages(1, 73)],
  ['no schedule', 'euler,liquity-v1,liquity-v2', { minAgeLimitMs: null }],
  ['a jump limit', CONSUMER_KINDS.join(), { fallGuards: ['Jump limit'] }],
  ['a list that stops in a crash', CONSUMER_KINDS.join(), market({ stops })],
  ['a price that is 5 minutes and 2 % behind', '', market({ scheduleMs: 300_000, deviation: deviation('2') })],
  ['an hourly price', CONSUMER_KINDS.join(), market({ scheduleMs: HOUR_MS })],
])('a feed with %s is a risk for “%s”', (_, kinds, change) => {
  expect(CONSUMER_KINDS.filter((kind) => messagesOf({ kind }, change)).join()).toBe(kinds)
})

test.each<[Consumer, Partial<ConsumedFeed>, RegExp]>([
  [{ kind: 'aave' }, { decimals: 18 }, /reads “ETH \/ USD” 10\^10 times too high/],
  [{ kind: 'compound' }, { decimals: 6 }, /refuses/],
  [{ kind: 'own', decimals: 18 }, {}, /10\^10 times too low/],
  [{ kind: 'own', readsHistory: true }, {}, /only the last 16/],
  [{ kind: 'own', readsHistory: true }, { keepsAll: null }, /could not be read/],
  [{ kind: 'euler', maxAgeMs: 2 * HOUR_MS }, ages(1, 49), /49\sh old after a closure.* 2\sh old\. Then it reverts/],
  [{ kind: 'aave' }, market({ stops }), /^A crash can stop “ETH \/ USD”\. Its price has only pools\. Aave v3 goes on using/],
  [{ kind: 'aave' }, market({ stops, isCombined: true }), /The source of TKN\/ETH has only pools/],
  [{ kind: 'morpho' }, market({ poolsMs: HOUR_MS, deviation: deviation('1') }), /up to 1\sh 1\smin late.*60\ss.*pools’ average.*than 1\s%/],
  [{ kind: 'morpho' }, market({ scheduleMs: null }), /” late\. No schedule/],
  [{ kind: 'morpho' }, market({ averages: [{ title: 'Average', ms: null }] }), /” late\..*Average follows only gradually/],
  [{ kind: 'compound' }, market({ deviation: deviation('5') }), /up to 5\s% off the market.*heartbeat of 1\sh/],
])('%j is told what it does with %j', (consumer, change, message) => {
  expect(messagesOf(consumer, change)).toMatch(message)
})

test('feeds with the same problem share a finding, which gets worse with each', () => {
  const feeds = [...'ABCDE'].map((description) => ({ ...feed, description, decimals: 18 }))
  expect(listConsumerFindings({ kind: 'aave' }, feeds)).toMatchObject([{ severity: 5, message: expect.stringContaining('“C” and 2 more') }])
})

test('a freeze asks to pause the market, and a move after it is too slow for Liquity v2', () => {
  for (const consumer of [undefined, { kind: 'aave' } as const]) expect(describeStop(consumer)).toMatch(/pause the market too/i)
  expect(describeMove({ kind: 'liquity-v2' })).toMatch(/too long.*down for good/)
  expect(describeMove({ kind: 'euler' })).not.toContain('too long')
})

test.each([
  { kind: 'aave', maxAgeMs: HOUR_MS },
  { kind: 'compound', decimals: 18 },
])('%j is refused, because the protocol cannot be set up that way', (consumer) => {
  expect(consumerSchema.safeParse(consumer).success).toBe(false)
})

test('a feed suits a contract that has its decimals and reads a history that it keeps', () => {
  expect(messagesOf({ kind: 'own', decimals: 8, readsHistory: true }, { keepsAll: true })).toBe('')
})

test('a closure’s length does not change the key of its finding, but a slower write does', () => {
  const findingOf = (change) => listConsumerFindings({ kind: 'liquity-v1' }, [{ ...feed, ...change }])[0]
  expect(findingOf(ages(4, 49)).key).toBe(findingOf(ages(4, 73)).key)
  expect(findingOf(ages(5)).key).not.toBe(findingOf(ages(6)).key)
  expect(findingOf(ages(5, 49)).message).toContain('after a slow write')
})

test('the checklist names the age limit of the slowest feed, if the consumer has one', () => {
  const feeds = [feed, { ...feed, ...ages(2, 49) }]
  expect(checkConsumer({ kind: 'euler' }, feeds).done).toMatch(/at least 49\sh\.$/)
  expect(checkConsumer({ kind: 'aave' }, feeds).done).toBe('Aave v3 can read the feeds.')
})

test('the checklist says how soon a market price is written, even if that is no finding', () => {
  const { done } = checkConsumer({ kind: 'aave' }, [{ ...feed, ...market({ deviation: deviation('0.5') }) }])
  expect(done).toMatch(/A crash waits up to 60\ss for its write\. A move of less than 0\.5\s% waits/)
})

test('an age limit is rounded up', () => {
  expect([1_001, 120_001, HOUR_MS, HOUR_MS + 1].map((ms) => formatAgeLimit(ms).replaceAll('\u00a0', ''))).toEqual([
    '2s',
    '3min',
    '1h',
    '1h 1min',
  ])
})

test('advice follows the owner’s age limit, and the rounds that the consumer reads', () => {
  expect(describeOldValue({ kind: 'euler' })).toMatch(/is 72\sh old/)
  expect(describeOldValue({ kind: 'euler', maxAgeMs: 96 * HOUR_MS })).toMatch(/is 96\sh old/)
  expect(describeMove({ kind: 'euler', maxAgeMs: 48 * HOUR_MS })).toContain('too long')
  expect(describeMove({ kind: 'morpho' })).toContain('uses the old value all that time')
  expect(listConsumerNotes({ kind: 'liquity-v1' })[2]).toContain('first 2 writes')
})

test.each([
  [{ kind: 'euler', maxAgeMs: 96 * HOUR_MS }, true],
  [{ kind: 'own', decimals: 0, readsHistory: true, maxAgeMs: 1 }, true],
  [{ kind: 'morpho', readsHistory: true }, false],
  [{ kind: 'morpho', decimals: 0 }, false],
])('whether %j is a valid consumer', (consumer, isValid) => {
  expect(consumerSchema.safeParse(consumer).success).toBe(isValid)
})
