import { setTimeout as wait } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import { type PublishedLimit, publishedLimit } from '../../../bricks/kit/exchanges'
import { hashText } from '../../network/market/random'

/** How often this installation asks any one host: `perSecond` in the long run, `burst` at once. */
export interface HostRate {
  perSecond: number
  burst: number
}

/** Enough for a full committee that wakes at once, and far below what public sources ban for. */
export const DEFAULT_HOST_RATE: HostRate = { perSecond: 100, burst: 200 }

/** So many may go at once, and one more each so many microseconds. */
interface Pace {
  burst: number
  everyUs: number
}

const ownPace = ({ perSecond, burst }: HostRate): Pace => ({ burst, everyUs: 1_000_000 / perSecond })

/**
 * What a host publishes as burst and rate is taken as that. Of a number in a time, half may go at once and the other half over the time, so that
 * no stretch of it, wherever it begins, holds more.
 */
function publishedPace({ requests, perMs, burst: published }: PublishedLimit): Pace {
  if (published !== undefined) return { burst: published, everyUs: (1000 * perMs) / requests }
  const burst = Math.max(1, Math.floor(requests / 2))
  return { burst, everyUs: (1000 * perMs) / Math.max(1, requests - burst) }
}

// So many that two hosts hardly ever share a place; if they do, they share their pace.
const PLACES = 65_536
/** Where it is noted until when any request waits for this installation’s limit. */
const WAITING = 2 * PLACES

const sharedNowUs = (): bigint => process.hrtime.bigint() / 1000n

/** Memory in which the threads of a process note when each host may be asked next, as they share its address: by this installation, then by the host. */
export const createRateLimitBuffer = (): SharedArrayBuffer => new SharedArrayBuffer((WAITING + 1) * BigInt64Array.BYTES_PER_ELEMENT)

/** How long the last request in any host’s queue still has to wait, ms. */
export const longestWaitMs = (memory: SharedArrayBuffer, nowUs = sharedNowUs): number =>
  Math.max(0, Number(Atomics.load(new BigInt64Array(memory), WAITING) - nowUs()) / 1000)

/** What threads have in common; a clock in microseconds that all of them read alike. */
export interface RateLimitOptions {
  memory?: SharedArrayBuffer
  nowUs?: () => bigint
}

/** Spreads requests, each host’s in order of calling. Only what this installation allows is a limit: what a host publishes may be less than it grants. */
export function limitHosts(rate: HostRate, { memory = createRateLimitBuffer(), nowUs = sharedNowUs }: RateLimitOptions = {}) {
  // For each pace of a host: until when all that has passed would have taken, had it gone one by one.
  const busyUntil = new BigInt64Array(memory)

  /** Takes the next turn and says how long it is until then, ms. One that would come after `mostMs` is not taken. */
  function takeTurn(place: number, pace: Pace, mostMs: number): number | undefined {
    const everyUs = Math.ceil(pace.everyUs)
    const aheadUs = BigInt(Math.floor(everyUs * (pace.burst - 1)))
    for (;;) {
      const atUs = nowUs()
      const until = Atomics.load(busyUntil, place)
      const fromUs = until > atUs ? until : atUs
      const waitMs = Math.max(0, Math.ceil(Number(fromUs - aheadUs - atUs) / 1000))
      if (waitMs > 0 && waitMs >= mostMs) return undefined
      // Another thread may have been faster.
      if (Atomics.compareExchange(busyUntil, place, until, fromUs + BigInt(everyUs)) === until) return waitMs
    }
  }

  return {
    /** Waits until a host that publishes a limit may be asked again, but never longer than `mostMs`: then the host decides. Resolves as `pass`. */
    async spread(host: string, mostMs: number): Promise<number> {
      const published = publishedLimit(host)
      if (!published) return 0
      const waitMs = takeTurn(PLACES + placeOf(host), publishedPace(published), mostMs) ?? mostMs
      if (waitMs > 0) await wait(waitMs)
      return waitMs
    },
    /**
     * Waits until this installation may ask the host again, and resolves with how long that took (ms). Whoever would wait longer than `mostMs`
     * does not wait at all. @throws {Fault} `http_rate_limited_locally`.
     */
    async pass(host: string, mostMs: number): Promise<number> {
      const waitMs = takeTurn(placeOf(host), ownPace(rate), mostMs)
      if (waitMs === undefined) throw tooOften(host, rate)
      if (waitMs > longestWaitMs(memory, nowUs)) Atomics.store(busyUntil, WAITING, nowUs() + BigInt(waitMs * 1000))
      if (waitMs > 0) await wait(waitMs)
      return waitMs
    },
  }
}

const placeOf = (host: string): number => hashText(host) % PLACES

const tooOften = (host: string, { perSecond }: HostRate): Fault =>
  new Fault('http_rate_limited_locally', `This installation asks ${host} at most ${perSecond} times a second.`, {
    remedy: 'Run less often, spread schedules over the minute, or have the installation allow more.',
    retry: true,
  })
