const YEAR_MS = 365 * 86_400_000
/** The yearly volatility of each simulated price, and the correlation of any two. Both are typical of crypto assets. */
const VOLATILITY = 0.7
const CORRELATION = 0.6
/** How many price moves a simulation draws, and at most if a long heartbeat needs more. Each quote runs one. */
const MOVES = { usual: 400_000, max: 2_000_000 }
/** The standard deviation of the sum of four random bytes. */
const BYTE_SUM_DEVIATION = Math.sqrt((4 * (256 ** 2 - 1)) / 12)

/** Feeds that are written together when one value has moved by `percent`, or at the latest after `heartbeatMs`. */
export interface Gate {
  feeds: number
  percent: number
  heartbeatMs: number
}

/** Returns roughly normal numbers from a xorshift generator. Its seed is fixed, so that a workflow always gets the same estimate. */
function createNoise(): () => number {
  const state = Int32Array.of(0x2545f491)
  return () => {
    let bits = state[0] ?? 0
    bits ^= bits << 13
    bits ^= bits >>> 17
    bits ^= bits << 5
    state[0] = bits
    return ((bits & 255) + ((bits >>> 8) & 255) + ((bits >>> 16) & 255) + (bits >>> 24) - 510) / BYTE_SUM_DEVIATION
  }
}

/** Estimates from correlated random walks how many runs a year write each number of feeds. */
export function simulateDue(gates: readonly Gate[], intervalMs: number): { feeds: number; runsPerYear: number }[] {
  const walks = gates.map(({ feeds, percent, heartbeatMs }) => ({
    feeds,
    threshold: percent / 100,
    maxAge: Math.max(1, Math.floor(heartbeatMs / intervalMs)),
    move: 0,
    age: 0,
  }))
  const period = Math.max(...walks.map(({ maxAge }) => maxAge))
  const periods = Math.min(5_000, Math.ceil(MOVES.usual / walks.length / period))
  const runs = Math.min(periods * period, Math.floor(MOVES.max / walks.length))
  const deviation = VOLATILITY * Math.sqrt(intervalMs / YEAR_MS)
  const [shared, own] = [deviation * Math.sqrt(CORRELATION), deviation * Math.sqrt(1 - CORRELATION)]
  const noise = createNoise()
  const counts = new Map<number, number>()
  for (let run = 0; run < runs; run++) {
    const market = shared * noise()
    let due = 0
    for (const walk of walks) {
      walk.move += market + own * noise()
      if (++walk.age < walk.maxAge && Math.abs(walk.move) < walk.threshold) continue
      due += walk.feeds
      walk.move = walk.age = 0
    }
    if (due > 0) counts.set(due, (counts.get(due) ?? 0) + 1)
  }
  const runsPerYear = YEAR_MS / intervalMs
  // A simulation that ends before any write leaves only the heartbeats.
  if (counts.size === 0) return walks.map(({ feeds, maxAge }) => ({ feeds, runsPerYear: runsPerYear / maxAge }))
  return [...counts].map(([feeds, count]) => ({ feeds, runsPerYear: (runsPerYear * count) / runs }))
}
