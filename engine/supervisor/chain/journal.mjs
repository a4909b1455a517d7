import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { replaceFile } from '../atomic-write.mjs'

/**
 * What makes a block again, hash and all, on the one before it: its time and its transactions.
 * @typedef {{ number: number, timeS: number, hash: string, sent: string[] }} Mined
 * @typedef {import('./anvil.mjs').Node} Node
 */

/** A kill may cut the last line short. @param {string} line @returns {Mined[]} */
function readLine(line) {
  try {
    return [JSON.parse(line)]
  } catch {
    return []
  }
}

// Each begins a line, so that what a full disk cut short spoils only itself.
const write = (/** @type {readonly Mined[]} */ blocks) => blocks.map((block) => `\n${JSON.stringify(block)}`).join('')

/** After such a failure blocks are written again. @param {Mined[]} blocks */
function once(blocks) {
  let last = -1
  return blocks.filter(({ number }) => {
    const isNew = number > last
    if (isNew) last = number
    return isNew
  })
}

/**
 * The blocks since the last whole save, a line each. A kill at any moment leaves all whole lines. What a full disk has no room for waits in memory.
 * @param {string} file
 */
export function openJournal(file) {
  /** @type {Mined[]} */
  let blocks = existsSync(file) ? once(readFileSync(file, 'utf8').split('\n').flatMap(readLine)) : []
  /** How many of them are not in the file, the newest. */
  let waiting = 0
  return {
    get blocks() {
      return blocks
    },
    get waiting() {
      return waiting
    },
    /** @param {Mined[]} added */
    add(added) {
      blocks.push(...added)
      waiting += added.length
    },
    /** Writes down what waits. @throws while there is no room */
    write() {
      if (waiting === 0) return
      appendFileSync(file, write(blocks.slice(-waiting)), { mode: 0o600 })
      waiting = 0
    },
    /** Forgets what a whole save holds. @param {number} number its last block */
    dropTo(number) {
      const kept = blocks.filter((block) => block.number > number)
      replaceFile(file, write(kept), { flush: true })
      blocks = kept
      waiting = 0
    },
  }
}

// Anvil signs so for an account that it was told to play: nobody can send that again.
const PLAYED = '0x1'

/**
 * Reads blocks from a running chain; `again` is false when one holds what cannot be sent again.
 * @param {Node} node @param {number} from @param {number} to
 */
export async function readBlocks(node, from, to) {
  const numbers = Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => from + at)
  let again = true
  const read = async (/** @type {number} */ number) => {
    const { hash, timestamp, transactions } = await node.ask('eth_getBlockByNumber', [`0x${number.toString(16)}`, true])
    const sent = transactions.map(async (/** @type {{ hash: string, r: string, s: string }} */ { hash, r, s }) => {
      if (r === PLAYED && s === PLAYED) again = false
      return node.ask('debug_getRawTransaction', [hash])
    })
    return { number, timeS: Number(timestamp), hash, sent: await Promise.all(sent) }
  }
  /** @type {Mined[]} */
  const blocks = []
  for (let at = 0; at < numbers.length; at += 20) blocks.push(...(await Promise.all(numbers.slice(at, at + 20).map(read))))
  return { blocks, again }
}

/**
 * Makes blocks again on a chain that holds the one before them.
 * @param {Node} node @param {readonly Mined[]} blocks
 * @returns {Promise<string | undefined>} what differs, when something does
 */
export async function replay(node, blocks) {
  /** @type {string | undefined} */
  let differs
  const differ = (/** @type {string} */ how) => {
    differs ??= how
  }
  for (const { number, timeS, sent } of blocks) {
    for (const raw of sent) await node.ask('eth_sendRawTransaction', [raw]).catch((error) => differ(`block ${number}: ${error.message}`))
    await node.ask('evm_mine', [timeS]).catch((error) => {
      differ(`block ${number}: ${error.message}`)
      return node.ask('evm_mine')
    })
  }
  const last = blocks.at(-1)
  // A block names the one before it, so the last one’s hash speaks for all.
  if (last !== undefined && (await node.ask('eth_getBlockByNumber', ['latest', false])).hash !== last.hash)
    differ(`block ${last.number} got another hash`)
  return differs
}
