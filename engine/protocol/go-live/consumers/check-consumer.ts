import { type Check, type ChecklistFinding, finding } from '../checklist/items'
import type { Consumer } from './consumer'
import { ageLimitOf, describeOldValue, formatAgeLimit, listSome } from './effects'
import {
  describeDeviation,
  explainPriceDelay,
  MAX_PRICE_DELAY_MS,
  MAX_PRICE_DEVIATION_PERCENT,
  type MarketPrice,
  priceDelayOf,
} from './market-price'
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
  /** Absent unless the value depends on a market price. */
  market?: MarketPrice | undefined
}

/** A finding whose `code` is that of the same warning before signing. */
type ConsumerFinding = ChecklistFinding & { code: string }

/** One feed’s problem. Feeds with the same `key` are reported together, and `describe` receives their names. */
interface Problem {
  code:
    | 'consumer_decimals'
    | 'consumer_age'
    | 'consumer_history'
    | 'consumer_interface'
    | 'consumer_hold'
    | 'consumer_crash'
    | 'consumer_delay'
  key: string | number
  describe: (feeds: string) => string
  remedy: string
}
type FeedCheck = (consumer: Consumer, feed: ConsumedFeed) => Problem | Problem[] | undefined

const NEW_ADDRESS = 'An existing feed then gets a new address.'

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

const checkCrash: FeedCheck = (consumer, { market }) =>
  market?.stops.map(({ key, subject, reason, remedy }) => ({
    code: 'consumer_crash',
    key: market.isCombined ? `${key} ${subject}` : key,
    describe: (feeds) =>
      `A crash can stop ${feeds}. ${market.isCombined ? `The source of ${subject}` : 'Its price'} ${reason}. ${describeOldValue(consumer)}`,
    remedy,
  }))

const checkDelay: FeedCheck = ({ kind }, { market }) => {
  const delayMs = market && priceDelayOf(market)
  if (!market || (typeof delayMs === 'number' && delayMs <= MAX_PRICE_DELAY_MS)) return undefined
  const { causes, remedy } = explainPriceDelay(market)
  const late = delayMs ? `up to ${formatAgeLimit(delayMs)} late` : 'late'
  const small = market.deviation ? ` ${describeDeviation(market.deviation)}` : ''
  return {
    code: 'consumer_delay',
    key: delayMs ?? 'unlimited',
    describe: (feeds) => `A crash reaches ${feeds} ${late}. ${causes}${small} ${CONSUMERS[kind].name} uses the old price meanwhile.`,
    remedy,
  }
}

const checkDeviation: FeedCheck = ({ kind }, { market }) => {
  const deviation = market?.deviation
  if (!deviation || Number(deviation.percent) <= MAX_PRICE_DEVIATION_PERCENT) return undefined
  return {
    code: 'consumer_delay',
    key: `${deviation.percent}%`,
    describe: (feeds) =>
      `${CONSUMERS[kind].name} can read ${feeds} up to ${deviation.percent}\u00a0% off the market. ${describeDeviation(deviation)}`,
    remedy: `Lower “Deviation threshold” to ${MAX_PRICE_DEVIATION_PERCENT}\u00a0% or less.`,
  }
}

const CHECKS = [checkInterface, checkDecimals, checkAge, checkHistory, checkFall, checkCrash, checkDelay, checkDeviation]

const nameFeeds = (descriptions: readonly string[]): string =>
  listSome([...new Set(descriptions)].map((description) => (description ? `“${description}”` : 'the feed')))

/** Lists why a consumer cannot rely on feeds. A finding’s severity is the number of feeds that it concerns. */
export function listConsumerFindings(consumer: Consumer, feeds: readonly ConsumedFeed[]): ConsumerFinding[] {
  const found = new Map<string, Problem & { names: string[] }>()
  for (const check of CHECKS)
    for (const feed of feeds)
      for (const problem of [check(consumer, feed) ?? []].flat()) {
        const key = `${problem.code} ${consumer.kind} ${problem.key}`
        found.set(key, { ...problem, names: [...(found.get(key)?.names ?? []), feed.description] })
      }
  return [...found].map(([key, { code, describe, remedy, names }]) => ({
    ...finding(key, describe(nameFeeds(names)), remedy, names.length),
    code,
  }))
}

/** Says how soon the slowest market price is written, and which moves wait longer. It is empty if there is none. */
function describePace(feeds: readonly ConsumedFeed[]): string {
  const markets = feeds.flatMap(({ market }) => market ?? [])
  if (markets.length === 0) return ''
  const delayMs = Math.max(...markets.map((market) => priceDelayOf(market) ?? 0))
  const [widest] = markets.flatMap(({ deviation }) => deviation ?? []).sort((a, b) => Number(b.percent) - Number(a.percent))
  return ` A crash waits up to ${formatAgeLimit(delayMs)} for its write.${widest ? ` ${describeDeviation(widest)}` : ''}`
}

/** The checklist’s item about the consumer. */
export function checkConsumer(consumer: Consumer, feeds: readonly ConsumedFeed[]): Check {
  const minMs = Math.max(...feeds.map(({ minAgeLimitMs }) => minAgeLimitMs?.always ?? 0))
  const condition = ageLimitOf(consumer) ? `, with an age limit of at least ${formatAgeLimit(minMs)}` : ''
  return {
    done: `${CONSUMERS[consumer.kind].name} can read ${feeds.length === 1 ? 'the feed' : 'the feeds'}${condition}.${describePace(feeds)}`,
    findings: listConsumerFindings(consumer, feeds).map(({ code, ...found }) => found),
  }
}
