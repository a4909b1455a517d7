import { mkdirSync, rmSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startNode } from './anvil.mjs'
import { openPast } from './archive.mjs'
import { openAside } from './node-slot.mjs'
import { openFront } from './rpc-proxy.mjs'
import { openLedger } from './storage.mjs'

const BLOCK_MS = 1_000
const LOOK_AGAIN_MS = 100
const LAST_WORDS_MS = 3_000

// The chain holds a hash for each block that it made, once for each state that it knows: some 130 MB by then.
const RENEW_AFTER_BLOCKS = 14_000

/**
 * @typedef {import('./anvil.mjs').Node} Node
 * @typedef {object} Options
 * @property {string} dir
 * @property {number} port
 * @property {string} log
 * @property {(part: string, pid: number | undefined) => void} note which processes it runs in
 * @property {(line: string) => void} say
 * @property {number} [saveAfterBlocks]
 * @property {number} [renewAfterBlocks]
 */

/** Transactions that were answered are mined a moment later. @param {Node} node */
async function allMined(node) {
  for (const start = Date.now(); Date.now() - start < BLOCK_MS; await sleep(5))
    if (Number((await node.ask('txpool_status')).pending) === 0) return
}

/** Lets a chain that stands still go on by itself. @param {Node} node @param {number} lastS when its newest block was made */
async function release(node, lastS) {
  // Its clock stands there too. Three blocks, so that the final one is one whose state it knows.
  for (let block = 0; block < 3; block++) await node.ask('evm_mine', [Math.max(Math.floor(Date.now() / 1000), lastS)])
  await node.ask('evm_setAutomine', [true])
}

/** Hands on transactions that wait for one before them. @param {Node} from @param {Node} to */
async function handOnWaiting(from, to) {
  const { queued } = await from.ask('txpool_content')
  for (const { hash } of Object.values(queued).flatMap((byNonce) => Object.values(byNonce)))
    await to.ask('eth_sendRawTransaction', [await from.ask('debug_getRawTransaction', [hash])])
}

/**
 * Starts the local chain, kept in `dir`. Each block is written down as it comes. A chain that has grown large gives way to a second one, made of
 * the same blocks, while requests wait for a moment.
 * @param {Options} options @returns {Promise<import('../restart.mjs').Running>}
 */
export async function startChain({ dir, port, log, note, say, saveAfterBlocks, renewAfterBlocks = RENEW_AFTER_BLOCKS }) {
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  // Earlier releases kept a copy of the state there for each block.
  rmSync(path.join(dir, 'cache'), { recursive: true, force: true })
  /** @type {import('./storage.mjs').Launch} */
  const launch = (options) => startNode({ ...options, log, cwd: dir, note: (pid) => note('chain', pid), say })

  const ledger = await openLedger(dir, launch)
  let { node, differs } = await ledger.restore(launch)
  if (differs) say(`came back with other blocks (${differs}); what they held was sent again`)
  await release(node, ledger.lastS)

  // Whether the chain has changed in a way that its blocks do not tell, and when all of it may be saved for that again.
  let untold = differs !== undefined
  let nextWholeMs = 0
  let sent = false
  let stopping = false
  let bornAt = ledger.head
  /** @type {Node | undefined} once it is ready to take over */
  let second
  let isMaking = false

  const asideFor = (/** @type {string} */ part) => openAside({ dir, log, note: (pid) => note(part, pid), isStopping: () => stopping })
  const secondPlace = asideFor('chain-second')
  const pastPlace = asideFor('chain-past')
  const past = openPast({ wayTo: ledger.wayTo, ...pastPlace })

  const front = await openFront({
    port,
    target: node.url,
    answer: past.answer,
    onSent: () => {
      sent = true
    },
    onUntold: () => {
      untold = true
    },
  }).catch(async (error) => {
    await node.stop()
    throw error
  })

  async function dismiss() {
    second = undefined
    await secondPlace.end()
  }

  /** Saves the whole state aside; the chain that did stays when the first has grown large. */
  async function condense() {
    const isLarge = ledger.head - bornAt > renewAfterBlocks || ledger.isTight(node)
    const made = await ledger.condense(secondPlace.launch, isLarge)
    if (made.differs !== undefined) untold = true
    if (made.differs !== undefined || !isLarge) return dismiss()
    await ledger.catchUp(made.second)
    second = made.second
  }

  /** @param {Node} next */
  async function giveWay(next) {
    await ledger.catchUp(next)
    const since = Date.now()
    const taken = await front.alone(async () => {
      await allMined(node)
      if (!(await ledger.record(node))) untold = true
      if (untold || (await ledger.catchUp(next))) return false
      await release(next, ledger.lastS)
      await handOnWaiting(node, next)
      front.lead(next.url)
      return true
    })
    if (taken) {
      secondPlace.hold(node.pid)
      node = next
      note('chain', node.pid)
      say(`renewed after ${ledger.head - bornAt} blocks, to give memory back; requests waited ${Date.now() - since} ms`)
      bornAt = ledger.head
    }
    await dismiss()
  }

  async function saveWhole() {
    const since = Date.now()
    await front.alone(async () => {
      await allMined(node)
      await ledger.saveWhole(node)
      untold = false
    })
    // Others wait for it: a tenth of the time at most.
    nextWholeMs = Date.now() + 9 * (Date.now() - since)
  }

  async function step() {
    if (!(await ledger.record(node))) untold = true
    ledger.write()
    if (untold && Date.now() >= nextWholeMs) await saveWhole()
    if (isMaking || untold) return
    if (second !== undefined) return giveWay(second)
    if (!ledger.isLong(saveAfterBlocks)) return
    isMaking = true
    condense()
      .catch(async (error) => {
        if (!stopping) say(`its state could not be saved, which is tried again: ${error.message}`)
        await dismiss()
      })
      .finally(() => {
        isMaking = false
      })
  }

  async function untilStopped() {
    let trouble = ''
    for (let nextMs = Date.now() + BLOCK_MS; !stopping && node.ended() === undefined; await sleep(LOOK_AGAIN_MS)) {
      const isDue = Date.now() >= nextMs
      if (!isDue && !sent) continue
      sent = false
      try {
        if (isDue) {
          nextMs = Math.max(nextMs + BLOCK_MS, Date.now())
          await node.ask('evm_mine')
        }
        await step()
        if (trouble !== '') say('what it did is written down again')
        trouble = ''
      } catch (error) {
        const why = error instanceof Error ? error.message : String(error)
        if (why !== trouble && node.ended() === undefined) say(`what it did cannot be written down: ${why}`)
        trouble = why
      }
    }
  }

  /** Writes down what came last. */
  async function finish() {
    await working
    if (untold) return saveWhole()
    await allMined(node)
    await ledger.record(node)
    ledger.write()
  }

  const working = untilStopped()
  return {
    get pid() {
      return node.pid
    },
    exited: working.then(async () => {
      const how = await node.exited
      front.close()
      await Promise.all([dismiss(), past.close()])
      return how
    }),
    detail: `http://127.0.0.1:${port}`,
    async stop() {
      stopping = true
      await Promise.race([finish().catch(() => {}), sleep(LAST_WORDS_MS)])
      if (ledger.waiting > 0) say(`its last ${ledger.waiting} blocks could not be written down, and are lost`)
      front.close()
      await node.stop()
      await Promise.all([dismiss(), past.close()])
      note('chain', undefined)
    },
  }
}
