import path from 'node:path'
import type { Anvil, LaunchAnvil } from './anvil'
import { type JournalBlock, openJournal, readBlocks, replay } from './journal'
import { createSnapshot, readSnapshot, type Snapshot, writeSnapshot } from './snapshot'

// Anvil keeps a full copy of the state in memory for each recent block, so their number is bounded by a memory budget. Without
// --prune-history it would write the copies to disk, about 50 MB a minute. Queries about older blocks are served by archive.ts.
const MAX_HISTORY_BLOCKS = 120
const MIN_HISTORY_BLOCKS = 32
const HISTORY_BUDGET_BYTES = 150_000_000

// The journal length at which it is compacted into a snapshot. Replaying a block takes about a millisecond, whereas a snapshot rewrites the
// whole state. The length therefore grows with the snapshot's size, which keeps snapshot writes well under 1 MB a minute.
const COMPACT_AFTER_BLOCKS = 600
const SNAPSHOT_BYTES_PER_BLOCK = 8_000
const MAX_JOURNAL_BLOCKS = 20_000

/** How many copies of the state fit the memory budget. A copy takes about 1.7 times the size of its JSON. */
const historyBlocksFor = ({ about }: Snapshot) =>
  Math.round(Math.min(Math.max(HISTORY_BUDGET_BYTES / (about.liveBytes * 1.7), MIN_HISTORY_BLOCKS), MAX_HISTORY_BLOCKS))

/** A snapshot, and the blocks to replay on it to reach a given block. */
export interface ReplayPlan {
  from: Snapshot
  historyBlocks: number
  blocks: JournalBlock[]
}

/**
 * Opens the local chain's persistent storage: a snapshot of the state, and a journal of the blocks mined since.
 * @param launchFirst starts the node that provides the genesis snapshot, if `dir` has no snapshot yet
 */
export async function openChainStorage(dir: string, launchFirst: LaunchAnvil) {
  const journal = openJournal(path.join(dir, 'journal'))
  let snapshot = readSnapshot(dir) ?? (await createGenesis())
  let head = Math.max(snapshot.about.number, journal.blocks.at(-1)?.number ?? 0)
  /** The snapshot and blocks that the last compaction replaced. They stay in memory for `planReplay`. */
  let previous: { snapshot: Snapshot; blocks: JournalBlock[] } | undefined
  /** The standby that the journal continues. It is dropped when its replay diverges, or when a snapshot empties the journal. */
  let currentStandby: Anvil | undefined

  async function createGenesis() {
    const node = await launchFirst({ historyBlocks: MIN_HISTORY_BLOCKS })
    try {
      return save(await node.dump())
    } finally {
      await node.stop()
    }
  }

  function save(dump: string) {
    const next = createSnapshot(dump)
    writeSnapshot(dir, next)
    return next
  }

  const blocksAfter = (number: number) => journal.blocks.filter((block) => block.number > number)

  return {
    /** The number of the newest recorded block. */
    get head() {
      return head
    },
    /** The timestamp of the newest recorded block, in Unix seconds. */
    get headTimeS() {
      return journal.blocks.at(-1)?.timeS ?? snapshot.about.lastS
    },
    /** How many recorded blocks are not on disk yet. */
    get unflushed() {
      return journal.unflushed
    },
    flush: journal.flush,

    needsCompaction(minBlocks = COMPACT_AFTER_BLOCKS) {
      const limit = Math.min(Math.max(minBlocks, snapshot.packed.length / SNAPSHOT_BYTES_PER_BLOCK), MAX_JOURNAL_BLOCKS)
      return journal.blocks.length > MAX_HISTORY_BLOCKS + limit
    },
    /** Whether the state has grown so much since the node started that its history takes twice the memory budget. */
    isOverBudget: ({ historyBlocks }: Anvil) => historyBlocks > 2 * historyBlocksFor(snapshot),

    /** Starts a node from the snapshot and replays the journal on it. */
    async restore(launch: LaunchAnvil) {
      const node = await launch({ from: snapshot, historyBlocks: historyBlocksFor(snapshot) })
      return { node, divergence: await replay(node, blocksAfter(snapshot.about.number)) }
    },

    /** Adds a node's new blocks to the journal. Returns false if replaying the journal would not reproduce the node's state. */
    async record(node: Anvil): Promise<boolean> {
      const latest = Number(await node.rpc('eth_blockNumber'))
      const { blocks, isReplayable } = await readBlocks(node, head + 1, latest)
      journal.add(blocks)
      const wasReverted = latest < head
      head = latest
      return isReplayable && !wasReverted
    },

    /** Takes a snapshot of a node and empties the journal. The caller must have exclusive access to the node. */
    async takeSnapshot(node: Anvil) {
      snapshot = save(await node.dump())
      previous = undefined
      currentStandby = undefined
      journal.truncateThrough(Number.POSITIVE_INFINITY)
      head = snapshot.about.number
    },

    /**
     * Compacts the journal into a new snapshot without blocking the live node, by replaying it on a standby node. The newest blocks stay in
     * the journal, so that a restored node has their historical states.
     * @param willServe whether the standby is going to replace the live node, and so needs a history
     */
    async compact(launch: LaunchAnvil, willServe: boolean) {
      const from = snapshot
      const standby = await launch({ from, historyBlocks: willServe ? historyBlocksFor(from) : 1 })
      try {
        const divergence = await replay(standby, blocksAfter(from.about.number).slice(0, -MAX_HISTORY_BLOCKS))
        const dump = await standby.dump()
        const isOvertaken = snapshot !== from
        if (divergence === undefined && !isOvertaken) {
          snapshot = save(dump)
          currentStandby = standby
          previous = { snapshot: from, blocks: journal.blocks.filter(({ number }) => number <= snapshot.about.number) }
          journal.truncateThrough(snapshot.about.number)
        }
        return { standby, divergence, isOvertaken }
      } catch (error) {
        await standby.stop()
        throw error
      }
    },

    /** Replays on a standby node the recorded blocks that it lacks. Returns the divergence, if any. */
    async catchUp(standby: Anvil) {
      if (standby !== currentStandby) return 'the journal does not continue this standby'
      const divergence = await replay(standby, blocksAfter(Number(await standby.rpc('eth_blockNumber'))))
      if (divergence !== undefined) currentStandby = undefined
      return divergence
    },

    /**
     * How to rebuild the state at a past block. The plan reaches back to the previous snapshot, which covers at least ten minutes after a
     * compaction; for an older block it is undefined.
     */
    planReplay(number: number): ReplayPlan | undefined {
      const from = [snapshot, previous?.snapshot].find((candidate) => candidate !== undefined && candidate.about.number < number)
      if (from === undefined) return undefined
      const known = [...(previous?.blocks ?? []), ...journal.blocks]
      const blocks = known.filter((block) => block.number > from.about.number && block.number <= number)
      return blocks.at(-1)?.number === number ? { from, historyBlocks: historyBlocksFor(from), blocks } : undefined
    },
  }
}
