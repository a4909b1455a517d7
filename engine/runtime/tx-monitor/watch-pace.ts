import type { BlockRef, ChainSettings } from '../../world'

/** What one look at a chain found, as far as it tells when to look again. */
export interface Look {
  head: BlockRef
  /** Transactions that are not known to be mined. */
  open: number
  /** Settlements that are not final. */
  settling: number
  /** When one that is mined may have become final, ms from now; null when none waits for that. */
  finalInMs: number | null
  /** Whether something final may still fall out of the chain. */
  isFollowed: boolean
}

type Chain = Pick<ChainSettings, 'local' | 'blockTimeMs' | 'finality'>

/** While nothing waits for a chain, only the database is asked, this seldom, whether something does that nobody announced. */
export const unannouncedMs = 20_000
const idleMs = 1_000
const followMs = 60_000
const longestBlockMs = 15_000
// After a kick something is usually mined within milliseconds.
const eagerMs = [10, 20, 40, 80, 160]
/** Kicks that come closer share a look; the more is under way, the more wait for each. */
const apartMs = { few: 15, many: 100 }
const few = 3

/** How often a chain is looked at: a local one as soon as something may have happened, another once a block at the most, for its nodes count. A kick ends the pause, but never the least time between two looks. */
export const paceOf = (chain: Chain): { pauseMs(look: Look, looks: number): number; leastMs(look: Look): number } =>
  chain.local ? localPace(chain) : publicPace(chain)

const localPace = ({ blockTimeMs }: Chain): ReturnType<typeof paceOf> => {
  const busyMs = Math.min(Math.max(blockTimeMs / 4, 100), 4_000)
  return {
    pauseMs: (look, looks) => (waitingOf(look) > 0 ? (eagerMs[looks] ?? busyMs) : idleMs),
    leastMs: (look) => (waitingOf(look) > few ? apartMs.many : apartMs.few),
  }
}

const publicPace = (chain: Chain): ReturnType<typeof paceOf> => {
  const leastMs = Math.max(chain.blockTimeMs, 1_000)
  /** Between the newest blocks: settings may be made while a chain is too young to tell. */
  let usualMs = leastMs
  let last: BlockRef | undefined
  const learnFrom = ({ head }: Look) => {
    const blocks = last ? Number(head.number - last.number) : 0
    if (last && blocks > 0) usualMs = Math.max(Math.min((head.timeMs - last.timeMs) / blocks, longestBlockMs), leastMs)
    last = head
  }
  return {
    pauseMs: (look) => {
      if (!isFinalAtOnce(chain)) learnFrom(look)
      if (look.open > 0) return 0
      if (look.settling > 0) return look.finalInMs ?? 0
      return look.isFollowed ? Math.max(followMs, 8 * usualMs) : unannouncedMs
    },
    leastMs: () => usualMs,
  }
}

/** How a chain is set that mines on demand: no block would come to confirm its newest, and the time between two says nothing. */
export const isFinalAtOnce = ({ finality }: Pick<Chain, 'finality'>): boolean => finality.tag === 'latest' && finality.confirmations === 0

const waitingOf = ({ open, settling }: Look): number => open + settling
