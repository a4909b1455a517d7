import { setTimeout as sleep } from 'node:timers/promises'
import { readerOf } from '../../chain-watch/reader'
import { chainOver } from '../../observe/chain-reads'
import { OLDEST_DUE_MS } from '../../schedule/due'
import type { Http } from '../../world'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { followChain } from './follow-chain'
import type { FollowWorld } from './world'

/** How often deployments are read although nobody announced a change, ms. */
const UNANNOUNCED_MS = 60_000
/** Changes that come closer are read together. */
const APART_MS = 50
const FORGET_EVERY_MS = 3_600_000

/** Follows the chains that wake deployments, and no other, until stopped. A kick says that deployments have changed. */
export function startChainTriggers(world: FollowWorld, http: Http): PollLoop {
  const followed = new Map<string, PollLoop>()
  const readerOn = (chain: string) => readerOf(chainOver(http), chain)
  let forgotMs = Number.NEGATIVE_INFINITY

  async function turn() {
    const wanted = await world.store.followedChains()
    for (const one of followed.values()) one.kick()
    for (const chain of wanted) if (!followed.has(chain)) followed.set(chain, followChain(world, readerOn, chain))
    for (const [chain, one] of followed) if (!wanted.includes(chain) && followed.delete(chain)) await one.stop()
    if (performance.now() - forgotMs > FORGET_EVERY_MS) {
      forgotMs = performance.now()
      await world.store.forgetSighted(world.clock.nowMs() - OLDEST_DUE_MS)
    }
    await sleep(APART_MS)
    return UNANNOUNCED_MS
  }

  const turns = startPollLoop(turn, (message) => world.log(`Following chains: ${message}`))
  return {
    kick: turns.kick,
    async stop() {
      await turns.stop()
      await Promise.all([...followed.values()].map((one) => one.stop()))
    },
  }
}
