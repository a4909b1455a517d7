import { familyOf } from '../../../bricks/kit/chains/chain-id'

/**
 * How much state an RPC node keeps. `blocks` counts back from the head, and on a Substrate chain from the finalized block. The kind is
 * `unknown` if the node did not respond, or if its chain is too young to show pruning. `blocks` is then what a full node would keep.
 */
export interface KeptState {
  kind: 'recent' | 'all' | 'unknown'
  blocks: number
}

/** What the search needs to know about one node. */
export interface StateProbe {
  newest: number
  /** The most blocks that this client keeps unless it is an archive node. */
  maxFullNodeBlocks: number
  /** How far back the node’s answers can be trusted. */
  maxDepth?: number
  hasState(block: number): Promise<boolean>
}

/** The defaults of geth and of the Polkadot SDK. */
export const FULL_NODE_BLOCKS = { evm: 128, substrate: 256 }
/** A node may prune this many blocks late. */
const PRUNING_DELAY_BLOCKS = 8

/** Returns what is assumed of a node that has not been measured. */
export const assumeKeptState = (chain: string): KeptState => ({ kind: 'unknown', blocks: FULL_NODE_BLOCKS[familyOf(chain)] })

/**
 * Finds how far back a node serves state, to within 1 %. The search starts near the head and leaves out block 0, because a full node may
 * also keep its genesis and a few old checkpoints.
 */
export async function searchKeptState(
  chain: string,
  { newest, maxDepth = newest, maxFullNodeBlocks, hasState }: StateProbe,
): Promise<KeptState> {
  const usual = assumeKeptState(chain).blocks
  const deepest = Math.min(maxDepth, newest - 1)
  let kept = 0
  let pruned = Number.POSITIVE_INFINITY
  while (kept < deepest && pruned - kept > Math.max(1, kept / 256)) {
    const further = kept === 0 ? usual : kept === usual ? usual + 1 : kept * 16
    const depth = Number.isFinite(pruned) ? Math.floor((kept + pruned) / 2) : Math.min(further, deepest)
    if (await hasState(newest - depth)) kept = depth
    else pruned = depth
  }
  if (Number.isFinite(pruned)) return { kind: 'recent', blocks: kept }
  return { kind: kept > maxFullNodeBlocks + PRUNING_DELAY_BLOCKS ? 'all' : 'unknown', blocks: Math.max(kept, usual) }
}

/** Returns what a chain’s nodes keep together, since a request for pruned state goes on to the next node. */
export const combineKeptStates = (nodes: readonly KeptState[]): KeptState => ({
  kind: (['all', 'unknown'] as const).find((kind) => nodes.some((node) => node.kind === kind)) ?? 'recent',
  blocks: Math.max(0, ...nodes.map(({ blocks }) => blocks)),
})
