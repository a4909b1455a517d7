// A Substrate account stores only its last delivered run (the mark). Earlier deliveries are found by binary search over past states. That
// misses none: marks only grow, and a block holds one update at most, because members sign an update only after the previous one is final.

import { Fault } from '../../../../bricks/kit'
import type { SignedDelivery, SubstrateBlock, SubstrateChain } from '../../../interfaces'
import { readMark } from '../../../protocol/polkadot/account-state'
import { isAfterMark, type Mark, parseReceiver } from '../../../protocol/polkadot/feed-value'
import { createLruCachePerDeps } from '../../async/lru-cache'

/** A search that needs the states of more blocks than this is incomplete. */
const MAX_BLOCKS = 2_000

type Account = Pick<SignedDelivery, 'anchor' | 'receiver'>
interface MarkedBlock {
  timeMs: number
  mark: Mark | null
}

/** Limits a search to the blocks between the last that `isBefore` and the first that `isAfter`. */
interface Bounds {
  isBefore(mark: Mark, timeMs: number): boolean
  isAfter(mark: Mark, timeMs: number): boolean
  /** Receives each block that the search reads, if it has a mark. */
  onMark?(mark: Mark, number: number): void
}

const finalStates = createLruCachePerDeps<MarkedBlock>(10 * MAX_BLOCKS)

/** Lists an account’s marks in final blocks: all within `bounds` if `isComplete`, and some others. A node that prunes leaves it incomplete. */
export async function listPastMarks(chain: SubstrateChain, { anchor, receiver }: Account, bounds: Bounds) {
  const account = { address: anchor, collection: parseReceiver(receiver).collection }
  const marks = new Map<string, Mark>()
  const read = async (block: SubstrateBlock | null) => block && { timeMs: block.timeMs, mark: await readMark(chain, account, block.hash) }
  let count = 0

  async function probe(number: number) {
    if (number <= 0) return { number: 0, state: { timeMs: 0, mark: null } }
    if (++count > MAX_BLOCKS) return { number, state: null }
    const key = `${anchor}/${account.collection}/${number}`
    const state = finalStates(chain).get(key) ?? (await chain.block(number).then(read).catch(nullIfPruned))
    if (state) finalStates(chain).set(key, state)
    if (state?.mark) marks.set(state.mark.run, state.mark)
    if (state?.mark) bounds.onMark?.(state.mark, number)
    return { number, state }
  }
  type Probe = Awaited<ReturnType<typeof probe>>
  const isBefore = ({ state }: Probe) => state !== null && (!state.mark || bounds.isBefore(state.mark, state.timeMs))

  async function search(low: Probe, high: Probe): Promise<boolean> {
    if (isBefore(high) || (low.state?.mark && bounds.isAfter(low.state.mark, low.state.timeMs))) return true
    if (!high.state) return false
    const [first, last] = [low.state?.mark, high.state.mark]
    if (first && first.run === last?.run && first.observedAtMs === last.observedAtMs) return true
    if (high.number - low.number <= 1) return low.state !== null
    const middle = await probe(alignedBetween(low.number, high.number))
    // A search from a pruned block is only complete if it has found a later one that is before the bounds.
    return (await search(middle, high)) && (!middle.state || search(low, middle))
  }

  // The steps back double, so the search does not reach old runtimes, which may lack the account’s pallet.
  const final = await probe((await chain.final()).number)
  let oldest = final
  for (let step = 1; oldest.state && !isBefore(oldest); step *= 2) oldest = await probe(Math.floor((oldest.number - 1) / step) * step)
  const isComplete = await search(oldest, final)
  return { marks: [...marks.values()], isComplete }
}

/** Returns the multiple of the largest power of two between two heights. Searches from different heads thus share cached blocks. */
function alignedBetween(low: number, high: number): number {
  for (let step = 2 ** 32; ; step /= 2) {
    const number = Math.floor((high - 1) / step) * step
    if (number > low) return number
  }
}

/** For `catch`: returns null if no node keeps a block’s state, and rethrows any other error. */
export function nullIfPruned(error: unknown): null {
  const { code, retry } = Fault.from(error)
  if (code === 'block_pruned' && !retry) return null
  throw error
}

/** Whether a final block has delivered a run’s reports. Returns null if the states that would show it are pruned. */
export async function wasMarked(chain: SubstrateChain, account: Account, own: Mark): Promise<boolean | null> {
  const bounds: Bounds = { isBefore: (mark) => mark.run === own.run || isAfterMark(own, mark), isAfter: (mark) => !isAfterMark(own, mark) }
  const { marks, isComplete } = await listPastMarks(chain, account, bounds)
  return marks.some(({ run }) => run === own.run) || (isComplete ? false : null)
}

/** Finds a run’s mark whatever its time, and the first final block that is known to have it. That block set it, unless its parent is pruned. */
export async function findMarkOfRun(chain: SubstrateChain, account: Account, run: Mark['run']) {
  const found: { mark: Mark; number: number }[] = []
  const isOrdered = (later?: Mark, earlier?: Mark) => later !== undefined && earlier !== undefined && isAfterMark(later, earlier)
  await listPastMarks(chain, account, {
    onMark: (mark, number) => mark.run === run && found.push({ mark, number }),
    isBefore: (mark) => isOrdered(found[0]?.mark, mark),
    isAfter: (mark) => mark.run === run || isOrdered(mark, found[0]?.mark),
  })
  return found.sort((a, b) => a.number - b.number)[0]
}
