import { decodeGroupWrite } from '../attest/group-call'

/** One feed’s value in a report. */
export interface FeedWrite {
  /** The feed’s address in lower case. On a Substrate chain it is the report’s receiver. */
  feed: string
  /** The value as an integer with the feed’s decimals. */
  answer: bigint
  observedAtMs: number
}

/** The parts of a report, or of its settlement, that say which values went to which feeds. */
export interface FeedReport {
  receiver: string
  payload: string
  unwritten?: readonly { feed: string }[] | null | undefined
}

/** The calldata of a feed’s `write(int256 answer, uint64 observedAtMs)`. */
const SINGLE_WRITE = /^0x8fe471cc([0-9a-f]{64})([0-9a-f]{64})$/

/** Decodes the values that a report sends to a feed, or to the feeds of a group. Any other call has none. */
export function decodeFeedWrites({ receiver, payload }: FeedReport): FeedWrite[] {
  const group = decodeGroupWrite(payload)
  if (group) return group.entries.map((entry) => ({ ...entry, observedAtMs: group.observedAtMs }))
  const [, answer, time] = SINGLE_WRITE.exec(payload) ?? []
  if (answer === undefined || time === undefined) return []
  return [{ feed: receiver.toLowerCase(), answer: BigInt.asIntN(256, BigInt(`0x${answer}`)), observedAtMs: Number.parseInt(time, 16) }]
}

/** Returns the values of a delivered report that their feeds stored. A feed of a group may have rejected or ignored its value. */
export function storedFeedWrites(report: FeedReport): FeedWrite[] {
  const unwritten = new Set(report.unwritten?.map(({ feed }) => feed))
  return decodeFeedWrites(report).filter(({ feed }) => !unwritten.has(feed))
}
