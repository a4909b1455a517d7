import type { Clock } from '../../interfaces'
import { MAX_ANSWER_BYTES } from './protocol'
import { rateLimited } from './refusals'

export const REQUESTS_PER_SECOND = 150
export const BURST = 600
/** This many bytes of a body cost as much as one request. */
export const BYTES_PER_TOKEN = 100_000
const MAX_OPEN_REQUESTS = 128
const MAX_BUFFERED_BYTES = 2 * MAX_ANSWER_BYTES

/** One request’s use of its node’s quota. */
export interface QuotaUse {
  /** Passes a body on while it counts its bytes. @throws {Fault} `node_rate_limited`. */
  meter(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>
  /** Runs a query after the node’s earlier ones, so that one node occupies one database connection at most. */
  inTurn<Result>(query: () => Promise<Result>): Promise<Result>
  release(): void
}

/**
 * Creates the quota of one node in one process: a token bucket for requests and bytes, and concurrency limits. Returns a function that
 * begins a request, or throws `node_rate_limited`.
 */
export function createNodeQuota(clock: Pick<Clock, 'monotonicMs'>): () => QuotaUse {
  let tokens = BURST
  let refilledMs = clock.monotonicMs()
  let openRequests = 0
  let buffered = 0
  let lastQuery: Promise<unknown> = Promise.resolve()
  return () => {
    const nowMs = clock.monotonicMs()
    tokens = Math.min(BURST, tokens + ((nowMs - refilledMs) * REQUESTS_PER_SECOND) / 1_000)
    refilledMs = nowMs
    if (tokens < 1 || openRequests >= MAX_OPEN_REQUESTS) throw rateLimited()
    tokens--
    openRequests++
    let requestBytes = 0
    return {
      async *meter(chunks) {
        for await (const chunk of chunks) {
          requestBytes += chunk.byteLength
          buffered += chunk.byteLength
          tokens -= chunk.byteLength / BYTES_PER_TOKEN
          if (buffered > MAX_BUFFERED_BYTES) throw rateLimited()
          yield chunk
        }
      },
      inTurn(query) {
        const result = lastQuery.then(query)
        lastQuery = result.then(
          () => {},
          () => {},
        )
        return result
      },
      release() {
        openRequests--
        buffered -= requestBytes
      },
    }
  }
}
