import path from 'node:path'
import { openJournal, readBlocks, replay } from './journal.mjs'
import { pack, readState, saveState } from './snapshot.mjs'

/**
 * @typedef {import('./anvil.mjs').Node} Node
 * @typedef {import('./snapshot.mjs').Saved} Saved
 * @typedef {(options: { from?: Saved, states: number }) => Promise<Node>} Launch starts a chain that stands still
 */

// Of how many blocks the chain itself knows balances and storage as they were; `past.mjs` answers for older ones. It keeps a copy of all of it for
// each in memory; left to itself it would write the copies to disk, some 50 MB a minute.
const MAX_STATES = 120
const MIN_STATES = 32
const STATES_BYTES = 150_000_000

// How many blocks the journal may grow by: making them again takes about a millisecond each, and a save writes the whole state. This keeps what
// is written for saves far under 1 MB a minute, however large the state.
const SAVE_AFTER_BLOCKS = 600
const BYTES_PER_BLOCK = 8_000
const MAX_BLOCKS = 20_000

/** In memory a state takes nearly twice what its text does. @param {Saved} saved */
const statesFor = ({ about }) => Math.round(Math.min(Math.max(STATES_BYTES / (about.liveBytes * 1.7), MIN_STATES), MAX_STATES))

/**
 * What is on disk of a chain: a whole state, and a journal of the blocks since.
 * @param {string} dir @param {Launch} launch starts the chain that the first state is taken from
 */
export async function openLedger(dir, launch) {
  const journal = openJournal(path.join(dir, 'journal'))
  let saved = readState(dir) ?? (await begin())
  let head = Math.max(saved.about.number, journal.blocks.at(-1)?.number ?? 0)
  /** @type {{ saved: Saved, blocks: import('./journal.mjs').Mined[] } | undefined} what the newest save took the place of, and the blocks between */
  let earlier

  async function begin() {
    const first = await launch({ states: MIN_STATES })
    try {
      return save(await first.dump())
    } finally {
      await first.stop()
    }
  }

  /** @param {string} text */
  function save(text) {
    const next = pack(text)
    saveState(dir, next)
    return next
  }

  const since = (/** @type {number} */ number) => journal.blocks.filter((block) => block.number > number)

  return {
    get head() {
      return head
    },
    /** When the newest block was made. */
    get lastS() {
      return journal.blocks.at(-1)?.timeS ?? saved.about.lastS
    },
    /** Whether it is time to save the whole state. @param {number} [atLeast] blocks */
    isLong(atLeast = SAVE_AFTER_BLOCKS) {
      const most = Math.min(Math.max(atLeast, saved.packed.length / BYTES_PER_BLOCK), MAX_BLOCKS)
      return journal.blocks.length > MAX_STATES + most
    },
    /** Whether the state has grown so much that a chain keeps twice the copies that there is room for. @param {Node} node */
    isTight: ({ states }) => states > 2 * statesFor(saved),

    /** A chain that stands still at the newest block written down, and what differs there, if anything. @param {Launch} start */
    async restore(start) {
      const node = await start({ from: saved, states: statesFor(saved) })
      return { node, differs: await replay(node, since(saved.about.number)) }
    },

    /** How many blocks would be lost with this process. */
    get waiting() {
      return journal.waiting
    },
    /** Writes down what was recorded. @throws while there is no room; then it waits */
    write: journal.write,
    /** Takes in what a chain has mined since. @param {Node} node @returns {Promise<boolean>} false when the journal cannot tell all of it */
    async record(node) {
      const top = Number(await node.ask('eth_blockNumber'))
      const { blocks, again } = await readBlocks(node, head + 1, top)
      journal.add(blocks)
      const isTold = again && top >= head
      head = top
      return isTold
    },

    /** Saves all that a chain holds, which nobody may change meanwhile. @param {Node} node */
    async saveWhole(node) {
      saved = save(await node.dump())
      earlier = undefined
      journal.dropTo(Number.POSITIVE_INFINITY)
      head = saved.about.number
    },

    /**
     * Saves the whole state without asking the chain that runs: a second one makes the journal’s blocks again. The newest stay in the journal,
     * so that a chain which starts from it knows their states.
     * @param {Launch} start @param {boolean} isToStay whether it will answer others
     * @returns {Promise<{ second: Node, differs: string | undefined }>}
     */
    async condense(start, isToStay) {
      const from = saved
      const second = await start({ from, states: isToStay ? statesFor(from) : 1 })
      try {
        let differs = await replay(second, since(from.about.number).slice(0, -MAX_STATES))
        const text = await second.dump()
        if (saved !== from) differs ??= 'it was saved otherwise meanwhile'
        if (differs === undefined) {
          saved = save(text)
          earlier = { saved: from, blocks: journal.blocks.filter(({ number }) => number <= saved.about.number) }
          journal.dropTo(saved.about.number)
        }
        return { second, differs }
      } catch (error) {
        await second.stop()
        throw error
      }
    },

    /**
     * From which state and by which blocks a chain gets to one of the last ten minutes and more, whose own state the running one may have let go.
     * @param {number} number @returns {import('./archive.mjs').Way | undefined} undefined when that is longer ago
     */
    wayTo(number) {
      const from = [saved, earlier?.saved].find((one) => one !== undefined && one.about.number < number)
      if (from === undefined) return undefined
      const blocks = [...(earlier?.blocks ?? []), ...journal.blocks].filter((one) => one.number > from.about.number && one.number <= number)
      return blocks.at(-1)?.number === number ? { from, states: statesFor(from), blocks } : undefined
    },

    /** Brings a chain that `condense` gave to the newest block written down. @param {Node} second */
    catchUp: async (second) => replay(second, since(Number(await second.ask('eth_blockNumber')))),
  }
}
