import { existsSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { parse, stringify } from 'lossless-json'
import { replaceFile } from '../atomic-write.mjs'

const KEPT_BLOCKS = 2_000
const KEPT_TRANSACTIONS_BYTES = 8_000_000

// The contract that keeps the hashes of the last 8,191 blocks (EIP-2935). They made up most of a quiet chain’s state, which is copied and
// hashed for every block. Here it keeps 255, as many as the BLOCKHASH instruction reaches, and refuses older ones as it always did.
const HISTORY = '0x0000f90827f1c53a10cb7a02335b175320002935'
const KEPT_HASHES = 255

/**
 * @typedef {{ header: { number: string, timestamp: string }, transactions: unknown[] }} Block
 * @typedef {{ block_number: unknown }} Transaction
 * @typedef {{ best_block_number: unknown, blocks: Block[], transactions: Transaction[],
 *   accounts: Record<string, { code: string, storage: Record<string, string> }> }} State
 */

const numberOf = (/** @type {Block} */ { header }) => Number(header.number)

/**
 * The state with one first block. Each start of the chain makes a first block of its own beside the one it loads; the eldest is the chain’s own.
 * @template {Pick<State, 'blocks'>} S @param {S} state @returns {S}
 */
export function withOneFirstBlock(state) {
  const firsts = state.blocks.filter((block) => numberOf(block) === 0)
  const eldest = firsts.toSorted((a, b) => Number(a.header.timestamp) - Number(b.header.timestamp))[0]
  return firsts.length < 2 ? state : { ...state, blocks: state.blocks.filter((block) => block === eldest || numberOf(block) > 0) }
}

const DAY_S = 86_400

/**
 * The blocks on both sides of each midnight (UTC). Committees are drawn from a day’s first block, and workers look for it as long as anything
 * that such a committee signed is in force.
 * @param {readonly Block[]} blocks @returns {Set<number>}
 */
function aroundMidnights(blocks) {
  const days = new Map(blocks.map((block) => [numberOf(block), Math.floor(Number(block.header.timestamp) / DAY_S)]))
  return new Set([...days].flatMap(([number, day]) => ((days.get(number - 1) ?? day) === day ? [] : [number - 1, number])))
}

/**
 * The state with its newest transactions, as many as there is room for, and their blocks; of the others the first, the newest and those around
 * midnights. Balances, code and storage stay whole.
 * @template {Pick<State, 'blocks' | 'transactions' | 'best_block_number'>} S @param {S} state @returns {S}
 */
export function withoutOldBlocks(state) {
  const oldest = Number(state.best_block_number) - KEPT_BLOCKS
  /** @type {Map<number, number>} */
  const bytesOf = new Map()
  for (const transaction of state.transactions) {
    const block = Number(transaction.block_number)
    bytesOf.set(block, (bytesOf.get(block) ?? 0) + JSON.stringify(transaction).length)
  }
  let room = KEPT_TRANSACTIONS_BYTES
  const full = new Set()
  for (const [block, bytes] of [...bytesOf].sort(([a], [b]) => b - a)) {
    room -= bytes
    if (room >= 0) full.add(block)
  }
  const transactions = state.transactions.filter((transaction) => full.has(Number(transaction.block_number)))
  const turns = aroundMidnights(state.blocks)
  const isKept = (/** @type {number} */ number) => number === 0 || number > oldest || full.has(number) || turns.has(number)
  const blocks = state.blocks
    .filter((block) => isKept(numberOf(block)))
    .map((block) => (block.transactions.length === 0 || full.has(numberOf(block)) ? block : { ...block, transactions: [] }))
  return { ...state, blocks, transactions }
}

/** @template {Pick<State, 'accounts'>} S @param {S} state @returns {S} */
export function withShortHistory(state) {
  const history = state.accounts[HISTORY]
  if (history === undefined) return state
  const code = history.code.replaceAll('611fff', `61${KEPT_HASHES.toString(16).padStart(4, '0')}`)
  const storage = Object.fromEntries(Object.entries(history.storage).filter(([slot]) => Number(slot) < KEPT_HASHES))
  return { ...state, accounts: { ...state.accounts, [HISTORY]: { ...history, code, storage } } }
}

// JSON.parse rounds them, and the chain would read others back; the exact way takes twenty times as long.
const LONG_NUMBER = /[[:,]-?\d{16}/

/**
 * The state trimmed and packed, as a chain takes it back.
 * @param {string} text as the chain gives it
 */
export function pack(text) {
  const isLong = LONG_NUMBER.test(text)
  const state = withShortHistory(withoutOldBlocks(withOneFirstBlock(/** @type {State} */ (isLong ? parse(text) : JSON.parse(text)))))
  const number = Number(state.best_block_number)
  const last = state.blocks.find((block) => numberOf(block) === number)
  const about = { number, lastS: Number(last?.header.timestamp ?? 0), liveBytes: JSON.stringify(state.accounts).length }
  return { about, packed: gzipSync((isLong ? stringify(state) : JSON.stringify(state)) ?? text) }
}

/** @typedef {ReturnType<typeof pack>} Saved `about`: its last block, when that was made, and the size of all balances, code and storage */

const fileIn = (/** @type {string} */ dir) => path.join(dir, 'state')

/** Writes a state down: a line about it, then itself. @param {string} dir @param {Saved} saved */
export const saveState = (dir, { about, packed }) =>
  replaceFile(fileIn(dir), Buffer.concat([Buffer.from(`${JSON.stringify(about)}\n`), packed]), { flush: true })

/** @param {string} file @returns {Saved | undefined} */
function packFile(file) {
  try {
    return pack(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}

/**
 * The state on disk. Earlier releases kept it as plain text, which a kill could cut short, and a copy beside it.
 * @param {string} dir @returns {Saved | undefined} undefined when there is none
 * @throws when it is damaged and has no copy
 */
export function readState(dir) {
  if (existsSync(fileIn(dir))) {
    const whole = readFileSync(fileIn(dir))
    const end = whole.indexOf('\n')
    return { about: JSON.parse(whole.toString('utf8', 0, end)), packed: whole.subarray(end + 1) }
  }
  const files = ['state.json', 'state.json.backup'].map((name) => path.join(dir, name)).filter((file) => existsSync(file))
  if (files.length === 0) return undefined
  const saved = files.reduce((/** @type {Saved | undefined} */ found, file) => found ?? packFile(file), undefined)
  if (saved === undefined) {
    throw new Error(`The local chain's state ${files[0]} is damaged and has no copy. Remove the data folder to begin afresh.`)
  }
  saveState(dir, saved)
  for (const file of files) rmSync(file)
  return saved
}
