import { setTimeout as sleep } from 'node:timers/promises'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { crashPrices, type Fall, type Point } from './crash'
import { priceAt } from './measure'

/** About five blocks, as a minute is on Ethereum. It is no multiple of the block time, so polls fall evenly between blocks. */
export const INTERVAL_MS = 10_200
const POLLS = 20
const STEPS_PER_POLL = 10
const STEP_MS = INTERVAL_MS / STEPS_PER_POLL

export type Replay = Awaited<ReturnType<typeof openReplay>>

/** Serves the true price of one pair for each fall. The prices are constant until `play`. `offsetMs` shifts the times of the polls. */
export async function openReplay(falls: readonly Fall[], offsetMs: number) {
  const anchorMs = Date.UTC(2026, 0, 1) + offsetMs
  const markets: Point[][] = []
  const priceNow = (pair: number) => priceAt(markets[pair] ?? [], Date.now()) ?? falls[pair]?.firstPrice ?? Number.NaN
  const source = await startLoopback((_, response) => {
    const prices = falls.map((_, pair) => String(priceNow(pair)))
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ prices }))
  })

  /** Replays the falls from the next poll on, and calls `poll` whenever a run is due. Returns the time of the first poll. */
  async function play(poll: () => Promise<void>): Promise<number> {
    const fromMs = anchorMs + Math.ceil((Date.now() - anchorMs) / INTERVAL_MS) * INTERVAL_MS
    // Prices change half a step before and after each poll, so that no poll races with a change.
    const pointOf = (price: number, step: number) => ({ atMs: fromMs + (step - 0.5) * STEP_MS, price })
    markets.push(...falls.map((fall, pair) => crashPrices(fall, pair, POLLS * STEPS_PER_POLL + 1).map(pointOf)))
    for (let count = 0; count <= POLLS; count++) {
      await sleep(Math.max(fromMs + count * INTERVAL_MS - Date.now(), 0))
      await poll()
    }
    return fromMs
  }

  const schedule = { everyMs: INTERVAL_MS, anchor: new Date(anchorMs).toISOString(), spreadMs: 0 }
  return { source, schedule, markets, priceNow, play }
}
