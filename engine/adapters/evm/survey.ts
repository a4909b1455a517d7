import { setTimeout as sleep } from 'node:timers/promises'
import { type Hex, HttpRequestError, hexToBigInt, hexToNumber, numberToHex, type PublicClient } from 'viem'
import type { ChainSettings } from '../../world/chain'
import { limitsRequests } from './node-limits'
import { createRpc, readRefusal, toChainFault } from './rpc'
import { chainIdAt } from './served-chain'

/** What a node says about its chain. */
export interface ChainSurvey {
  chainId: number
  /** Between two blocks, on average. */
  blockTimeMs: number
  feeKind: ChainSettings['fees']['kind']
  /** For a unit of gas, at the moment. */
  gasPriceWei: bigint
  /** The block tags beside `latest` that it knows. */
  tags: { safe: boolean; finalized: boolean }
  /** Blocks that one question for events may span, of those that were tried; 0 when it answers none. */
  logRange: number
  /** Whether it makes blocks only for transactions, as nodes for trials do: nothing confirms the newest. */
  isOnDemand: boolean
}

const spannedBlocks = 100
const logRanges = [10_000, 2_000, 500, 100, 10, 5]
const tooWide: ReadonlySet<number | undefined> = new Set([400, 403, 413, 504])
const minuteMs = 60_000
/** A chain with fewer blocks is young enough to be somebody’s own. */
const youngBlocks = 1_000
const lookedAt = 6

/** These count a block as final once it is so on the chain below them, a quarter of an hour later; as safe, once its data is there. */
const ROLLUPS: ReadonlySet<number> = new Set([10, 130, 8453, 42_161, 42_170, 59_144, 84_532, 421_614, 534_352, 11_155_420])

/** Asks a node about its chain; nothing is sent there. @throws {Fault} `chain_unreachable`, `chain_refused`. */
export async function surveyChain(url: string, { fetch, timeoutMs = 8_000, isPatient = false }: SurveyOptions = {}): Promise<ChainSurvey> {
  const place = { name: 'The chain', rpcUrls: [url] }
  try {
    const chainId = await chainIdAt(url, { fetch, signal: AbortSignal.timeout(timeoutMs) })
    const rpc = createRpc({ ...place, id: `eip155:${chainId}` }, { timeoutMs, ...(fetch ? { fetch } : {}) })
    const head = await need(rpc)
    const number = hexToNumber(head.number)
    // One after the other: some public nodes take no two questions at once.
    const isOnDemand = number < youngBlocks && (await minesOnDemand(rpc, head, isPatient))
    return {
      chainId,
      blockTimeMs: isOnDemand ? 1_000 : await blockTimeOf(rpc, head),
      feeKind: head.baseFeePerGas ? 'eip1559' : 'legacy',
      gasPriceWei: hexToBigInt(await rpc.request({ method: 'eth_gasPrice' })),
      tags: { safe: (await read(rpc, 'safe')) !== null, finalized: (await read(rpc, 'finalized')) !== null },
      logRange: await logRangeOf(rpc, number),
      isOnDemand,
    }
  } catch (error) {
    throw toChainFault(place, error)
  }
}

/** How a request travels. */
export interface SurveyOptions {
  /** Replaces the global `fetch`. */
  fetch?: typeof globalThis.fetch
  /** How long the node may take for an answer. */
  timeoutMs?: number
  /** Waits for a young chain’s next block, where nothing else tells whether one comes by itself. */
  isPatient?: boolean
}

/** How a chain is used, as far as it follows from what its node says. */
export type SurveyedSettings = Pick<ChainSettings, 'blockTimeMs' | 'finality' | 'fees' | 'gas'>

/** Settings for a chain that nobody has made any for. */
export function settingsFor(survey: ChainSurvey): SurveyedSettings {
  const { blockTimeMs, feeKind, gasPriceWei } = survey
  return {
    blockTimeMs,
    finality: finalityFor(survey),
    // Where a unit of gas is dearer than anywhere on Ethereum, it is another unit.
    fees: { kind: feeKind, multiplier: 2, capWei: atLeast(500_000_000_000n, 20n * gasPriceWei) },
    gas: { estimateMultiplier: 1.25 },
  }
}

function finalityFor({ chainId, blockTimeMs, tags, isOnDemand }: ChainSurvey): ChainSettings['finality'] {
  if (isOnDemand) return { tag: 'latest', confirmations: 0, timeoutMs: 3_000 }
  const timeoutMs = 20 * minuteMs
  if (tags.safe && (ROLLUPS.has(chainId) || !tags.finalized)) return { tag: 'safe', confirmations: 0, timeoutMs }
  if (tags.finalized) return { tag: 'finalized', confirmations: 0, timeoutMs }
  const confirmations = Math.min(Math.max(Math.ceil((3 * minuteMs) / blockTimeMs), 12), 200)
  return { tag: 'latest', confirmations, timeoutMs }
}

interface Header {
  number: Hex
  timestamp: Hex
  baseFeePerGas?: Hex | null
  transactions: readonly unknown[]
}

/** Whether a node declines the question itself. One that is asked too often has said nothing about its chain. */
function isDeclined(error: unknown): boolean {
  const refusal = readRefusal(error)
  return refusal !== null && !limitsRequests(refusal)
}

/** A block’s header; null where the node does not have it, or does not know the tag. */
async function read(rpc: PublicClient, at: 'latest' | 'safe' | 'finalized' | Hex): Promise<Header | null> {
  try {
    const block = await rpc.request({ method: 'eth_getBlockByNumber', params: [at, false] })
    return block?.number ? { ...block, number: block.number } : null
  } catch (error) {
    if (isDeclined(error)) return null
    throw error
  }
}

async function need(rpc: PublicClient): Promise<Header> {
  const head = await read(rpc, 'latest')
  if (head) return head
  throw new Error('The node has no newest block.')
}

const secondsBetween = (earlier: Header, later: Header) => hexToNumber(later.timestamp) - hexToNumber(earlier.timestamp)

async function blockTimeOf(rpc: PublicClient, head: Header): Promise<number> {
  const number = hexToNumber(head.number)
  // The first block of some chains has no time of its own.
  const earlier = number > 1 ? await read(rpc, numberToHex(Math.max(number - spannedBlocks, 1))) : null
  if (!earlier) return 1_000
  const blocks = number - hexToNumber(earlier.number)
  return Math.min(Math.max(Math.round((secondsBetween(earlier, head) * 1_000) / blocks), 100), minuteMs)
}

/**
 * Whether each of the newest blocks was made for a transaction, and at no steady pace. A gap alone would be true of a chain that has halted, and of
 * a node that has not caught up.
 */
async function minesOnDemand(rpc: PublicClient, head: Header, isPatient: boolean): Promise<boolean> {
  const number = hexToNumber(head.number)
  // Arbitrum’s chains wait for transactions too, but the chain below makes their blocks final.
  if (number < 2 || 'l1BlockNumber' in head) return false
  const blocks: Header[] = []
  for (let at = number; at > Math.max(number - lookedAt, 0); at--) {
    const block = at === number ? head : await read(rpc, numberToHex(at))
    if (!block?.transactions.length) return false
    blocks.push(block)
  }
  const gaps = blocks.slice(1).map((block, index) => secondsBetween(block, blocks[index] ?? head))
  const overdueS = Math.min(3 * Math.min(...gaps) + 5, 90)
  if (!isPatient) return Math.max(...gaps, Date.now() / 1_000 - hexToNumber(head.timestamp)) > overdueS
  for (let looks = 0; looks < lookedAt; looks++) {
    await sleep((overdueS * 1_000) / lookedAt)
    if ((await need(rpc)).number !== head.number) return false
  }
  return true
}

async function logRangeOf(rpc: PublicClient, head: number): Promise<number> {
  for (const range of logRanges) {
    const span = { fromBlock: numberToHex(Math.max(head - range + 1, 0)), toBlock: numberToHex(head) }
    try {
      await rpc.request({ method: 'eth_getLogs', params: [{ ...span, address: `0x${'00'.repeat(19)}01` }] })
      return range
    } catch (error) {
      // Gateways turn a wide question away by a status alone.
      if (!readRefusal(error) && !(error instanceof HttpRequestError && tooWide.has(error.status))) throw error
    }
  }
  return 0
}

const atLeast = (least: bigint, value: bigint): bigint => (value < least ? least : value)
