import { Fault } from '../../../bricks/kit'
import { epochMs, epochOf } from '../../schedule/due'
import type { BlockRef, Chain, EpochSeal } from '../../world'
import { firstRoster, packRoster } from '../network/roster'
import { relay, send } from '../relayer/relay'
import { chainOf, type RuntimeWorld } from '../world'
import { signSeal, standingSeal } from './draw'

// A local chain killed at a bad moment loses its last second, final or not; an epoch’s block must not be in it.
const settledForMs = 2_000

/** Seals whose blocks are on the home chain. */
const sure = new WeakMap<object, Map<number, EpochSeal>>()

/** A chain that went back in time may have lost a seal’s block. */
export const forgetSeals = (world: RuntimeWorld): boolean => sure.delete(world)

/**
 * The epoch’s seal: written once, from the first final block of its day or, on a younger chain, from its first block. One that was made on
 * another home chain is made again: workers look for its block on theirs, and would refuse every run of the day.
 */
export async function sealEpoch(world: RuntimeWorld, n: number): Promise<EpochSeal> {
  const seals = sure.get(world) ?? new Map<number, EpochSeal>()
  sure.set(world, seals)
  const standing = seals.get(n)
  if (standing) return standing
  const known = await world.store.epoch(n)
  if (known && (await chainOf(world, world.homeChain).block(known.blockNumber))?.hash === known.blockHash) {
    const seal = standingSeal(world, known)
    seals.set(n, seal)
    return seal
  }
  const block = await firstFinalBlock(chainOf(world, world.homeChain), n * epochMs)
  if (block === null) await makeBlock(world, n)
  if (block === null || block.timeMs > world.clock.nowMs() - (block.number === 0n ? 0 : settledForMs)) {
    throw new Fault('epoch_open', `Epoch ${n} has no final block yet on ${world.homeChain}.`, {
      remedy: 'Nothing: the run waits for it.',
      retry: true,
    })
  }
  // The network as it was last written down, which is done just before an epoch begins. An epoch that began without a roster ends without one.
  const roster = known?.roster === null ? null : ((await world.store.networkRoster()) ?? packRoster(firstRoster(world.roster)))
  const seal = { n, randomness: block.hash, blockNumber: block.number, blockHash: block.hash, roster, gatekeepers: [] }
  return standingSeal(world, await world.store.sealEpoch(signSeal(world, seal), world.clock.nowMs(), known?.blockHash))
}

/** A home chain that mines on demand makes no block of a new day by itself: the relayer sends itself nothing, once. */
async function makeBlock(world: RuntimeWorld, n: number): Promise<void> {
  const chain = chainOf(world, world.homeChain)
  const { timeMs } = await chain.head()
  const nowMs = world.clock.nowMs()
  if (nowMs < n * epochMs || timeMs >= n * epochMs || nowMs - timeMs <= chain.settings.finality.timeoutMs) return
  const tx = await relay(world, chain, { purpose: 'epoch', ref: String(n), call: { to: chain.relayer, data: '0x' } })
  if (tx) await send(world, chain, tx)
}

const sealed = new WeakMap<object, number>()

/**
 * Seals the epoch of a time although no run needs it yet: hours later a chain that keeps few of its blocks could no longer tell which came first.
 * What fails is tried again at the next look, or by the first run.
 */
export async function sealSoon(world: RuntimeWorld, atMs: number): Promise<void> {
  const n = epochOf(atMs)
  if (sealed.get(world) === n) return
  try {
    await sealEpoch(world, n)
  } catch (error) {
    if (Fault.from(error).retry) return
  }
  sealed.set(world, n)
}

/** A local chain keeps its newest blocks and a few old ones, so one that is missing is taken for an older one; the last before the epoch must be there. */
async function firstFinalBlock(chain: Chain, startMs: number): Promise<BlockRef | null> {
  const newest = await chain.final()
  if (newest.timeMs < startMs) return null
  let low = 0n
  let found = newest
  let isSure = true
  while (low < found.number) {
    const number = (low + found.number) / 2n
    const middle = await chain.block(number)
    if (middle && middle.timeMs >= startMs) found = middle
    else {
      low = number + 1n
      isSure = middle !== null
    }
  }
  if (isSure) return found
  throw new Fault('block_missing', `${chain.settings.name} does not keep the epoch’s first block.`, {
    remedy: 'Use an RPC URL of a node that keeps it.',
  })
}
