import { setTimeout as sleep } from 'node:timers/promises'
import { type Hex, HttpRequestError, hexToBigInt, hexToNumber, numberToHex, type PublicClient } from 'viem'
import type { ChainSettings } from '../../interfaces/chain'
import { estimateMultiplierOn } from '../../protocol/settle/gas'
import { profileOf } from '../../protocol/settle/profiles/table'
import { isRateLimitError } from '../json-rpc/node-limits'
import { createRpc, readRpcError, toChainFault } from './rpc/rpc'
import { chainIdAt } from './rpc/verify-chain-id'

/** The properties of a chain that `surveyChain` detects by querying one of its nodes. */
export interface ChainSurvey {
  chainId: number
  /** The average time between two blocks. */
  blockTimeMs: number
  feeKind: ChainSettings['fees']['kind']
  /** The current price per unit of gas. */
  gasPriceWei: bigint
  /** Which block tags the node supports in addition to `latest`. */
  tags: { safe: boolean; finalized: boolean }
  /** The largest tested block range that `eth_getLogs` accepts, or 0 if the node accepts none. */
  logRange: number
  /** Whether the chain mines only when it receives a transaction, as development nodes do. Its head block then gets no confirmations. */
  isOnDemand: boolean
}

const BLOCK_TIME_SAMPLE_BLOCKS = 100
const TESTED_LOG_RANGES = [10_000, 2_000, 500, 100, 10, 5]
const RANGE_TOO_WIDE_STATUSES: ReadonlySet<number | undefined> = new Set([400, 403, 413, 504])
const MINUTE_MS = 60_000
/** Only a chain with fewer blocks than this is suspected of being a development chain and checked for on-demand mining. */
const MAX_DEV_CHAIN_BLOCKS = 1_000
const ON_DEMAND_SAMPLES = 6
/** The chain id of `geth --dev`, which is a development chain at any height. */
export const GETH_DEV_CHAIN_ID = 1337

/**
 * Chain ids of rollups that have no profile. Their blocks are `finalized` only once the parent chain has finalized them, about 15 minutes
 * later, but `safe` as soon as their data is posted there.
 */
const OTHER_ROLLUPS: ReadonlySet<number> = new Set([130, 42_170, 59_144, 534_352])
const BASE_FEE_HEADROOM = 2

/** Detects a chain’s properties with read-only requests to one node. @throws {Fault} `chain_unreachable`, `chain_refused`. */
export async function surveyChain(url: string, { fetch, timeoutMs = 8_000, isPatient = false }: SurveyOptions = {}): Promise<ChainSurvey> {
  const endpoint = { name: 'The chain', rpcUrls: [url] }
  try {
    const chainId = await chainIdAt(url, { fetch, signal: AbortSignal.timeout(timeoutMs) })
    const rpc = createRpc({ ...endpoint, id: `eip155:${chainId}` }, { timeoutMs, ...(fetch ? { fetch } : {}) })
    const head = await readHead(rpc)
    const number = hexToNumber(head.number)
    // The requests are sequential, because some public nodes reject concurrent ones.
    const isOnDemand = await minesOnDemand(rpc, head, { isPatient, isGethDev: chainId === GETH_DEV_CHAIN_ID })
    return {
      chainId,
      blockTimeMs: isOnDemand ? 1_000 : await blockTimeOf(rpc, head),
      feeKind: head.baseFeePerGas ? 'eip1559' : 'legacy',
      gasPriceWei: hexToBigInt(await rpc.request({ method: 'eth_gasPrice' })),
      tags: { safe: (await readHeader(rpc, 'safe')) !== null, finalized: (await readHeader(rpc, 'finalized')) !== null },
      logRange: await logRangeOf(rpc, number),
      isOnDemand,
    }
  } catch (error) {
    throw toChainFault(endpoint, error)
  }
}

/** Options of `surveyChain`. */
export interface SurveyOptions {
  /** Replaces the global `fetch`. */
  fetch?: typeof globalThis.fetch
  /** The timeout of each request. */
  timeoutMs?: number
  /** Detects on-demand mining by waiting up to 90 s for a new block, instead of judging only by the timestamps of past blocks. */
  isPatient?: boolean
}

/** The chain settings that can be derived from a survey. */
export type SurveyedSettings = Pick<ChainSettings, 'blockTimeMs' | 'finality' | 'fees' | 'gas'>

/** Derives default settings from a survey and the chain’s profile, for a chain that has no configured settings. */
export function settingsFor(survey: ChainSurvey): SurveyedSettings {
  const { chainId, blockTimeMs, feeKind, gasPriceWei } = survey
  const id = `eip155:${chainId}`
  const profile = profileOf(id)
  const peakOfferWei = profile ? BigInt(BASE_FEE_HEADROOM) * profile.peakBaseFeeWei.value + profile.minTipWei.value : 0n
  return {
    blockTimeMs,
    finality: finalityFor(survey),
    // The cap is at least 500 gwei and grows with the price: a chain priced far above Ethereum measures gas in a different unit.
    fees: { kind: feeKind, multiplier: BASE_FEE_HEADROOM, capWei: atLeast(peakOfferWei, atLeast(500_000_000_000n, 20n * gasPriceWei)) },
    gas: { estimateMultiplier: estimateMultiplierOn(id, 1.25) },
  }
}

function finalityFor({ chainId, blockTimeMs, tags, isOnDemand }: ChainSurvey): ChainSettings['finality'] {
  if (isOnDemand) return { tag: 'latest', confirmations: 0, timeoutMs: 3_000 }
  const timeoutMs = 20 * MINUTE_MS
  const isRollup = profileOf(`eip155:${chainId}`)?.finality.value.tag === 'safe' || OTHER_ROLLUPS.has(chainId)
  if (tags.safe && (isRollup || !tags.finalized)) return { tag: 'safe', confirmations: 0, timeoutMs }
  if (tags.finalized) return { tag: 'finalized', confirmations: 0, timeoutMs }
  const confirmations = Math.min(Math.max(Math.ceil((3 * MINUTE_MS) / blockTimeMs), 12), 200)
  return { tag: 'latest', confirmations, timeoutMs }
}

interface Header {
  number: Hex
  timestamp: Hex
  baseFeePerGas?: Hex | null
  transactions: readonly unknown[]
}

/** Whether the node rejected the request itself. A rate-limit error does not count, because it reveals nothing about the chain. */
function isRejectedByNode(error: unknown): boolean {
  const refusal = readRpcError(error)
  return refusal !== null && !isRateLimitError(refusal)
}

/** Reads a block header. Returns null if the node does not have the block or does not support the tag. */
async function readHeader(rpc: PublicClient, at: 'latest' | 'safe' | 'finalized' | Hex): Promise<Header | null> {
  try {
    const block = await rpc.request({ method: 'eth_getBlockByNumber', params: [at, false] })
    return block?.number ? { ...block, number: block.number } : null
  } catch (error) {
    if (isRejectedByNode(error)) return null
    throw error
  }
}

async function readHead(rpc: PublicClient): Promise<Header> {
  const head = await readHeader(rpc, 'latest')
  if (head) return head
  throw new Error('The node has no newest block.')
}

const secondsBetween = (earlier: Header, later: Header) => hexToNumber(later.timestamp) - hexToNumber(earlier.timestamp)

async function blockTimeOf(rpc: PublicClient, head: Header): Promise<number> {
  const number = hexToNumber(head.number)
  // Block 0 is left out, because on some chains it has no real timestamp.
  const earlier = number > 1 ? await readHeader(rpc, numberToHex(Math.max(number - BLOCK_TIME_SAMPLE_BLOCKS, 1))) : null
  if (!earlier) return 1_000
  const blocks = number - hexToNumber(earlier.number)
  return Math.min(Math.max(Math.round((secondsBetween(earlier, head) * 1_000) / blocks), 100), MINUTE_MS)
}

/**
 * Detects on-demand mining: each recent block contains a transaction, and blocks do not arrive at a steady rate. A long gap alone is not
 * enough, because a halted chain or a lagging node shows one too.
 *
 * `geth --dev` also mines empty blocks when two transactions arrive close together, so one block with a transaction suffices there. A block
 * that arrives during the wait may be for somebody else’s transaction, so the wait starts again, up to `retries` times.
 */
async function minesOnDemand(
  rpc: PublicClient,
  head: Header,
  options: { isPatient: boolean; isGethDev: boolean },
  retries = 3,
): Promise<boolean> {
  const { isPatient, isGethDev } = options
  const number = hexToNumber(head.number)
  if (number >= MAX_DEV_CHAIN_BLOCKS && !isGethDev) return false
  // Arbitrum chains also mine only for transactions, but their blocks are finalized by the parent chain.
  if (number < 2 || 'l1BlockNumber' in head) return false
  const blocks: Header[] = []
  for (let at = number; at > Math.max(number - ON_DEMAND_SAMPLES, 0); at--) {
    const block = at === number ? head : await readHeader(rpc, numberToHex(at))
    if (!block || (block.transactions.length === 0 && !isGethDev)) return false
    blocks.push(block)
  }
  if (blocks.every(({ transactions }) => transactions.length === 0)) return false
  const gaps = blocks.slice(1).map((block, index) => secondsBetween(block, blocks[index] ?? head))
  const overdueS = Math.min(3 * Math.min(...gaps) + 5, 90)
  if (!isPatient) return Math.max(...gaps, Date.now() / 1_000 - hexToNumber(head.timestamp)) > overdueS
  for (let polls = 0; polls < ON_DEMAND_SAMPLES; polls++) {
    await sleep((overdueS * 1_000) / ON_DEMAND_SAMPLES)
    const newest = await readHead(rpc)
    if (newest.number !== head.number) return isGethDev && retries > 0 && minesOnDemand(rpc, newest, options, retries - 1)
  }
  return true
}

async function logRangeOf(rpc: PublicClient, head: number): Promise<number> {
  for (const range of TESTED_LOG_RANGES) {
    const span = { fromBlock: numberToHex(Math.max(head - range + 1, 0)), toBlock: numberToHex(head) }
    try {
      await rpc.request({ method: 'eth_getLogs', params: [{ ...span, address: `0x${'00'.repeat(19)}01` }] })
      return range
    } catch (error) {
      // Some gateways reject a range that is too wide with only an HTTP status and no JSON-RPC error.
      if (!readRpcError(error) && !(error instanceof HttpRequestError && RANGE_TOO_WIDE_STATUSES.has(error.status))) throw error
    }
  }
  return 0
}

const atLeast = (min: bigint, value: bigint): bigint => (value < min ? min : value)
