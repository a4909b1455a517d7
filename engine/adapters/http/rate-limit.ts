import { setTimeout } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import { type PublishedLimit, publishedLimit } from '../../../bricks/kit/exchanges'
import { hashText } from '../../../bricks/kit/numbers/hash-text'
import { HOST_SLOTS, LEASE_TABLE_BYTES, openLeaseTable } from './lease-table'
import { LIMIT_TABLE_BYTES } from './limit-table'
import { DATABASE_TIMEOUT_MS, type GcraParams, openTurnClient } from './turn-channel'

/** The installation’s rate limit for each host: `perSecond` requests on average, in bursts of up to `burst`. */
export interface HostRate {
  perSecond: number
  burst: number
}

/**
 * The default allows a full committee to send its requests simultaneously, and is far below the rates at which public sources ban clients.
 */
export const DEFAULT_HOST_RATE: HostRate = { perSecond: 100, burst: 200 }

/** Returns the limit for a value of `PHAT_HOST_RATE`. A burst is the requests of two seconds. */
export const hostRateOf = (perSecond = DEFAULT_HOST_RATE.perSecond): HostRate => ({ perSecond, burst: Math.max(1, 2 * perSecond) })

const toGcraParams = ({ perSecond, burst }: HostRate): GcraParams => ({ burst, everyUs: Math.ceil(1_000_000 / perSecond) })

/**
 * Converts a host’s published limit to GCRA parameters. A published burst and rate are used as they are. For a limit of N requests per
 * window, half are the burst and the other half are spread over the window, so that no sliding window contains more than N.
 */
function publishedParams({ requests, perMs, burst: published }: PublishedLimit): GcraParams {
  if (published !== undefined) return { burst: published, everyUs: Math.ceil((1000 * perMs) / requests) }
  const burst = Math.max(1, Math.floor(requests / 2))
  return { burst, everyUs: Math.ceil((1000 * perMs) / Math.max(1, requests - burst)) }
}

/**
 * A turn is a request’s reserved send time. A request that misses its turn by more than this reserves a new one, up to `MAX_ATTEMPTS` in
 * all. Otherwise a process that hung would send all its queued requests at once, on top of those of the other processes.
 */
const MAX_LATE_MS = 1_000
const MAX_ATTEMPTS = 3

/** The index of the cell that holds the latest time until which any request waits for the installation’s limit. */
const LONGEST_WAIT_INDEX = 2 * HOST_SLOTS

/** A monotonic clock in microseconds that is the same in all threads. */
export const sharedNowUs = (): bigint => process.hrtime.bigint() / 1000n

/**
 * Allocates the rate limiter’s state. All threads of a process share it, because they share one IP address. It holds one timestamp per host
 * slot for the installation’s limit, then one per slot for the hosts’ published limits, and then the tables of leases and of learned limits.
 */
export const createRateLimitBuffer = (): SharedArrayBuffer =>
  new SharedArrayBuffer((LONGEST_WAIT_INDEX + 1) * BigInt64Array.BYTES_PER_ELEMENT + LEASE_TABLE_BYTES + LIMIT_TABLE_BYTES)

/** The longest remaining wait of any request that the installation’s limit is delaying, in ms. */
export const longestWaitMs = (memory: SharedArrayBuffer, nowUs = sharedNowUs): number =>
  Math.max(0, Number(Atomics.load(new BigInt64Array(memory), LONGEST_WAIT_INDEX) - nowUs()) / 1000)

/** The state that threads share: the buffer from `createRateLimitBuffer`, and a microsecond clock that is the same in all threads. */
export interface RateLimitOptions {
  memory?: SharedArrayBuffer
  nowUs?: () => bigint
  sleep?: (ms: number) => Promise<void>
}

/**
 * Creates a per-host rate limiter (GCRA) that delays requests, first come first served. Only the installation’s own limit can reject a
 * request. A host’s published limit only delays it, because the host may allow more than it publishes. If `memory` is from
 * `shareHostLimits`, both limits count the requests of all processes.
 */
export function createHostRateLimiter(
  rate: HostRate,
  { memory = createRateLimitBuffer(), nowUs = sharedNowUs, sleep = setTimeout }: RateLimitOptions = {},
) {
  // GCRA’s theoretical arrival time for each slot: when all requests that this process admitted would have been sent at the steady rate.
  const busyUntil = new BigInt64Array(memory)
  const leases = openLeaseTable(memory, nowUs)
  const installationParams = toGcraParams(rate)
  let client = leases.channelId() === 0n ? undefined : openTurnClient(leases.channelId())
  const msSince = (atUs: bigint) => Number(nowUs() - atUs) / 1000

  /** Reserves this process’s next send time and returns the wait until then, in ms. Reserves nothing if the wait would reach `maxWaitMs`. */
  function reserveLocally(slot: number, { everyUs, burst }: GcraParams, maxWaitMs: number): number | undefined {
    const aheadUs = BigInt(Math.floor(everyUs * (burst - 1)))
    for (;;) {
      const atUs = nowUs()
      const until = Atomics.load(busyUntil, slot)
      const fromUs = until > atUs ? until : atUs
      const waitMs = Math.max(0, Math.ceil(Number(fromUs - aheadUs - atUs) / 1000))
      if (waitMs > 0 && waitMs >= maxWaitMs) return undefined
      // Compare-and-swap: if another thread updated the slot first, the loop tries again.
      if (Atomics.compareExchange(busyUntil, slot, until, fromUs + BigInt(everyUs)) === until) return waitMs
    }
  }

  /** Like `reserveLocally`, but among all processes. The wait is negative if the turn has passed while this thread was stalled. */
  async function reserve(slot: number, params: GcraParams, maxWaitMs: number): Promise<number | undefined> {
    if (!client || leases.channelId() === 0n) return reserveLocally(slot, params, maxWaitMs)
    const sinceUs = nowUs()
    const isLeased = leases.spend(slot)
    if (isLeased && leases.claimRenewal(slot)) client.renew(slot, params)
    const turn = isLeased ? sinceUs : await client.request(slot, params, sinceUs, maxWaitMs)
    if (turn === 'full') return undefined
    if (turn === 'unavailable') {
      // A timeout that fires late shows a stall of this process, not of the database.
      const lateMs = msSince(sinceUs) - DATABASE_TIMEOUT_MS
      return lateMs > MAX_LATE_MS ? -lateMs : reserveLocally(slot, shareOf(params, leases.processes(slot)), maxWaitMs)
    }
    // The local limit counts the request too, so that it does not start with a full burst when the database fails.
    reserveLocally(slot, params, Number.POSITIVE_INFINITY)
    return isLeased ? 0 : Math.ceil(-msSince(turn))
  }

  /** Waits for a turn and returns the time waited in ms, or returns undefined at once if the wait would reach `maxWaitMs`. */
  async function waitForTurn(slot: number, params: GcraParams, maxWaitMs: number): Promise<number | undefined> {
    for (let attempt = 1; ; attempt++) {
      const waitMs = await reserve(slot, params, maxWaitMs)
      if (waitMs === undefined) return undefined
      if (waitMs === 0) return 0
      const reservedUs = nowUs()
      if (waitMs > 0) {
        if (params === installationParams) recordWait(waitMs)
        await sleep(waitMs)
      }
      if (!client || msSince(reservedUs) - waitMs <= MAX_LATE_MS || attempt === MAX_ATTEMPTS) return Math.max(0, waitMs)
    }
  }

  function recordWait(waitMs: number) {
    if (waitMs > longestWaitMs(memory, nowUs)) Atomics.store(busyUntil, LONGEST_WAIT_INDEX, nowUs() + BigInt(waitMs * 1000))
  }

  return {
    /**
     * Waits for the host’s published limit, if it has one, and returns the time waited in ms. After `maxWaitMs` the request proceeds
     * anyway, and the host decides whether to accept it.
     */
    async spread(host: string, maxWaitMs: number): Promise<number> {
      const published = publishedLimit(host)
      if (!published) return 0
      const waitedMs = await waitForTurn(HOST_SLOTS + slotOf(host), publishedParams(published), maxWaitMs)
      if (waitedMs === undefined) await sleep(maxWaitMs)
      return waitedMs ?? maxWaitMs
    },
    /**
     * Waits for the installation’s own limit, and returns the time waited in ms.
     * @throws {Fault} `http_rate_limited_locally`, immediately, when the wait would reach `maxWaitMs`.
     */
    async pass(host: string, maxWaitMs: number): Promise<number> {
      const waitedMs = await waitForTurn(slotOf(host), installationParams, maxWaitMs)
      if (waitedMs !== undefined) return waitedMs
      // The wait is recorded for backpressure: other processes may have filled the queue, and this one must then slow down although none of
      // its own requests is waiting.
      if (client) recordWait(Math.ceil(maxWaitMs))
      throw rateLimitedFault(host, rate)
    },
    /** Stops sharing the limits with other processes. */
    close(): void {
      client?.close()
      client = undefined
    },
  }
}

/** One process’s equal part of a limit. */
const shareOf = ({ everyUs, burst }: GcraParams, processes: number): GcraParams => ({
  everyUs: everyUs * processes,
  burst: Math.max(1, burst / processes),
})

const slotOf = (host: string): number => hashText(host) % HOST_SLOTS

const rateLimitedFault = (host: string, { perSecond }: HostRate): Fault =>
  new Fault('http_rate_limited_locally', `This installation’s rate limit for ${host} is ${perSecond} requests per second.`, {
    remedy: 'Run less often, spread schedules over the minute, or ask an admin to raise the limit.',
    retry: true,
  })
