import { isChainTimeout } from '../../../protocol/settle/chain-timeout'

/** pallet-revive’s node responds with 429 above 100 open requests. The engine, its workers, the web app and operators may share one node. */
const MAX_OPEN_READS = 12

/**
 * Creates a semaphore for one client’s reads, of which a group of 100 feeds starts hundreds at once. `isLimited` says whether the chain
 * needs it, and is asked only when the limit is reached.
 */
export function createReadLimiter(isLimited: () => Promise<boolean>) {
  const waiting: { resolve(): void; reject(error: unknown): void }[] = []
  let open = 0
  let responses = 0
  const unlimitedUnlessTimeout = (error: unknown) => (isChainTimeout(error) ? Promise.reject(error) : false)

  return <Args extends unknown[], Result>(read: (...args: Args) => Promise<Result>) =>
    async (...args: Args): Promise<Result> => {
      const mayWait = open >= MAX_OPEN_READS && (await isLimited().catch(unlimitedUnlessTimeout))
      if (mayWait && open >= MAX_OPEN_READS) await new Promise<void>((resolve, reject) => waiting.push({ resolve, reject }))
      else open++
      const responsesAtStart = responses
      try {
        const result = await read(...args)
        responses++
        return result
      } catch (error) {
        // Waiting reads share a timeout, or the queue would grow without bound while the node hangs. If the node has answered other reads
        // meanwhile, only this one was slow, as a receiver with an endless loop is.
        if (isChainTimeout(error) && responses === responsesAtStart) for (const { reject } of waiting.splice(0)) reject(error)
        throw error
      } finally {
        const next = waiting.shift()
        if (next) next.resolve()
        else open--
      }
    }
}
