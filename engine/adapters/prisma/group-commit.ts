import { createPace } from './pace'
import { wasRefused } from './sql'

interface Waiting<Item, Result> {
  item: Item
  resolve(result: Result): void
  reject(error: unknown): void
}

/** How items are written together. */
export interface GroupOptions<Item, Result> {
  /** Writes them in one transaction; gives a result for each, in their order. */
  write(items: Item[]): Promise<Result[]>
  /** All processes write in one order, so that two transactions never wait for each other. */
  orderOf(item: Item): string
  /** Transactions on their way at once. */
  concurrency?: number
}

const most = 64

/**
 * Group commit: while some are on their way to the disk, the next gather, and share a transaction. An item that Postgres refuses fails alone.
 * One whose answer is lost may have been written or not, and fails too: who asked for it has to look.
 */
export function groupCommit<Item, Result>({
  write,
  orderOf,
  concurrency: atOnce = 2,
}: GroupOptions<Item, Result>): (item: Item) => Promise<Result> {
  let waiting: Waiting<Item, Result>[] = []
  let flying = 0
  let isAsked = false
  const pace = createPace()

  const send = async (batch: Waiting<Item, Result>[]): Promise<void> => {
    try {
      const results = await write(batch.map(({ item }) => item))
      for (const [place, { resolve }] of batch.entries()) resolve(results[place] as Result)
    } catch (error) {
      if (batch.length > 1 && wasRefused(error)) for (const one of batch) await send([one])
      else for (const { reject } of batch) reject(error)
    }
  }
  const flush = async () => {
    isAsked = false
    if (flying >= atOnce || waiting.length === 0) return
    const batch = waiting.slice(0, most)
    waiting = waiting.slice(most)
    flying++
    await send(batch.sort((a, b) => compare(orderOf(a.item), orderOf(b.item))))
    flying--
    void flush()
  }
  return (item) =>
    new Promise((resolve, reject) => {
      waiting.push({ item, resolve, reject })
      pace.count()
      if (isAsked) return
      isAsked = true
      const waitMs = pace.waitMs()
      if (waitMs > 0) setTimeout(() => void flush(), waitMs)
      else setImmediate(() => void flush())
    })
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
