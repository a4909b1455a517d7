import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { writeFileAtomic } from '../atomic-write'
import { errorMessage } from '../errors'
import type { Anvil } from './anvil'

/** A block's timestamp and transactions, which are enough to mine it again on its parent with the same hash. */
export interface JournalBlock {
  number: number
  timeS: number
  hash: string
  /** The raw signed transactions. */
  sent: string[]
}

/** Skips a line that a kill or a full disk has truncated. */
function parseLine(line: string): JournalBlock[] {
  try {
    return [JSON.parse(line)]
  } catch {
    return []
  }
}

/** The newline precedes each entry, so that a truncated entry cannot corrupt the one that is appended after it. */
const serialize = (blocks: readonly JournalBlock[]) => blocks.map((block) => `\n${JSON.stringify(block)}`).join('')

/** A failed append is retried in full, so the file can hold a block twice. */
function deduplicate(blocks: JournalBlock[]): JournalBlock[] {
  let last = -1
  return blocks.filter(({ number }) => {
    const isNew = number > last
    if (isNew) last = number
    return isNew
  })
}

/** Opens the append-only log of the blocks since the last snapshot, one JSON line each. On a full disk, blocks are buffered in memory. */
export function openJournal(file: string) {
  let blocks = existsSync(file) ? deduplicate(readFileSync(file, 'utf8').split('\n').flatMap(parseLine)) : []
  let unflushed = 0
  return {
    get blocks() {
      return blocks
    },
    /** How many of the newest blocks are not in the file yet. */
    get unflushed() {
      return unflushed
    },
    add(added: JournalBlock[]) {
      blocks.push(...added)
      unflushed += added.length
    },
    /** @throws when the disk is full. The blocks stay buffered for the next call. */
    flush() {
      if (unflushed === 0) return
      appendFileSync(file, serialize(blocks.slice(-unflushed)), { mode: 0o600 })
      unflushed = 0
    },
    /** Removes the blocks up to and including `number`, once a snapshot contains them. */
    truncateThrough(number: number) {
      const remaining = blocks.filter((block) => block.number > number)
      writeFileAtomic(file, serialize(remaining), { flush: true })
      blocks = remaining
      unflushed = 0
    },
  }
}

/** The `r` and `s` of the dummy signature that anvil gives a transaction of an impersonated account. Such a transaction cannot be resent. */
const IMPERSONATED = '0x0'
const READ_CONCURRENCY = 20

/** Reads a range of blocks from a node. `isReplayable` is false if any of them holds a transaction that cannot be resent. */
export async function readBlocks(node: Anvil, from: number, to: number) {
  const numbers = Array.from({ length: Math.max(0, to - from + 1) }, (_, index) => from + index)
  let isReplayable = true
  const read = async (number: number): Promise<JournalBlock> => {
    const { hash, timestamp, transactions } = await node.rpc('eth_getBlockByNumber', [`0x${number.toString(16)}`, true])
    const sent = transactions.map(({ hash, r, s }) => {
      if (r === IMPERSONATED && s === IMPERSONATED) isReplayable = false
      return node.rpc('debug_getRawTransaction', [hash])
    })
    return { number, timeS: Number(timestamp), hash, sent: await Promise.all(sent) }
  }
  const blocks: JournalBlock[] = []
  for (let index = 0; index < numbers.length; index += READ_CONCURRENCY)
    blocks.push(...(await Promise.all(numbers.slice(index, index + READ_CONCURRENCY).map(read))))
  return { blocks, isReplayable }
}

/** Mines `blocks` again on a node whose head is their parent. Returns a description of the first divergence, or undefined if there is none. */
export async function replay(node: Anvil, blocks: readonly JournalBlock[]): Promise<string | undefined> {
  let divergence: string | undefined
  for (const { number, timeS, sent } of blocks) {
    const onError = (error: unknown) => {
      divergence ??= `block ${number}: ${errorMessage(error)}`
    }
    for (const raw of sent) await node.rpc('eth_sendRawTransaction', [raw]).catch(onError)
    await node.rpc('evm_mine', [timeS]).catch((error) => {
      onError(error)
      return node.rpc('evm_mine')
    })
  }
  const last = blocks.at(-1)
  // Each block contains its parent's hash, so comparing the last hash verifies all blocks.
  if (last !== undefined && (await node.rpc('eth_getBlockByNumber', ['latest', false])).hash !== last.hash)
    divergence ??= `block ${last.number} got another hash`
  return divergence
}
