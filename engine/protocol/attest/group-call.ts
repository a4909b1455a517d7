// The calldata of a feed group’s `write(bytes entries, uint64 observedAtMs)`. An entry is a feed’s address and its answer as an int176.

import type { Address, Hex } from 'viem'
import { encodeAddress, encodeBytes, encodeUint } from './abi-words'

/** A feed’s new answer, as an integer with the feed’s decimals. */
export interface GroupEntry {
  feed: Address
  answer: bigint
}

/**
 * The max number of feeds in one report. Their gas adds up to 15 million, which is below a transaction’s cap
 * (EIP-7825). Members compute reports with it, so it must never change.
 */
const MAX_FEEDS_PER_REPORT = 100

/**
 * Returns how many of a group’s feeds share one report on a chain with this `deliveryMultiplier`.
 * @example feedsPerReport(4) // 25
 */
export const feedsPerReport = (deliveryMultiplier = 1): number => Math.max(Math.floor(MAX_FEEDS_PER_REPORT / deliveryMultiplier), 1)

/**
 * The range of the gas that a report reserves for each feed. A round in a new storage slot needs 34,000 under Prague’s rules, and 129,000
 * under Glamsterdam’s. The max applies to a run that names no amount. Members sign the result, so neither bound may change.
 */
export const GAS_PER_FEED = { min: 36_000, max: 150_000 } as const

/** Returns the gas that a report with this many feeds gives its group. The transaction’s gas limit must cover all of it, used or not. */
export const groupDeliveryGas = (feeds: number, deliveryMultiplier = 1, gasPerFeed: number = GAS_PER_FEED.max): number =>
  (30_000 + gasPerFeed * feeds) * deliveryMultiplier

const SELECTOR = '0x6db10323'
const ANSWER_BITS = 176
const ADDRESS_DIGITS = 40
const ENTRY_DIGITS = ADDRESS_DIGITS + ANSWER_BITS / 4
/** The entries follow two words: their offset, and the time. */
const ENTRIES_OFFSET = 64
const CALL = new RegExp(`^${SELECTOR}0{62}40([0-9a-f]{64})([0-9a-f]{64})([0-9a-f]*)$`)

/** Encodes a call of a group’s `write`. @throws {RangeError} if an answer does not fit in a feed. */
export function encodeGroupWrite(entries: readonly GroupEntry[], observedAtMs: bigint): Hex {
  const packed = entries.map(({ feed, answer }) => {
    if (BigInt.asIntN(ANSWER_BITS, answer) !== answer) throw new RangeError(`${answer} is not a valid int${ANSWER_BITS}.`)
    return encodeAddress(feed).slice(-ADDRESS_DIGITS) + encodeUint(BigInt.asUintN(ANSWER_BITS, answer), ANSWER_BITS).slice(-ANSWER_BITS / 4)
  })
  return `${SELECTOR}${encodeUint(ENTRIES_OFFSET, 32)}${encodeUint(observedAtMs, 64)}${encodeBytes(`0x${packed.join('')}`)}`
}

/** Decodes what {@link encodeGroupWrite} returns, with addresses in lower case. Returns null for any other calldata. */
export function decodeGroupWrite(payload: string): { entries: GroupEntry[]; observedAtMs: number } | null {
  const [, time, length, packed] = CALL.exec(payload) ?? []
  if (time === undefined || length === undefined || packed === undefined) return null
  const digits = 2 * Number.parseInt(length, 16)
  if (digits > packed.length || digits % ENTRY_DIGITS !== 0) return null
  const entries = Array.from({ length: digits / ENTRY_DIGITS }, (_, index): GroupEntry => {
    const entry = packed.slice(index * ENTRY_DIGITS, (index + 1) * ENTRY_DIGITS)
    return { feed: `0x${entry.slice(0, ADDRESS_DIGITS)}`, answer: BigInt.asIntN(ANSWER_BITS, BigInt(`0x${entry.slice(ADDRESS_DIGITS)}`)) }
  })
  return { entries, observedAtMs: Number.parseInt(time, 16) }
}
