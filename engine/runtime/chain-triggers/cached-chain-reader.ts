import type { Hex } from 'viem'
import { nullIfPruned } from '../../protocol/chain-watch/pruned-history'
import type { BlockName, ChainReader, Header } from '../../protocol/chain-watch/reader'
import { createLruCache } from '../async/lru-cache'

/** A caching `ChainReader` that all deployments on one chain share. */
export interface CachedChainReader extends ChainReader {
  /**
   * Starts a new poll. Within a poll each request is made only once, even if it fails. Block headers stay cached across polls as long as
   * the new head descends from the previous one.
   */
  renew(): void
  /** Clears the header cache. Call it when a node reports a block hash that differs from the cached one. */
  forget(): void
  /**
   * The shortest recent interval between blocks, in ms; 0 until several were seen. The minimum is used because one late block does not
   * predict the next.
   */
  readonly blockMs: number
}

/** Wraps a `ChainReader` with an LRU cache of block headers, which is cleared when a reorg is detected. */
export function createCachedChainReader(reader: ChainReader): CachedChainReader {
  const headers = createLruCache<Header>(2_000)
  const requests = createLruCache<{ header: Promise<Header | null> }>(10_000)
  const readings = createLruCache<{ reading: Promise<Hex> }>(10_000)
  const tips = new Map<BlockName, Header>()
  let finality: ReturnType<ChainReader['finality']> | undefined
  let intervalsMs = [0, 0, 0, 0]

  async function isSameBranch(tip: Header, last: Header): Promise<boolean> {
    if (tip.number <= last.number) return (tip.number === last.number ? last : headers.get(String(tip.number)))?.hash === tip.hash
    if (tip.number === last.number + 1) return tip.parentHash === last.hash
    return (await reader.header(last.number).catch(nullIfPruned))?.hash === last.hash
  }

  async function fetchHeader(name: BlockName): Promise<Header | null> {
    const header = await reader.header(name)
    if (!header) return null
    if (typeof name !== 'number') {
      const last = tips.get(name)
      const isOnBranch = last !== undefined && (await isSameBranch(header, last))
      // Clear the cache after a reorg, and when a finality tag advances: blocks above its old position were cached before they were final.
      if (!isOnBranch || (name !== 'latest' && header.number > last.number)) headers.clear()
      if (isOnBranch && header.number > last.number) {
        headers.set(String(last.number), last)
        intervalsMs = [(header.timeMs - last.timeMs) / (header.number - last.number), ...intervalsMs.slice(0, -1)]
      }
      // An older block on the same branch comes from a lagging node, and must not move the tip back.
      if (!isOnBranch || header.number > last.number) tips.set(name, header)
    }
    headers.set(String(header.number), header)
    return header
  }

  return {
    ...reader,
    header: async (name) => headers.get(String(name)) ?? requests.once(String(name), () => ({ header: fetchHeader(name) })).header,
    read: (watch, at) => readings.once(JSON.stringify([watch.read, at.hash]), () => ({ reading: reader.read(watch, at) })).reading,
    finality() {
      finality ??= reader.finality()
      return finality
    },
    renew() {
      finality = undefined
      requests.clear()
      readings.clear()
    },
    forget: headers.clear,
    get blockMs() {
      return Math.min(...intervalsMs)
    },
  }
}
