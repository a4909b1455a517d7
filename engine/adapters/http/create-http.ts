import { setTimeout as wait } from 'node:timers/promises'
import { Agent } from 'undici'
import { Fault } from '../../../bricks/kit'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import { maxResponseBytes } from '../../../bricks/kit/storage/read-gateway'
import type { WallClock } from '../../interfaces/clock'
import type { Http, HttpReply, HttpRequest } from '../../interfaces/http'
import { answerDemo, DEFAULT_DEMO_SEED, DEMO_HOST, isDemoUrl } from '../../simulator/market'
import { createAgents } from './client-certificate'
import { exchange } from './exchange'
import { createHostRateLimiter, createRateLimitBuffer, DEFAULT_HOST_RATE, type HostRate } from './rate-limit'
import { type Exemption, guardedConnector, type Resolve } from './ssrf-guard'
import { createAdaptiveLimiter } from './take-turns'

/** Upper limits for every request, regardless of what its brick specifies. */
export interface HttpLimits {
  maxBytes: number
  timeoutMs: number
  maxRedirects: number
}

/** The installation’s settings for outgoing HTTP requests. A workflow cannot change any of them. */
export interface HttpOptions {
  clock: WallClock
  /** Exempts private hosts and ports from the SSRF guard: those in `PHAT_ALLOW_HOSTS`, or a test’s own server. */
  allow?: Exemption
  /** Serves the reserved demo host in-process, with the given seed or the default one. If absent or false, requests to that host fail. */
  demoMarket?: boolean | { seed: string }
  limits?: Partial<HttpLimits>
  /** The rate limit for each host, shared by all workers that use the same `turns`. */
  hostRate?: HostRate
  /** The rate limiter’s state, from `shareHostLimits`. Defaults to a new buffer, which limits only this client. */
  turns?: SharedArrayBuffer
  /** Resolves host names. Defaults to `dns.lookup`. */
  resolve?: Resolve
}

/** An `Http` whose open sockets can be closed. */
export interface ClosableHttp extends Http {
  close(): Promise<void>
}

export const DEFAULT_LIMITS: HttpLimits = { maxBytes: 4_194_304, timeoutMs: 60_000, maxRedirects: 3 }

/**
 * A request may wait this long in the rate limiter before the wait counts against its timeout. A source should not appear slow only because
 * other requests go to the same host.
 */
const RATE_LIMIT_GRACE_MS = 3_000

/** Creates the HTTP client that workers use. It is rate limited per host, and an SSRF guard keeps it out of private networks. */
export function createHttp({
  clock,
  allow = () => false,
  demoMarket = false,
  limits = {},
  hostRate = DEFAULT_HOST_RATE,
  turns = createRateLimitBuffer(),
  resolve,
}: HttpOptions): ClosableHttp {
  const max = { ...DEFAULT_LIMITS, ...limits }
  const limiter = createHostRateLimiter(hostRate, { memory: turns })
  const takeTurns = createAdaptiveLimiter({ memory: turns })
  const agents = createAgents(
    (identity) =>
      new Agent({
        connect: guardedConnector(allow, resolve, identity),
        // The pool is large because the rate limiter already protects hosts. Waiting for a connection would use up a request’s timeout and make
        // its source appear slow.
        connections: 512,
        pipelining: 1,
        keepAliveTimeout: 4000,
        maxHeaderSize: 16_384,
        // undici’s timeouts are off, because `exchange` enforces one deadline for each request.
        headersTimeout: 0,
        bodyTimeout: 0,
      }),
  )

  async function send(request: HttpRequest): Promise<HttpReply> {
    const { timeoutMs } = request
    const host = tryParseUrl(request.url)?.host
    if (host !== undefined) await limiter.spread(host, RATE_LIMIT_GRACE_MS)
    const waitedMs = host === undefined ? 0 : await limiter.pass(host, Math.max(timeoutMs, RATE_LIMIT_GRACE_MS))
    const leftMs = timeoutMs - Math.max(0, waitedMs - RATE_LIMIT_GRACE_MS)
    return exchange({ ...request, timeoutMs: leftMs }, { agent: agents.of(request.certificate), clock, maxRedirects: max.maxRedirects })
  }

  return {
    takeTurns,
    async request(request) {
      if (request.delayMs) await wait(Math.min(request.delayMs, max.timeoutMs))
      if (isDemoUrl(request.url)) return answerDemo({ ...request, delayMs: 0 }, demoSeed(demoMarket), clock.nowMs())
      const bounded = {
        ...request,
        timeoutMs: Math.min(request.timeoutMs, max.timeoutMs),
        // A binary response may be a CAR, which is larger than the file in it.
        maxBytes: Math.min(request.maxBytes, request.bytesOnly ? maxResponseBytes(max.maxBytes) : max.maxBytes),
      }
      return takeTurns(bounded, () => send(bounded))
    },
    close() {
      limiter.close()
      return agents.destroy()
    },
  }
}

function demoSeed(demoMarket: boolean | { seed: string }): string {
  if (typeof demoMarket === 'object') return demoMarket.seed
  if (demoMarket) return DEFAULT_DEMO_SEED
  throw new Fault('demo_market_off', `${DEMO_HOST} serves demo data and is disabled here.`, {
    remedy: 'Read a real source, or run it in local mode.',
  })
}
