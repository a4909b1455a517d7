import { replay } from './journal.mjs'

const IDLE_MS = 60_000

/** How the chain refuses a question about a block whose state it has let go. */
const REFUSED = /BlockOutOfRange\w*: block height is \d+ but requested was (\d+)/

/**
 * @typedef {import('./anvil.mjs').Node} Node
 * @typedef {import('./journal.mjs').Mined} Mined
 * @typedef {object} Way how a chain gets to a block
 * @property {import('./snapshot.mjs').Saved} from
 * @property {number} states
 * @property {Mined[]} blocks
 */

/**
 * Answers questions about balances and storage as they were before the chain’s own memory begins: a chain aside makes the blocks up to there
 * again. It is started by the first such question, and ended once nobody has asked for a minute.
 * @param {{ wayTo: (number: number) => Way | undefined, launch: import('./storage.mjs').Launch, end: () => Promise<void> }} options
 */
export function openPast({ wayTo, launch, end }) {
  /** @type {Node | undefined} */
  let node
  /** Where it began, and its newest block. */
  let base = 0
  let top = 0
  /** @type {Promise<unknown>} one question after the other: each may move the chain */
  let turn = Promise.resolve()
  /** @type {NodeJS.Timeout | undefined} */
  let idle

  async function close() {
    clearTimeout(idle)
    node = undefined
    await end()
  }

  /** @param {number} number @returns {Promise<Node | undefined>} a chain that knows that block’s state */
  async function reach(number) {
    if (node !== undefined && node.ended() === undefined && number <= top && number > Math.max(base, top - node.states)) return node
    const way = wayTo(number)
    if (way === undefined) return undefined
    const rest = way.blocks.filter((block) => block.number > top)
    const goesOn = node !== undefined && node.ended() === undefined && number > top && rest[0]?.number === top + 1
    if (!goesOn) {
      await close()
      node = await launch(way)
      base = way.from.about.number
    }
    top = number
    if (node === undefined || (await replay(node, goesOn ? rest : way.blocks)) === undefined) return node
    await close()
    return undefined
  }

  return {
    /**
     * @param {Buffer} question @param {Buffer} reply what the chain said
     * @returns {Promise<Buffer | undefined> | undefined} undefined when the chain’s own answer stands
     */
    answer(question, reply) {
      const number = reply.length < 1_000 ? REFUSED.exec(reply.toString())?.[1] : undefined
      // Of several questions in one the others are about other blocks.
      if (number === undefined || question.toString('latin1').trimStart().startsWith('[')) return undefined
      const answered = turn.then(async () => {
        clearTimeout(idle)
        try {
          const there = await reach(Number(number))
          if (there === undefined) return undefined
          const headers = { 'content-type': 'application/json' }
          const said = await fetch(there.url, { method: 'POST', headers, body: question.toString(), signal: AbortSignal.timeout(30_000) })
          return Buffer.from(await said.arrayBuffer())
        } catch {
          await close()
          return undefined
        } finally {
          idle = setTimeout(() => {
            turn = turn.then(close)
          }, IDLE_MS)
          idle.unref()
        }
      })
      turn = answered
      return answered
    },
    close,
  }
}
