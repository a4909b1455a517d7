// Nodes prune their history and limit log queries, and report both in many ways or not at all. So a search that fails or finds nothing
// returns undefined, which means “unknown”. Nothing is concluded from the absence of a log.

import { type Address, type Hex, type LogTopic, numberToHex, type RpcLog } from 'viem'
import type { ChainReader } from './chain-reader'

/** After a node has refused the whole range, these numbers of blocks are tried in turn. */
const WINDOWS = [10_000n, 1_000n, 100n, 10n, 1n]
const MAX_LOG_QUERIES = 60

interface LogSearch {
  address: Address
  topics?: LogTopic[]
  /** Searches forwards from this time. Without it, the search goes backwards from the latest block. */
  fromMs?: number
}

/** Finds the first block at or after a time by binary search. A block that the node does not serve counts as earlier. */
async function findBlockAt({ client, blockNumber }: ChainReader, timeMs: number): Promise<bigint> {
  const isEarlier = (number: bigint) =>
    client.getBlock({ blockNumber: number }).then(
      ({ timestamp }) => Number(timestamp) * 1000 < timeMs,
      () => true,
    )
  let [low, high] = [0n, blockNumber]
  // The time is usually recent, so the first steps stay near the head.
  for (let step = 16n; low < high; step *= 8n) {
    const middle = high - low > 2n * step ? high - step : (low + high) / 2n
    if (await isEarlier(middle)) low = middle + 1n
    else high = middle
  }
  return low
}

function readLogs({ client }: ChainReader, { address, topics = [] }: LogSearch, from: bigint, to: bigint): Promise<RpcLog[] | undefined> {
  const filter = { address, topics, fromBlock: numberToHex(from), toBlock: numberToHex(to) }
  return client.request({ method: 'eth_getLogs', params: [filter] }).catch(() => undefined)
}

/** Returns a matching log, after at most {@link MAX_LOG_QUERIES} queries. */
export async function findLog(reader: ChainReader, search: LogSearch, matches = (_: RpcLog) => true): Promise<RpcLog | undefined> {
  const { fromMs } = search
  let [low, high] = [fromMs === undefined ? 0n : await findBlockAt(reader, fromMs), reader.blockNumber]
  let window: bigint | undefined = high - low + 1n
  for (let queries = 0; queries < MAX_LOG_QUERIES && low <= high && window; queries++) {
    const size: bigint = window > high - low ? high - low + 1n : window
    const from = fromMs === undefined ? high - size + 1n : low
    const logs = await readLogs(reader, search, from, from + size - 1n)
    const found = logs?.find(matches)
    if (found) return found
    if (!logs) window = WINDOWS.find((smaller) => smaller < size)
    else if (fromMs === undefined) high -= size
    else low += size
  }
  return undefined
}

/** Returns the logs that follow one in its transaction. */
export async function readLogsAfter({ client }: ChainReader, { transactionHash, logIndex }: RpcLog): Promise<RpcLog[] | undefined> {
  if (!transactionHash) return undefined
  const receipt = await client.request({ method: 'eth_getTransactionReceipt', params: [transactionHash] }).catch(() => null)
  return receipt?.logs.filter((log) => Number(log.logIndex) > Number(logIndex))
}

/** Returns the calldata of a log’s transaction. It is requested by its position, because nodes prune their index of hashes first. */
export async function readCalldata({ client }: ChainReader, log: RpcLog | undefined): Promise<Hex | undefined> {
  if (!log?.blockHash || !log.transactionIndex || !log.transactionHash) return undefined
  const transaction =
    (await client
      .request({ method: 'eth_getTransactionByBlockHashAndIndex', params: [log.blockHash, log.transactionIndex] })
      .catch(() => null)) ?? (await client.request({ method: 'eth_getTransactionByHash', params: [log.transactionHash] }).catch(() => null))
  return transaction?.input
}
