import { Fault } from '../../../bricks/kit'

/** The JSON-RPC error code for expired history (EIP-4444), which geth, reth and Nethermind use. */
const PRUNED_HISTORY_CODE = 4444

const PRUNED_MESSAGES = [
  // geth, BSC, reth, Nethermind: “pruned history unavailable”. Erigon: “history has been pruned”, “not available due to pruning”.
  /\bprun(?:ed|ing)\b/i,
  // PublicNode, Chainstack, Infura and other providers that sell old data as archive access.
  /\barchiv(?:e|al)\b/i,
  // Nethermind before 1.39.
  /receipts? (?:are |is )?not available/i,
  // Erigon 3: “data before txNum=… is not available”. Cosmos chains: “height 5 is not available, lowest height is 9”.
  /data before .{1,40} is not available|lowest height is|earliest available/i,
  // Old state, in both of geth’s storage schemes, its forks and Nethermind.
  /missing trie node|historical state|no state (?:available|found)|state.{0,80} not available/i,
  // Besu: “World state unavailable”. Substrate, and pallet-revive’s Ethereum RPC, which passes its node’s error on.
  /state (?:is )?unavailable|state already discarded/i,
]
/** A contract’s revert reason may contain any word, and a rate limit message may advertise an archive plan. */
const OTHER_CAUSES = /revert|rate.?limit|too many requests/i

/** Whether a JSON-RPC error means that the node does not keep the requested block’s data, or does not serve it to this client. */
export const isPrunedHistoryError = ({ code, message }: { code?: unknown; message: string }): boolean =>
  Number(code) === PRUNED_HISTORY_CODE || (!OTHER_CAUSES.test(message) && PRUNED_MESSAGES.some((pattern) => pattern.test(message)))

/** An `rpc_error`, or on a Substrate chain `block_pruned`, for a block that no node of the chain keeps. Retrying does not help. */
export class HistoryPruned extends Fault {
  constructor(cause: Fault) {
    super(cause.code, cause.message, {
      remedy:
        cause.code === 'block_pruned'
          ? cause.remedy
          : 'The node does not keep data of this age. Add a node that keeps more history, or let the trigger wait for fewer confirmations.',
      cause,
    })
  }
}

/** A Substrate node that did not respond may keep the block that the others have pruned, so the block is not skipped. */
const maybeKept = (cause: Fault): Fault =>
  new Fault(cause.code, `${cause.message} Another node did not respond, and may keep it.`, {
    remedy: 'Wait for that node, or remove it on the Chains page so that the pruned blocks are skipped.',
    retry: true,
    cause,
  })

/** Rethrows a failed request’s error, as `HistoryPruned` if that is its cause. */
export function rethrowAsPruned(error: unknown): never {
  if (error instanceof Fault && error.code === 'block_pruned') throw error.retry ? maybeKept(error) : new HistoryPruned(error)
  if (!(error instanceof Fault) || error.code !== 'rpc_error') throw error
  const { cause, message } = error
  const code = typeof cause === 'object' && cause !== null && 'code' in cause ? String(cause.code) : undefined
  throw isPrunedHistoryError({ code, message }) ? new HistoryPruned(error) : error
}

/** For `catch`: returns null if the history is pruned, and rethrows any other error. */
export function nullIfPruned(error: unknown): null {
  if (error instanceof HistoryPruned) return null
  throw error
}
