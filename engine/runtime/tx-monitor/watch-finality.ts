import type { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, RunChange, SettlementRecord } from '../../world'
import { advance } from '../runs/advance'
import { finish, finishFinal } from '../runs/finish'
import type { RuntimeWorld } from '../world'
import { overdueOn } from './chain-incidents'
import { recheckSettlement } from './reorg'
import type { Look } from './watch-pace'

/** How many settlements wait, and when the next of those that are mined may be final, ms from now. */
export interface Waiting extends Pick<Look, 'settling' | 'finalInMs'> {
  /** Why that takes longer than it should. */
  overdue: Fault | null
}

const longestMs = 60_000
/** When a chain that is not local need not be asked before what is final there. */
const askAgain = new WeakMap<Chain, { atMs: number; number: bigint; overdue: Fault | null }>()

/** Follows included settlements to finality and ends their runs. `open` are those that are not final. */
export async function watchFinality(
  world: RuntimeWorld,
  chain: Chain,
  open: readonly SettlementRecord[],
  head: BlockRef,
): Promise<Waiting> {
  const included = open.filter(({ status }) => status === 'included')
  if (included.length === 0) return { settling: open.length, finalInMs: null, overdue: null }
  const oldest = included.reduce(
    (least, { blockNumber }) => (blockNumber !== null && blockNumber < least ? blockNumber : least),
    head.number,
  )
  const soon = askAgain.get(chain)
  const leftMs = soon && soon.number <= oldest ? soon.atMs - performance.now() : 0
  if (soon && leftMs > chain.settings.blockTimeMs / 2) return { settling: open.length, finalInMs: leftMs, overdue: soon.overdue }
  const final = await chain.final(head)
  const hashes = new Map<bigint, Promise<string | undefined>>([[final.number, Promise.resolve(final.hash)]])
  const hashOf = (number: bigint) => {
    const known = hashes.get(number) ?? chain.block(number).then((block) => block?.hash)
    hashes.set(number, known)
    return known
  }
  const waits = await Promise.all(
    included.map(async (settlement) => {
      const { blockNumber, blockHash } = settlement
      if (blockNumber === null || blockNumber > final.number) return true
      const standing = await hashOf(blockNumber)
      if (standing === blockHash) await markFinal(world, settlement, Number(blockNumber))
      else if (standing !== undefined) await recheckSettlement(world, settlement)
      return standing !== blockHash
    }),
  )
  const settling = open.length - included.length + waits.filter(Boolean).length
  if (!waits.includes(true)) return { settling, finalInMs: null, overdue: null }
  const finalInMs = waitFor(chain, oldest - final.number)
  const overdue = overdueOn(chain.settings, world.clock.nowMs() - final.timeMs)
  if (!chain.settings.local) askAgain.set(chain, { atMs: performance.now() + finalInMs, number: oldest, overdue })
  return { settling, finalInMs, overdue }
}

/** How long it is worth to wait before asking again: confirmations come with the blocks, while a tag moves by leaps. */
function waitFor({ settings: { blockTimeMs, finality } }: Chain, behind: bigint): number {
  const behindMs = Math.max(Number(behind), 1) * blockTimeMs
  return Math.min(finality.tag === 'latest' ? behindMs : Math.max(behindMs / 8, blockTimeMs), longestMs)
}

async function markFinal(world: RuntimeWorld, settlement: SettlementRecord, block: number) {
  const { run, slot, txHash } = settlement
  const change: Pick<RunChange, 'settlement' | 'events'> = {
    settlement: { slot, from: ['included'], status: 'final' },
    events: [{ type: 'settlement.final', data: { slot, hash: txHash ?? '0x', block } }],
  }
  if (await finishFinal(world, settlement, change)) return
  await advance(world, { run, from: ['settling'], ...change })
  await finish(world, run)
}
