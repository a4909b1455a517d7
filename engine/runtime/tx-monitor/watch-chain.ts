import { backoffDelayMs, Fault } from '../../../bricks/kit'
import { blocksIn } from '../../../bricks/kit/chains/block-span'
import type { BlockRef, Chain } from '../../interfaces'
import { createPause } from '../async/pause'
import { watchLoop } from '../async/stuck-loops'
import type { RuntimeDeps } from '../deps'
import { registerRelayer } from '../relayer/former-relayers'
import { lowerAddress } from '../relayer/relay'
import { sealEpochEarly } from '../signer-sets/epoch'
import { createIncidentTracker, createStallDetector } from './chain-incidents'
import { type PendingTransactions, watchNonces } from './pending-transactions'
import { checkChainForReorg, nodeMayLag, resumeSettling } from './reorg'
import { rebroadcastIntervalMs } from './retry-pending'
import { type FinalityStatus, watchFinality } from './watch-finality'
import { type ChainPoll, FALLBACK_POLL_MS, hasInstantFinality, pollScheduleOf } from './watch-pace'

/** A handle to this process’s transaction monitor for one chain. */
export interface ChainWatcher {
  /** Ends the current pause, so that the chain is polled as soon as possible. With no transaction pending, it checks for a reorg. */
  kick(): void
  stop(): Promise<void>
}

const LOCK_RETRY_MS = 700
const BACKOFF_MS = { least: 1_000, most: 15_000 }
/**
 * Where finality is only a count of confirmations, polling continues for this long after the last pending transaction in
 * order to detect reorgs. A deeper reorg is detected at the next settlement.
 */
const REORG_WINDOW = { ms: 120_000, minBlocks: 64 }

/**
 * Starts the transaction monitor for one chain, which tracks the relayer’s transactions: inclusion, finality, reorgs and fee increases. A
 * leader lock ensures that only one process monitors a chain. If that process dies, the lock is released and another takes over.
 */
export function watchChain(deps: RuntimeDeps, chain: Chain): ChainWatcher {
  const stopping = new AbortController()
  let isKicked = false
  /** The number of polls since the last `kick`. */
  let polls = 0
  const pause = createPause(deps.clock, stopping.signal)
  const { name, local } = chain.settings
  const pollSchedule = pollScheduleOf(chain.settings)
  watchLoop(deps.clock, stopping.signal, (message) => deps.log(`Watching ${name}: ${message}`))

  async function runAsLeader(isLost: () => boolean) {
    const formerRelayers = await registerRelayer(deps, chain)
    for (const one of formerRelayers) await checkChainForReorg(deps, one, stopping.signal)
    let previous: PollState = { head: await checkChainForReorg(deps, chain, stopping.signal), followTo: 0n, hasGap: false, recheckAtMs: 0 }
    await resumeSettling(deps)
    let isBusy = true
    let queriedMs = 0
    const detectStall = createStallDetector(chain.settings, deps.clock)
    while (!stopping.signal.aborted && !isLost()) {
      const fromMs = deps.clock.monotonicMs()
      const isQuiet = local && !isBusy && !isKicked && fromMs - queriedMs < FALLBACK_POLL_MS
      const mode = { isQuiet, isKicked, loop: stopping.signal }
      isKicked = false
      if (!isQuiet) queriedMs = fromMs
      const found = await poll(deps, chain, formerRelayers, previous, mode)
      previous = found
      isBusy = found.open + found.settling > 0
      // A chain that mines on demand makes no block while it rejects the next transaction.
      const stallFault = detectStall(found.head, isBusy && !found.isRejected) ?? found.overdue
      await (stallFault ? incidents.reportOutage(stallFault) : incidents.end())
      await pause.take(pollSchedule.pauseMs(found, polls++))
      const remainingMs = pollSchedule.leastMs(found) - (deps.clock.monotonicMs() - fromMs)
      if (remainingMs > 0) await deps.clock.sleep(remainingMs, { signal: stopping.signal, loop: stopping.signal })
    }
  }

  const incidents = createIncidentTracker(deps, chain)

  async function run() {
    while (!stopping.signal.aborted) {
      try {
        const lease = await deps.store.tryLead(`chain:${chain.settings.id}`)
        if (lease === null) {
          await pause.take(LOCK_RETRY_MS)
          continue
        }
        let isLost = false
        void lease.lost.then(() => {
          isLost = true
        })
        await runAsLeader(() => isLost).finally(() => lease.release().catch(() => {}))
      } catch (error) {
        if (stopping.signal.aborted) return
        deps.log(`Watching ${name}: ${Fault.from(error).message}`)
        const failures = await incidents.reportOutage(Fault.from(error))
        await pause.take(local ? BACKOFF_MS.least : backoffDelayMs(failures, BACKOFF_MS.least, BACKOFF_MS.most))
      }
    }
  }

  const done = run()
  return {
    kick() {
      isKicked = true
      polls = 0
      pause.end()
    },
    async stop() {
      stopping.abort()
      await done
    },
  }
}

/** State carried from one poll to the next. */
interface PollState {
  head: BlockRef
  /** The block up to which polling continues with nothing pending. */
  followTo: bigint
  /** Whether the pending transactions wait behind a nonce that is stored as mined. */
  hasGap: boolean
  /** The earliest time of the next check for a missed reorg, in monotonic ms. Each receipt delays it, so that a lagging node can catch up. */
  recheckAtMs: number
}

const readOpen = async ({ store }: RuntimeDeps, chain: Chain, formerRelayers: readonly Chain[]): Promise<PendingTransactions> => {
  const { settings } = chain
  const nonces = (
    await Promise.all([chain, ...formerRelayers].map(({ relayer }) => store.openNonces(settings.id, lowerAddress(relayer))))
  ).flat()
  // Settlements are read after the nonces, so that the settlement of every listed nonce is included.
  return { nonces, settlements: await store.openSettlements(settings.id) }
}

/**
 * Polls the chain once: checks for a reorg and then, unless `isQuiet`, for finality and pending nonces. A non-local chain gets no RPC
 * request while nothing is pending and `followTo` has been reached.
 *
 * Comparing heads misses a reorg of a block that was never seen as the head: a receipt can name a newer block, or one on a fork. So the
 * stored transactions are also compared with the chain when something seems to wait for a dropped one: there is a nonce gap, a run has
 * kicked the monitor although no transaction is pending, or a settlement’s block is above the head.
 */
async function poll(
  deps: RuntimeDeps,
  chain: Chain,
  formerRelayers: readonly Chain[],
  previous: PollState,
  { isQuiet, isKicked, loop }: { isQuiet: boolean; isKicked: boolean; loop: AbortSignal },
): Promise<ChainPoll & PollState & FinalityStatus & { isRejected: boolean }> {
  const { id, local, finality } = chain.settings
  let open = isQuiet ? null : await readOpen(deps, chain, formerRelayers)
  const idleResult = { ...previous, open: 0, settling: 0, finalInMs: null, overdue: null, isFollowed: false, isRejected: false }
  const nowMs = deps.clock.monotonicMs()
  const mayRecheck = nowMs >= previous.recheckAtMs
  const isBlocked = previous.hasGap || (isKicked && open?.nonces.length === 0)
  const isIdle = open?.nonces.length === 0 && open.settlements.length === 0 && previous.head.number >= previous.followTo
  if (!local && isIdle && !(mayRecheck && isBlocked)) return idleResult
  const head = await chain.head()
  // The node may only be lagging. A reorg can be detected once its head is as high as the last one seen.
  if (head.number < previous.head.number && nodeMayLag(chain))
    return { ...idleResult, open: open?.nonces.length ?? 0, settling: open?.settlements.length ?? 0, isFollowed: true }
  const isAboveHead = !nodeMayLag(chain) && open?.settlements.some(({ blockNumber }) => (blockNumber ?? 0n) > head.number)
  const shouldRecheck = mayRecheck && (isBlocked || isAboveHead)
  if (shouldRecheck || (await wasReorged(chain, previous.head, head))) {
    for (const one of [...formerRelayers, chain]) await checkChainForReorg(deps, one, loop)
    open = await readOpen(deps, chain, formerRelayers)
  }
  if (id === deps.homeChain) await sealEpochEarly(deps, head.timeMs)
  const nextRecheckMs = nowMs + rebroadcastIntervalMs(chain)
  const found = { ...idleResult, head, hasGap: false, recheckAtMs: shouldRecheck ? nextRecheckMs : previous.recheckAtMs }
  if (open === null) return found
  const settled = await watchFinality(deps, chain, open.settlements, head, loop)
  let waiting = 0
  for (const one of [chain, ...formerRelayers]) {
    const nonces = open.nonces.filter(({ address }) => address === lowerAddress(one.relayer))
    const { pendingCount, hasGap } = await watchNonces(deps, one, head, { ...open, nonces })
    waiting += pendingCount
    found.hasGap ||= hasGap
  }
  if (waiting < open.nonces.length) found.recheckAtMs = nextRecheckMs
  found.isRejected = open.nonces.some(({ rejection }) => rejection)
  const isWaiting = open.nonces.length > 0 || open.settlements.length > 0
  const countsConfirmations = settled.isEarly || (finality.tag === 'latest' && !hasInstantFinality(chain.settings))
  const followTo = isWaiting && countsConfirmations ? head.number + BigInt(blocksIn(REORG_WINDOW, chain.settings)) : previous.followTo
  return { ...found, open: waiting, ...settled, followTo, isFollowed: head.number < followTo }
}

/** Whether a reorg removed the block `previous` from the chain. Nodes do not announce reorgs, so block hashes are compared. */
async function wasReorged(chain: Chain, previous: BlockRef, head: BlockRef): Promise<boolean> {
  if (head.hash === previous.hash) return false
  if (head.number === previous.number + 1n) return head.parentHash !== previous.hash
  if (head.number <= previous.number) return true
  const canonical = await chain.block(previous.number)
  // Some nodes prune old blocks, so a missing block is not treated as a reorg.
  return canonical !== null && canonical.hash !== previous.hash
}
