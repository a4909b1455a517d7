import type { Hex } from 'viem'
import type { BlockName, ChainReader, Header } from '../../chain-watch/reader'
import { createLruCache } from '../async/lru-cache'

/** A chain as all its deployments share it. */
export interface Trail extends ChainReader {
  /** Begins a look: within one, each question is asked once, also when it fails. Blocks are kept for longer, while the newest follows from them. */
  renew(): void
  /** A node has named another block than the one that is kept. */
  forget(): void
  /** The least time between the newest blocks, ms, for one that is late says nothing of the next; 0 until several were seen. */
  readonly blockMs: number
}

/** Remembers the blocks of a chain, and finds out when they were replaced. */
export function createTrail(reader: ChainReader): Trail {
  const kept = createLruCache<Header>(2_000)
  const asked = createLruCache<{ header: Promise<Header | null> }>(10_000)
  const readings = createLruCache<{ reading: Promise<Hex> }>(10_000)
  const tips = new Map<BlockName, Header>()
  let apartMs = [0, 0, 0, 0]

  async function follows(tip: Header, last: Header): Promise<boolean> {
    if (tip.number <= last.number) return (tip.number === last.number ? last : kept.get(String(tip.number)))?.hash === tip.hash
    if (tip.number === last.number + 1) return tip.parentHash === last.hash
    return (await reader.header(last.number))?.hash === last.hash
  }

  async function fetchHeader(name: BlockName): Promise<Header | null> {
    const header = await reader.header(name)
    if (!header) return null
    if (typeof name !== 'number') {
      const last = tips.get(name)
      const isOnward = last !== undefined && (await follows(header, last))
      // Blocks beyond the last tip were not final when they were kept.
      if (!isOnward || (name !== 'latest' && header.number > last.number)) kept.clear()
      if (isOnward && header.number > last.number) {
        kept.set(String(last.number), last)
        apartMs = [(header.timeMs - last.timeMs) / (header.number - last.number), ...apartMs.slice(0, -1)]
      }
      // One of several nodes may be behind.
      if (!isOnward || header.number > last.number) tips.set(name, header)
    }
    kept.set(String(header.number), header)
    return header
  }

  return {
    ...reader,
    header: async (name) => kept.get(String(name)) ?? asked.once(String(name), () => ({ header: fetchHeader(name) })).header,
    read: (watch, at) => readings.once(JSON.stringify([watch.read, at.hash]), () => ({ reading: reader.read(watch, at) })).reading,
    renew() {
      asked.clear()
      readings.clear()
    },
    forget: kept.clear,
    get blockMs() {
      return Math.min(...apartMs)
    },
  }
}
