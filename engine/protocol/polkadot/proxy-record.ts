import { concatHex, type Hex, hexToNumber, numberToHex, pad, size, slice } from 'viem'
import { decodeMark, decodeWorkers, encodeMark, encodeWorkers, type Mark } from './feed-value'

/**
 * The collection id of an account that was opened on a chain without an NFT pallet. No real collection gets it: `nfts` counts up from 0, and
 * ids for `uniques` are chosen around 2³¹ or below.
 */
export const NO_COLLECTION = 0xffff_ffff

/**
 * What an account without a collection stores in its own list of proxies. Each entry holds 32 bytes of it as its delegate, and has a delay
 * of over four billion blocks, so it could not act even if somebody had a key for those bytes.
 */
export interface ProxyRecord {
  /** Counts the account’s updates. It is in the first entry, so every update removes that entry, and fails if it is gone. */
  counter: number
  mark: Mark | null
  /** The roster indexes of the committee, if it consists of simulated workers. */
  workers: readonly number[]
}

interface RecordEntry {
  delegate: Hex
  delay: number
}

const FIRST_DELAY = 0xffff_ffff
const ENTRY_BYTES = 32
/** The counter has 4 bytes, the mark 40, and the number of workers 1. Two bytes for each worker follow. */
const HEADER_BYTES = 45
const NO_MARK = pad('0x', { size: 40 })

/** Returns how many proxy entries a record takes that lists this many workers. */
export const countRecordEntries = (workers: number): number => Math.ceil((HEADER_BYTES + 2 * workers) / ENTRY_BYTES)

/** The entries of the largest committee’s record. */
export const MAX_RECORD_ENTRIES = countRecordEntries(31)

/** Whether a proxy entry is part of a record. */
export const isRecordEntry = ({ delay }: RecordEntry): boolean => delay > FIRST_DELAY - MAX_RECORD_ENTRIES

/** Splits a record into proxy entries. The delay gives each entry’s position. */
export function encodeRecord({ counter, mark, workers }: ProxyRecord): RecordEntry[] {
  const listed = encodeWorkers(workers) ?? '0x'
  const count = size(listed) / 2
  const bytes = concatHex([numberToHex(counter, { size: 4 }), mark ? encodeMark(mark) : NO_MARK, numberToHex(count, { size: 1 }), listed])
  return Array.from({ length: countRecordEntries(count) }, (_, at) => ({
    delegate: pad(slice(bytes, at * ENTRY_BYTES, (at + 1) * ENTRY_BYTES), { dir: 'right' }),
    delay: FIRST_DELAY - at,
  }))
}

/** Reads the record in an account’s proxies. Returns undefined unless its entries are exactly those that `encodeRecord` writes. */
export function decodeRecord(proxies: readonly RecordEntry[]): ProxyRecord | undefined {
  const entries = proxies.filter(isRecordEntry).sort((a, b) => b.delay - a.delay)
  const bytes = concatHex(entries.map(({ delegate }) => delegate))
  if (size(bytes) < HEADER_BYTES) return undefined
  const mark = slice(bytes, 4, 44)
  // Larger times than 2⁴⁸ ms are not those of a run, and may not fit a number.
  if (!mark.startsWith('0x0000')) return undefined
  const record = {
    counter: hexToNumber(slice(bytes, 0, 4)),
    mark: mark === NO_MARK ? null : decodeMark(mark),
    workers: decodeWorkers(slice(bytes, HEADER_BYTES)).slice(0, hexToNumber(slice(bytes, 44, HEADER_BYTES))),
  }
  const expected = encodeRecord(record)
  return expected.length === entries.length && entriesNotIn(expected, entries).length === 0 ? record : undefined
}

/** Returns those of `entries` that `others` lacks. */
export const entriesNotIn = (entries: readonly RecordEntry[], others: readonly RecordEntry[]): RecordEntry[] =>
  entries.filter(({ delegate, delay }) => !others.some((other) => other.delegate === delegate && other.delay === delay))
