import { Fault } from '../../../bricks/kit'
import { DEMO_HOST, isDemoUrl } from '../../../bricks/kit/http/demo-host'
import type { WallClock } from '../../interfaces/clock'
import type { Http, HttpReply, HttpRequest } from '../../interfaces/http'
import { beaconReply } from './beacon'
import { DEFAULT_DEMO_SEED, demoReply } from './reply'

/**
 * The demo market’s reply to a request, as an HTTP client would give it. It never waits: the beacon answers as it would after the request’s
 * `delayMs`, so a caller that has waited must remove that field.
 */
export async function answerDemo(request: HttpRequest, seed: string, nowMs: number): Promise<HttpReply> {
  const reply =
    (await beaconReply(nowMs + (request.delayMs ?? 0), request.url)) ?? demoReply(seed, nowMs, request.url, request.body, request.headers)
  return { ...reply, receivedAtMs: nowMs }
}

/** An Http that reaches only the demo market: for browsers, where nothing else may be reached, and for offline use. */
export function createDemoHttp({ clock, seed = DEFAULT_DEMO_SEED }: { clock: WallClock; seed?: string }): Http {
  return {
    async request(request) {
      if (isDemoUrl(request.url)) return answerDemo(request, seed, clock.nowMs())
      throw new Fault('http_unreachable', `${request.url} cannot be read here: only ${DEMO_HOST} can.`, {
        remedy: 'Run it through the server, or use the demo market.',
      })
    },
  }
}
