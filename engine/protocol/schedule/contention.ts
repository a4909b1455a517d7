import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { publishedLimit } from '../../../bricks/kit/exchanges'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { mostRunsOf } from '../../workflow/compile/loops'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'

/** `startDelay` spaces runs for this load: seven workers that each make one request to a host that allows 100 a second. */
const REFERENCE = { members: 7, rate: 100 }
/** The requests that a write makes to an EVM chain’s RPC node: a gas estimate, a simulation, the broadcast and the receipt. */
const REQUESTS_PER_WRITE = 4

/** What one run of a bundle requests, without retries. */
export interface BundleRequests {
  /** One entry for each request of a step. `count` includes the items of a loop. Only one member performs an effect. */
  http: { host: string; count: number; isEffect: boolean }[]
  chainsRead: readonly string[]
}

/** Lists the requests of one run of a bundle. */
export const bundleRequests = ({ plan: { steps }, permissions }: BundleContent, catalogue: Catalogue): BundleRequests => ({
  chainsRead: permissions.chainsRead,
  http: steps.flatMap((step) => {
    const { hosts = [] } = findBrick(catalogue, step.brick, step.version)?.permissions?.(step.config) ?? {}
    return hosts.map((host) => ({ host, count: mostRunsOf(step, steps, catalogue), isEffect: step.kind === 'effect' }))
  }),
})

/** The facts that determine a due run’s load on hosts and RPC nodes. */
export interface RunDemand {
  requests: BundleRequests
  /** The size of the drawn committee, or null for named operators. */
  members: number | null
  /** The chain of each target. */
  targetChains: readonly string[]
}

/** The installation’s rate limits. */
export interface RateLimits {
  /** `PHAT_HOST_RATE`, in requests per second. */
  hostRate?: number | undefined
  /** Whether the installation itself serves this host or chain, which then has no limit. */
  isLocal(hostOrChain: string): boolean
}

/**
 * Returns the `dueCount` that `startDelay` should use for each of the runs that are due together. It is the load that the other runs put on
 * this run’s busiest host or RPC node, in reference runs, plus one. So a run that shares nothing gets 1, and is not delayed. The result
 * never exceeds the number of runs, and is that number if a run’s load is unknown.
 */
export function contentionOf(runs: readonly RunDemand[], limits: RateLimits): number[] {
  const loads = runs.map((run) => loadOf(run, limits))
  const totals = new Map<string, number>()
  for (const { shares } of loads) for (const [key, share] of shares) totals.set(key, (totals.get(key) ?? 0) + share)
  return loads.map(({ shares, isKnown }) => {
    const others = Math.max(0, ...[...shares].map(([key, share]) => (totals.get(key) ?? share) - share))
    return isKnown ? Math.min(runs.length, 1 + others) : runs.length
  })
}

/** Returns a run’s load on each host and chain, in reference runs. */
function loadOf({ requests, members, targetChains }: RunDemand, { hostRate = REFERENCE.rate, isLocal }: RateLimits) {
  const shares = new Map<string, number>()
  const add = (key: string, count: number, rate = REFERENCE.rate) => {
    if (!isLocal(key)) shares.set(key, (shares.get(key) ?? 0) + (count / REFERENCE.members) * (REFERENCE.rate / rate))
  }
  const n = members ?? REFERENCE.members
  for (const { host, count, isEffect } of requests.http) {
    const published = publishedLimit(host)
    add(host, isEffect ? count : count * n, published ? Math.min(hostRate, (1000 * published.requests) / published.perMs) : hostRate)
  }
  // `PHAT_HOST_RATE` does not apply to RPC nodes, so raising it must not increase their load.
  for (const chain of requests.chainsRead) add(chain, n)
  for (const chain of targetChains) add(chain, REQUESTS_PER_WRITE)
  // The engine knows neither the capacity of operators’ nodes, nor how many requests a chain read or a multisig approval takes.
  const isKnown = members !== null && requests.chainsRead.every(isLocal) && targetChains.every((chain) => familyOf(chain) === 'evm')
  return { shares, isKnown }
}
