import * as z from 'zod'
import { Fault, type Hex, type Host, hexSchema, type Json, type SightedBlock, type StateWatch } from '../../../bricks/kit'
import { type ChainFinality, chainFinalitySchema, FINALITY_METHOD } from '../../../bricks/kit/chains/chain-finality'
import { familyOf } from '../../../bricks/kit/chains/chain-id'
import { HistoryPruned, rethrowAsPruned } from './pruned-history'
import { type SubstrateReads, substrateBlocks, substrateReads } from './substrate-reader'

/** A filter for `eth_getLogs`. */
export interface LogFilter {
  address: readonly Hex[]
  topics: readonly (readonly Hex[] | null)[]
}

/** A block with its parent’s hash. */
export interface Header extends SightedBlock {
  parentHash: Hex
}

/** A block number or block tag. */
export type BlockName = number | 'latest' | 'safe' | 'finalized'

/** The chain reads that triggers need. Each throws `HistoryPruned`, `rpc_error` for a malformed reply, and the errors of `host.chain`. */
export interface ChainReader extends SubstrateReads {
  readonly chain: string
  height(): Promise<number>
  /** The finality of an EVM chain, according to this process’s settings. */
  finality(): Promise<ChainFinality>
  /** Null when the node does not have it. */
  header(name: BlockName): Promise<Header | null>
  /** Returns the logs in chain order, without duplicates. */
  logs(filter: LogFilter, within: { from: number; to: number } | { blockHash: Hex }): Promise<ChainLog[]>
  /** Null when the node does not know it. */
  receipt(transaction: Hex): Promise<{ to?: Hex | null | undefined; logs: ChainLog[] } | null>
  read(watch: StateWatch, at: SightedBlock): Promise<Hex>
  /** Calls a contract at the latest block. */
  call(to: Hex, data: Hex): Promise<Hex>
}

const hex = (bytes?: number) => z.string().toLowerCase().pipe(hexSchema(bytes))
const quantity = z
  .string()
  .regex(/^0x0*[0-9a-f]{1,13}$/i)
  .transform(Number)

const headerSchema = z
  .object({ number: quantity, hash: hex(32), parentHash: hex(32), timestamp: quantity })
  .transform(({ timestamp, ...rest }): Header => ({ ...rest, timeMs: timestamp * 1000 }))
  .nullable()
const logSchema = z.object({
  address: hex(20),
  topics: z.array(hex(32)).max(4),
  data: hex(),
  blockNumber: quantity,
  blockHash: hex(32),
  transactionHash: hex(32),
  transactionIndex: quantity,
  logIndex: quantity,
  removed: z.boolean().nullish(),
})
const logsSchema = z.array(logSchema).nullable().transform(sortAndDedupeLogs)
const receiptSchema = z.object({ to: hex(20).nullish(), logs: logsSchema }).nullable()
const bytesSchema = hex()
const balanceSchema = z
  .string()
  .regex(/^0x[0-9a-f]{1,64}$/i)
  .transform((wei): Hex => `0x${wei.slice(2).toLowerCase().padStart(64, '0')}`)

/** An event log as RPC nodes return it. */
export type ChainLog = z.output<typeof logSchema>

/**
 * Sorts and deduplicates logs. Some nodes return an event twice, restart the log index in each transaction, or give two events the same
 * index.
 */
export function sortAndDedupeLogs(logs: ChainLog[] | null): ChainLog[] {
  const uniqueLogs = new Map((logs ?? []).filter(({ removed }) => !removed).map((log) => [JSON.stringify(log), log]))
  return [...uniqueLogs.values()].sort(
    (a, b) => a.blockNumber - b.blockNumber || a.transactionIndex - b.transactionIndex || a.logIndex - b.logIndex,
  )
}

const toQuantity = (number: number): string => `0x${number.toString(16)}`

/** Matches the errors of nodes that reject an unknown block instead of returning null. */
const NO_BLOCK = /not found|unknown block|out ?of ?range|unfinalized data/i

/** Creates a reader for one chain on top of a brick host’s chain access. */
export function readerOf(host: Host['chain'], chain: string): ChainReader {
  async function rpcRequest<T>(schema: z.ZodType<T>, method: string, ...params: Json[]): Promise<T> {
    const parsed = schema.safeParse(
      await host.request({ chain, method, params, timeoutMs: 10_000, maxBytes: 4_000_000 }).catch(rethrowAsPruned),
    )
    if (parsed.success) return parsed.data
    throw new Fault('rpc_error', `${chain} returned an invalid response to ${method}.`, {
      remedy: 'Use another node of this chain.',
      retry: true,
      cause: parsed.error,
    })
  }
  const evmBlocks: Pick<ChainReader, 'height' | 'header'> = {
    height: () => rpcRequest(quantity, 'eth_blockNumber'),
    header: (name) =>
      rpcRequest(headerSchema, 'eth_getBlockByNumber', typeof name === 'number' ? toQuantity(name) : name, false).catch(
        (error: unknown) => {
          if (error instanceof HistoryPruned) throw error
          if (error instanceof Fault && error.code === 'rpc_error' && NO_BLOCK.test(error.message)) return null
          throw error
        },
      ),
  }
  return {
    chain,
    ...{ evm: evmBlocks, substrate: substrateBlocks(host, chain) }[familyOf(chain)],
    ...substrateReads(host, chain),
    finality: () => rpcRequest(chainFinalitySchema, FINALITY_METHOD),
    logs: ({ address, topics }, within) =>
      rpcRequest(logsSchema, 'eth_getLogs', {
        address: [...address],
        topics: topics.slice(0, topics.findLastIndex(Boolean) + 1).map((one) => one && [...one]),
        ...('blockHash' in within ? within : { fromBlock: toQuantity(within.from), toBlock: toQuantity(within.to) }),
      }),
    receipt: (transaction) => rpcRequest(receiptSchema, 'eth_getTransactionReceipt', transaction),
    call: (to, data) => rpcRequest(bytesSchema, 'eth_call', { to, data }, 'latest'),
    read: ({ read: { method, params } }, { hash }) =>
      rpcRequest<Hex>(method === 'eth_call' ? bytesSchema : balanceSchema, method, ...params, { blockHash: hash }),
  }
}
