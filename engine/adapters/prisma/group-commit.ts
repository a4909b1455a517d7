import { createBatchDelay } from './batch-delay'
import { sharedTransaction } from './shared-transaction'
import { wasRefused } from './sql'

interface PendingItem<Item, Result> {
  item: Item
  resolve(result: Result): void
  reject(error: unknown): void
}

/** Options of `groupCommit`. */
export interface GroupOptions<Item, Result> {
  /** Writes a batch in one transaction, and returns one result per item in the same order. */
  write(items: Item[]): Promise<Result[]>
  /** The sort key within a batch. All processes lock rows in this order, which prevents deadlocks. */
  orderOf(item: Item): string
  /** The run that an item belongs to. Items wait for a larger batch only while several runs overlap. Defaults to `orderOf`. */
  runOf?(item: Item): string
  /** The maximum number of concurrent transactions. Defaults to 2. */
  concurrency?: number
}

const MAX_BATCH_SIZE = 64

/**
 * Group commit: items that arrive while earlier transactions are in flight are batched into one transaction. If Postgres rejects a batch,
 * its items are retried one by one, so that only the bad item fails. If the response is lost, all items fail although they may have been
 * written, and their callers must check.
 */
export function groupCommit<Item, Result>({
  write,
  orderOf,
  runOf = orderOf,
  concurrency = 2,
}: GroupOptions<Item, Result>): (item: Item) => Promise<Result> {
  let waiting: PendingItem<Item, Result>[] = []
  let inFlight = 0
  let isFlushScheduled = false
  const delay = createBatchDelay()

  const send = async (batch: PendingItem<Item, Result>[]): Promise<void> => {
    try {
      const results = await write(batch.map(({ item }) => item))
      for (const [index, { resolve }] of batch.entries()) resolve(results[index] as Result)
    } catch (error) {
      if (batch.length > 1 && wasRefused(error)) for (const one of batch) await send([one])
      else for (const { reject } of batch) reject(error)
    }
  }
  const flush = async () => {
    isFlushScheduled = false
    if (inFlight >= concurrency || waiting.length === 0) return
    const batch = waiting.slice(0, MAX_BATCH_SIZE)
    waiting = waiting.slice(MAX_BATCH_SIZE)
    inFlight++
    await send(batch.sort((a, b) => compare(orderOf(a.item), orderOf(b.item))))
    inFlight--
    void flush()
  }
  return (item) => {
    // An item of a shared transaction may still be rolled back, so it cannot be batched with the items of other callers.
    if (sharedTransaction()) return new Promise((resolve, reject) => void send([{ item, resolve, reject }]))
    const done = new Promise<Result>((resolve, reject) => void waiting.push({ item, resolve, reject }))
    delay.track(runOf(item), done)
    if (!isFlushScheduled) {
      isFlushScheduled = true
      const waitMs = delay.waitMs()
      if (waitMs > 0) setTimeout(() => void flush(), waitMs)
      else setImmediate(() => void flush())
    }
    return done
  }
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
