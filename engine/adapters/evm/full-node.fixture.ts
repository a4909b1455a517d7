import { isHash, numberToHex } from 'viem'
import * as z from 'zod'

/** A full Geth node keeps the state of its head and of this many blocks before it. */
const STATE_BLOCKS = 128

/** The default distance of the final block from the head. It is that of Base, where a full node has pruned the final block’s state. */
export const FINALITY_LAG = 150

/** How many blocks `safe` and `finalized` are behind the head. A test that keeps anvil’s own tags, one and two blocks behind, says why. */
export type FinalityLag = number | { noneBecause: string }

/** The position of the block parameter in each method that reads state. */
const STATE_PARAM: Readonly<Record<string, number>> = {
  ...{ eth_call: 1, eth_estimateGas: 1, eth_getBalance: 1, eth_getCode: 1, eth_getTransactionCount: 1 },
  ...{ eth_getStorageAt: 2, eth_getProof: 2 },
}

const blockParamSchema = z.union([
  z.string(),
  z.object({ blockHash: z.string() }).transform(({ blockHash }) => blockHash),
  z.object({ blockNumber: z.string() }).transform(({ blockNumber }) => blockNumber),
])
const headerSchema = z.object({ number: z.coerce.number(), stateRoot: z.string() })
const FINAL_TAGS = /"(safe|finalized)"/g

/** Sends a JSON-RPC request, and returns the response with its result or its error. */
export type SendRpc = (method: string, params: unknown[]) => Promise<{ result?: unknown; error?: unknown }>

/** Makes an anvil chain respond like a full Geth node: its final block lags, and it refuses to read old state. */
export function asFullNode(send: SendRpc, lag: FinalityLag = FINALITY_LAG): SendRpc {
  const head = async () => Number((await send('eth_blockNumber', [])).result)

  async function resolveTags(params: unknown[]): Promise<unknown[]> {
    const text = JSON.stringify(params)
    if (typeof lag !== 'number' || !text.match(FINAL_TAGS)) return params
    return JSON.parse(text.replace(FINAL_TAGS, `"${numberToHex(Math.max((await head()) - lag, 0))}"`))
  }

  /** Returns the state root of the block that a parameter names, if that state is pruned. */
  async function prunedRoot(param: unknown): Promise<string | undefined> {
    const { data: at = 'latest' } = blockParamSchema.safeParse(param)
    if (at === 'latest' || at === 'pending') return undefined
    const { result } = await send(isHash(at) ? 'eth_getBlockByHash' : 'eth_getBlockByNumber', [at, false])
    const { data: block } = headerSchema.safeParse(result)
    return block && (await head()) - block.number > STATE_BLOCKS ? block.stateRoot : undefined
  }

  return async (method, given) => {
    const params = await resolveTags(given)
    const root = await prunedRoot(params[STATE_PARAM[method] ?? -1])
    // This is the wording of Geth 1.17, from core/state/database_history.go.
    return root ? { error: { code: -32_000, message: `state not available: historical state ${root}` } } : send(method, params)
  }
}
