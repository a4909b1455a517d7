import { type Chain, lastMeteringOf, type Metering, meteringOf } from '@/engine/server'

/** A hanging node delays a page by at most this long. The measurement continues, and a later request gets its result. */
const TIMEOUT_MS = 3_000

/** Reads how a chain counts gas. Its prices were checked at most `maxAgeMs` ago, unless its node is slow or down. */
export function readMetering(chain: Chain, { maxAgeMs = 5_000, timeoutMs = TIMEOUT_MS } = {}): Promise<Metering> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(lastMeteringOf(chain)), timeoutMs)
    void meteringOf(chain, maxAgeMs)
      .then(resolve, reject)
      .then(() => clearTimeout(timer))
  })
}
