import { type Check, type Finding, finding } from '../checklist/items'
import type { Consumer } from './consumer'
import { ageLimitOf, describeOldValue, formatAgeLimit } from './effects'
import { CONSUMERS } from './table'

/** A feed on one EVM chain, as far as a consumer depends on it. */
export interface ConsumedFeed {
  description: string
  decimals: number
  generation: 1 | 2
  /** Null if it could not be read from an existing feed. */
  keepsAll: boolean | null
  /** The lowest age limit that the feed meets while its sources are open, and at all times. Null if nothing guarantees a write. */
  minAgeLimitMs: { open: number; always: number } | null
  /** The titles of the bricks that would keep a true fall of the value from being written. */
  fallGuards: string[]
}

/** A finding whose `code` is that of the same warning before signing. */
type ConsumerFinding = Finding & { code: string }

/** One feed’s problem. Feeds with the same `key` are reported together, and `describe` receives their names. */
interface Problem {
  code: 'consumer_decimals' | 'consumer_age' | 'consumer_history' | 'consumer_interface' | 'consumer_hold'
  key: string | number
  describe: (feeds: string) => string
  remedy: string
}
type FeedCheck = (consumer: Consumer, feed: ConsumedFeed) => Problem | undefined

const NEW_ADDRESS = 'An existing feed then gets a new address.'
const MAX_NAMED = 3

const checkDecimals: FeedCheck = (consumer, { decimals }) => {
  const { name, decimals: needed } = CONSUMERS[consumer.kind]
  const count = consumer.decimals ?? needed?.count
  if (count === undefined || count === decimals) return undefined
  const error = `10^${Math.abs(decimals - count)} times too ${decimals > count ? 'high' : 'low'}`
  return {
    code: 'consumer_decimals',
    key: `${decimals} ${count}`,
    describe: (feeds) =>
      `${name} ${needed?.isChecked ? `refuses ${feeds}` : `reads ${feeds} ${error}`}. It needs ${count} decimals, not ${decimals}.`,
    remedy: `Set “Decimals” to ${count} in the Feed write brick. ${NEW_ADDRESS}`,
  }
}

const checkAge: FeedCheck = (consumer, { minAgeLimitMs }) => {
  const limit = ageLimitOf(consumer)
  if (!limit || (minAgeLimitMs && minAgeLimitMs.always <= limit.ms)) return undefined
  const isClosure = minAgeLimitMs !== null && minAgeLimitMs.open <= limit.ms
  const age = minAgeLimitMs
    ? `be ${formatAgeLimit(minAgeLimitMs.always)} old after ${isClosure ? 'a closure' : 'a slow write'}`
    : 'reach any age'
  return {
    code: 'consumer_age',
    // A closure’s length varies with the calendar, which must not end a waiver.
    key: `${isClosure ? 'closed' : (minAgeLimitMs?.open ?? 'unlimited')} ${limit.ms}`,
    describe: (feeds) => `The value of ${feeds} can ${age}, without any failure. ${describeOldValue(consumer)}`,
    remedy: isClosure
      ? 'Give the consumer an age limit that covers the closure, or use a schedule and sources that do not close.'
      : 'Write on a schedule, with a heartbeat well below the consumer’s age limit.',
  }
}

const checkHistory: FeedCheck = ({ readsHistory }, { keepsAll }) =>
  readsHistory && !keepsAll
    ? {
        code: 'consumer_history',
        key: String(keepsAll),
        describe: (feeds) =>
          `Your contract reads old rounds, but ${keepsAll === null ? `the history of ${feeds} could not be read` : `only the last 16 of ${feeds} are stored`}.`,
        remedy: keepsAll === null ? 'Check the chain’s RPC nodes on the Chains page.' : `Choose the full history. ${NEW_ADDRESS}`,
      }
    : undefined

const checkInterface: FeedCheck = ({ kind }, { generation }) =>
  generation === 1 && CONSUMERS[kind].usesLatestAnswer
    ? {
        code: 'consumer_interface',
        key: generation,
        describe: (feeds) => `${CONSUMERS[kind].name} cannot read ${feeds}. It calls latestAnswer(), which first-generation feeds lack.`,
        remedy: 'Create a new deployment on the second generation of contracts.',
      }
    : undefined

const checkFall: FeedCheck = (consumer, { fallGuards }) =>
  fallGuards.length > 0
    ? {
        code: 'consumer_hold',
        key: fallGuards.join(),
        describe: (feeds) => `${fallGuards.join(' and ')} can keep a true fall of ${feeds} off the chain. ${describeOldValue(consumer)}`,
        remedy:
          'Compare three or more independent sources, and remove the jump limit or the minimum. If you keep it, someone must act on its alerts at any hour.',
      }
    : undefined

function nameFeeds(descriptions: readonly string[]): string {
  const names = [...new Set(descriptions)].map((description) => (description ? `“${description}”` : 'the feed'))
  return names.slice(0, MAX_NAMED).join(', ') + (names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '')
}

/** Lists why a consumer cannot rely on feeds. A finding’s severity is the number of feeds that it concerns. */
export function listConsumerFindings(consumer: Consumer, feeds: readonly ConsumedFeed[]): ConsumerFinding[] {
  const found = new Map<string, Problem & { names: string[] }>()
  for (const check of [checkInterface, checkDecimals, checkAge, checkHistory, checkFall])
    for (const feed of feeds) {
      const problem = check(consumer, feed)
      if (!problem) continue
      const key = `${problem.code} ${consumer.kind} ${problem.key}`
      found.set(key, { ...problem, names: [...(found.get(key)?.names ?? []), feed.description] })
    }
  return [...found].map(([key, { code, describe, remedy, names }]) => ({
    ...finding(key, describe(nameFeeds(names)), remedy, names.length),
    code,
  }))
}

/** The checklist’s item about the consumer. */
export function checkConsumer(consumer: Consumer, feeds: readonly ConsumedFeed[]): Check {
  const minMs = Math.max(...feeds.map(({ minAgeLimitMs }) => minAgeLimitMs?.always ?? 0))
  const condition = ageLimitOf(consumer) ? `, with an age limit of at least ${formatAgeLimit(minMs)}` : ''
  return {
    done: `${CONSUMERS[consumer.kind].name} can read ${feeds.length === 1 ? 'the feed' : 'the feeds'}${condition}.`,
    findings: listConsumerFindings(consumer, feeds).map(({ code, ...found }) => found),
  }
}
