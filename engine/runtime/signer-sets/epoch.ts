import { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, EpochSeal } from '../../interfaces'
import { epochMs, epochOf } from '../../protocol/schedule/due'
import { waitAtMost } from '../async/wait-at-most'
import { chainOf, type RuntimeDeps } from '../deps'
import { relay } from '../relayer/relay'
import { send } from '../relayer/send'
import { firstRoster, packRoster } from '../simulator/roster'
import { signSeal, withSealSignatures } from './draw'

// The minimum age of the block that provides an epoch’s randomness. A local chain that is killed can lose its last second of blocks, even
// final ones.
const MIN_BLOCK_AGE_MS = 2_000

/** A cached seal is compared with the database and the chain this often, because the transaction monitor does not see every reorg. */
const RECHECK_MS = 30_000
/** A run waits this long for a periodic check, because the home chain may hang while the run’s other chains work. */
const RECHECK_WAIT_MS = 500
/** A home chain counts as mining on demand once it has made no block for three block times, and for at least this long. */
const MIN_IDLE_MS = 15_000

interface CachedSeal {
  seal: EpochSeal
  /** In monotonic ms. Null after a reorg, when nobody may use the seal before it has been checked. */
  recheckAtMs: number | null
}

/** Caches the seals whose block was found on the home chain, by epoch. */
const verifiedSeals = new WeakMap<object, Map<number, CachedSeal>>()
const lastSealedEpoch = new WeakMap<object, number>()

/** Makes every cached seal be checked at its next use. Call it after a reorg, which may have removed a seal’s block. */
export function invalidateSeals(deps: RuntimeDeps): void {
  // The map is replaced, so that a check in progress cannot cache what it read before the reorg.
  verifiedSeals.set(deps, new Map([...(verifiedSeals.get(deps) ?? [])].map(([n, { seal }]) => [n, { seal, recheckAtMs: null }])))
  lastSealedEpoch.delete(deps)
}

/** Whether the database or the home chain contradicts a verified seal. A pruned block does not, and neither does a chain that is down. */
async function isReplaced(deps: RuntimeDeps, { n, blockNumber, blockHash }: EpochSeal): Promise<boolean> {
  if ((await deps.store.epoch(n))?.blockHash !== blockHash) return true
  const chain = chainOf(deps, deps.homeChain)
  try {
    const block = await chain.block(blockNumber)
    return block ? block.hash !== blockHash : (await chain.head()).number < blockNumber
  } catch (error) {
    if (error instanceof Fault) return false
    throw error
  }
}

/**
 * Returns the seal of epoch `n`, and creates it if needed. A seal fixes the roster and the randomness, which is the hash of the first block
 * of the epoch’s day (the genesis block, on a younger chain). That block need not be final, because no run could start until it is. If a
 * stored seal’s block is not on the current home chain, the epoch is sealed again, because workers would otherwise refuse every run of that
 * day.
 */
export async function sealEpoch(deps: RuntimeDeps, n: number): Promise<EpochSeal> {
  const seals = verifiedSeals.get(deps) ?? new Map<number, CachedSeal>()
  verifiedSeals.set(deps, seals)
  const nowMs = deps.clock.monotonicMs()
  const cached = seals.get(n)
  if (cached) {
    if (cached.recheckAtMs !== null && nowMs < cached.recheckAtMs) return cached.seal
    const isPeriodic = cached.recheckAtMs !== null
    // Other runs do not wait for a periodic check at all.
    if (isPeriodic) cached.recheckAtMs = nowMs + RECHECK_MS
    const check = isReplaced(deps, cached.seal).then((isGone) => {
      if (isGone) seals.delete(n)
      else cached.recheckAtMs = deps.clock.monotonicMs() + RECHECK_MS
      return isGone
    })
    if (!(await (isPeriodic ? waitAtMost(deps.clock, RECHECK_WAIT_MS, check) : check))) return cached.seal
  }
  const stored = await deps.store.epoch(n)
  if (stored && (await chainOf(deps, deps.homeChain).block(stored.blockNumber))?.hash === stored.blockHash) {
    const seal = withSealSignatures(deps, stored)
    seals.set(n, { seal, recheckAtMs: nowMs + RECHECK_MS })
    return seal
  }
  const block = await firstBlock(chainOf(deps, deps.homeChain), n * epochMs)
  if (block === null) await forceBlock(deps, n)
  if (block === null || block.timeMs > deps.clock.nowMs() - (block.number === 0n ? 0 : MIN_BLOCK_AGE_MS)) {
    throw new Fault('epoch_open', `Epoch ${n} has no block yet on ${deps.homeChain}.`, {
      remedy: 'No action is needed: the run waits for it.',
      retry: true,
    })
  }
  // Use the latest stored roster, which is saved just before an epoch starts. An epoch first sealed without a roster stays without one.
  const roster = stored?.roster === null ? null : ((await deps.store.networkRoster()) ?? packRoster(firstRoster(deps.roster)))
  const seal = { n, randomness: block.hash, blockNumber: block.number, blockHash: block.hash, roster, gatekeepers: [] }
  const saved = await deps.store.sealEpoch(signSeal(deps, seal), deps.clock.nowMs(), stored?.blockHash)
  if (stored && stored.blockHash !== saved.blockHash) await deps.store.notify('phat_reorgs', deps.homeChain)
  return withSealSignatures(deps, saved)
}

/** Forces the first block of an epoch on a home chain that mines only on demand, with one empty self-transfer by the relayer. */
async function forceBlock(deps: RuntimeDeps, n: number): Promise<void> {
  const chain = chainOf(deps, deps.homeChain)
  const { timeMs } = await chain.head()
  const nowMs = deps.clock.nowMs()
  const { finality, blockTimeMs } = chain.settings
  const idleMs = Math.min(finality.timeoutMs, Math.max(3 * blockTimeMs, MIN_IDLE_MS))
  if (nowMs < n * epochMs || timeMs >= n * epochMs || nowMs - timeMs <= idleMs) return
  const tx = await relay(deps, chain, { purpose: 'epoch', deployment: null, ref: String(n), call: { to: chain.relayer, data: '0x' } })
  if (tx) await send(deps, chain, tx)
}

/**
 * Seals the epoch that contains `atMs` before any run needs it. Hours later, a chain that prunes blocks could no longer serve the epoch’s
 * first one. After a failure, the next poll or the epoch’s first run tries again.
 */
export async function sealEpochEarly(deps: RuntimeDeps, atMs: number): Promise<void> {
  const n = epochOf(atMs)
  if (lastSealedEpoch.get(deps) === n) return
  try {
    await sealEpoch(deps, n)
  } catch (error) {
    if (Fault.from(error).retry) return
  }
  lastSealedEpoch.set(deps, n)
}

/**
 * Finds the first block at or after `startMs` by binary search. A local chain prunes most old blocks, so a missing block is assumed
 * to be earlier. The block just before the result must exist, to prove that the result is the first.
 */
async function firstBlock(chain: Chain, startMs: number): Promise<BlockRef | null> {
  const newest = await chain.head()
  if (newest.timeMs < startMs) return null
  let low = 0n
  let found = newest
  let isProven = true
  while (low < found.number) {
    const number = (low + found.number) / 2n
    const middle = await chain.block(number)
    if (middle && middle.timeMs >= startMs) found = middle
    else {
      low = number + 1n
      isProven = middle !== null
    }
  }
  if (isProven) return found
  throw new Fault('block_missing', `${chain.settings.name} does not keep the epoch’s first block.`, {
    remedy: 'Use an RPC URL of a node that keeps it.',
  })
}
