const CONCURRENCY = 8

/** Calls `work` for every item, with at most `CONCURRENCY` calls in flight, which an RPC node handles well. */
export async function mapConcurrent<T>(all: readonly T[], work: (one: T) => Promise<void>): Promise<void> {
  const remaining = all.values()
  const workOn = async () => {
    for (const one of remaining) await work(one)
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, workOn))
}
