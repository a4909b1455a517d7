import { markProgress } from './stuck-loops'

const CONCURRENCY = 8

/**
 * Calls `work` for every item, with at most `CONCURRENCY` calls in flight. The limit avoids overloading an RPC node. Each finished item
 * counts as progress of `loop`.
 */
export async function mapConcurrent<T>(all: readonly T[], work: (one: T) => Promise<void>, loop?: AbortSignal): Promise<void> {
  const remaining = all.values()
  const runWorker = async () => {
    for (const one of remaining) {
      await work(one)
      markProgress(loop)
    }
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, runWorker))
}
