import { setTimeout as sleep } from 'node:timers/promises'
import { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain } from '../../world'
import { createPause } from '../async/pause'
import { succeedRelayers } from '../relayer/former-relayers'
import { lower } from '../relayer/relay'
import { sealSoon } from '../signer-sets/epoch'
import type { RuntimeWorld } from '../world'
import { createIncidentTracker, createStandstill } from './chain-incidents'
import { checkChainForReorg, mayLag, resumeSettling } from './reorg'
import { type Waiting, watchFinality } from './watch-finality'
import { type Open, watchNonces } from './watch-nonces'
import { isFinalAtOnce, type Look, paceOf, unannouncedMs } from './watch-pace'

/** One chain’s watcher in this process. */
export interface Watcher {
  /** Looks at once. */
  kick(): void
  stop(): Promise<void>
}

const leadAgainMs = 700
const failedMs = { least: 1_000, most: 15_000 }
/** So many blocks are followed after the last that was only confirmed by others: a longer reorg is found at the next settlement. */
const followedBlocks = 64n

/**
 * Follows the relayer’s transactions on one chain: inclusion, finality, reorgs, fees. Of all processes one does so at a time; when it dies its
 * lock goes with it and another takes over.
 */
export function watchChain(world: RuntimeWorld, chain: Chain): Watcher {
  const stopping = new AbortController()
  let isKicked = false
  /** How often it was looked since the last kick. */
  let looks = 0
  const pause = createPause()
  const { name, local } = chain.settings
  const pace = paceOf(chain.settings)

  async function lead(isLost: () => boolean) {
    const former = await succeedRelayers(world, chain)
    for (const one of former) await checkChainForReorg(world, one)
    let seen: Seen = { head: await checkChainForReorg(world, chain), followTo: 0n }
    await resumeSettling(world)
    let isBusy = true
    let askedMs = 0
    const standstill = createStandstill(chain.settings)
    while (!stopping.signal.aborted && !isLost()) {
      const fromMs = performance.now()
      const isQuiet = local && !isBusy && !isKicked && fromMs - askedMs < unannouncedMs
      isKicked = false
      if (!isQuiet) askedMs = fromMs
      const found = await look(world, chain, former, seen, isQuiet)
      seen = found
      isBusy = found.open + found.settling > 0
      const held = standstill(found.head, isBusy) ?? found.overdue
      await (held ? trouble.meet(held) : trouble.end())
      await pause.take(pace.pauseMs(found, looks++))
      const leastMs = pace.leastMs(found) - (performance.now() - fromMs)
      if (leastMs > 0) await sleep(leastMs, undefined, { signal: stopping.signal }).catch(() => {})
    }
  }

  const trouble = createIncidentTracker(world, chain)

  async function run() {
    while (!stopping.signal.aborted) {
      try {
        const lease = await world.store.tryLead(`chain:${chain.settings.id}`)
        if (lease === null) {
          await pause.take(leadAgainMs)
          continue
        }
        let isLost = false
        void lease.lost.then(() => {
          isLost = true
        })
        await lead(() => isLost).finally(() => lease.release().catch(() => {}))
      } catch (error) {
        if (stopping.signal.aborted) return
        world.log(`Watching ${name}: ${Fault.from(error).message}`)
        const failures = await trouble.meet(Fault.from(error))
        await pause.take(local ? failedMs.least : Math.min(failedMs.least * 2 ** failures, failedMs.most))
      }
    }
  }

  const done = run()
  return {
    kick() {
      isKicked = true
      looks = 0
      pause.end()
    },
    async stop() {
      stopping.abort()
      pause.end()
      await done
    },
  }
}

/** What the last look left: the newest block, and up to which one the chain is followed although nothing waits for it. */
interface Seen {
  head: BlockRef
  followTo: bigint
}

const readOpen = async ({ store }: RuntimeWorld, chain: Chain, former: readonly Chain[]): Promise<Open> => {
  const { settings } = chain
  const nonces = (await Promise.all([chain, ...former].map(({ relayer }) => store.openNonces(settings.id, lower(relayer))))).flat()
  // Read after the nonces: the settlement of each is there then.
  return { nonces, settlements: await store.openSettlements(settings.id) }
}

/** One look at the chain, and unless it is quiet at what waits for it. A chain that is not local is asked nothing while nothing concerns it. */
async function look(
  world: RuntimeWorld,
  chain: Chain,
  former: readonly Chain[],
  seen: Seen,
  isQuiet: boolean,
): Promise<Look & Seen & Waiting> {
  const { id, local, finality } = chain.settings
  let open = isQuiet ? null : await readOpen(world, chain, former)
  const nothing = { ...seen, open: 0, settling: 0, finalInMs: null, overdue: null, isFollowed: false }
  if (!local && open?.nonces.length === 0 && open.settlements.length === 0 && seen.head.number >= seen.followTo) return nothing
  const head = await chain.head()
  // Whether blocks were replaced shows once there are as many again.
  if (head.number < seen.head.number && mayLag(chain))
    return { ...nothing, open: open?.nonces.length ?? 0, settling: open?.settlements.length ?? 0, isFollowed: true }
  if (await wentBack(chain, seen.head, head)) {
    for (const one of [...former, chain]) await checkChainForReorg(world, one)
    open = await readOpen(world, chain, former)
  }
  if (id === world.homeChain) await sealSoon(world, head.timeMs)
  const found = { ...nothing, head }
  if (open === null) return found
  const settled = await watchFinality(world, chain, open.settlements, head)
  let waiting = 0
  for (const one of [chain, ...former])
    waiting += await watchNonces(world, one, head, { ...open, nonces: open.nonces.filter(({ address }) => address === lower(one.relayer)) })
  const isWaiting = open.nonces.length > 0 || open.settlements.length > 0
  const followTo = isWaiting && finality.tag === 'latest' && !isFinalAtOnce(chain.settings) ? head.number + followedBlocks : seen.followTo
  return { ...found, open: waiting, ...settled, followTo, isFollowed: head.number < followTo }
}

/** Whether the block seen last is no longer part of the chain. Nobody announces that: only hashes tell. */
async function wentBack(chain: Chain, seen: BlockRef, head: BlockRef): Promise<boolean> {
  if (head.hash === seen.hash) return false
  if (head.number === seen.number + 1n) return head.parentHash !== seen.hash
  if (head.number <= seen.number) return true
  const standing = await chain.block(seen.number)
  // Some nodes keep only their newest blocks.
  return standing !== null && standing.hash !== seen.hash
}
