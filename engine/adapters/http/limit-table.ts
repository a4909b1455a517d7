import { hashText } from '../../../bricks/kit/numbers/hash-text'

/** Reads a record from consecutive cells. It is one object literal, because every request reads several records and a loop is far slower. */
const recordAt = (cells: ArrayLike<number>, start: number) => ({
  quota: cells[start] ?? 0,
  roundStartMs: cells[start + 1] ?? 0,
  sent: cells[start + 2] ?? 0,
  refused: cells[start + 3] ?? 0,
  emptyRounds: cells[start + 4] ?? 0,
  cleanRounds: cells[start + 5] ?? 0,
  strikes: cells[start + 6] ?? 0,
  nextMs: cells[start + 7] ?? 0,
  limitedMs: cells[start + 8] ?? 0,
  admittedMs: cells[start + 9] ?? 0,
  refusingSinceMs: cells[start + 10] ?? 0,
  pausedUntilMs: cells[start + 11] ?? 0,
  pauseMs: cells[start + 12] ?? 0,
  pauseStatus: cells[start + 13] ?? 0,
})

/** What is known about one key’s rate limit. Every field of a new record is 0. `learned-limit.ts` explains the fields. */
export type LimitRecord = ReturnType<typeof recordAt>

/** Returns the record of a key about which nothing is known. */
export const emptyRecord = (): LimitRecord => recordAt([], 0)

const SLOTS = 8_192
/** A slot holds the hash of its key, and then the fields in the record’s order. */
const SLOT_LENGTH = 1 + Object.keys(emptyRecord()).length
const LOCK_BYTES = 8
/** A thread that was terminated may have left the lock held. The records are only hints, so the others proceed after this long. */
const LOCK_TIMEOUT_MS = 20

/** The size of the table in shared memory. */
export const LIMIT_TABLE_BYTES = LOCK_BYTES + SLOTS * SLOT_LENGTH * Float64Array.BYTES_PER_ELEMENT

/** A fixed-size hash table of limit records that threads share. A key that is written evicts another key in the same slot. */
export interface LimitTable {
  read(key: string): LimitRecord
  /** Lets `change` modify the key’s record while no other thread can, and returns its result. */
  update<Result>(key: string, change: (record: LimitRecord) => Result): Result
}

/** Opens the table in the last `LIMIT_TABLE_BYTES` of `memory`. */
export function openLimitTable(memory: SharedArrayBuffer): LimitTable {
  const offset = memory.byteLength - LIMIT_TABLE_BYTES
  const lock = new Int32Array(memory, offset, 1)
  const cells = new Float64Array(memory, offset + LOCK_BYTES)

  function withSlot<Result>(key: string, isWrite: boolean, use: (record: LimitRecord) => Result): Result {
    const hash = hashText(key)
    const start = (hash % SLOTS) * SLOT_LENGTH
    while (Atomics.compareExchange(lock, 0, 0, 1) !== 0) if (Atomics.wait(lock, 0, 1, LOCK_TIMEOUT_MS) === 'timed-out') break
    try {
      const record = cells[start] === hash ? recordAt(cells, start + 1) : emptyRecord()
      const result = use(record)
      if (isWrite) {
        cells[start] = hash
        cells.set(Object.values(record), start + 1)
      }
      return result
    } finally {
      Atomics.store(lock, 0, 0)
      Atomics.notify(lock, 0)
    }
  }

  return {
    read: (key) => withSlot(key, false, (record) => record),
    update: (key, change) => withSlot(key, true, change),
  }
}
