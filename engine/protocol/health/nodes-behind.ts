/** The tags by which a workflow asks a chain for its present block. */
export const BLOCK_TAGS = ['latest', 'safe', 'finalized'] as const
export type BlockTag = (typeof BLOCK_TAGS)[number]

/** An RPC node that answers with an old block. `position` counts the chain’s URLs from 1, and `reason` is a phrase about the block. */
export interface LaggingNode {
  position: number
  host: string
  reason: string
}

/** The allowance for irregular blocks and for clocks that differ. */
export const MARGIN_MS = 120_000

export const NODE_BEHIND_REMEDY =
  'Let the node catch up, restart it, or add another RPC URL. If you have restored a development chain, mine new blocks on it.'

/** Names the nodes of a chain that are behind. A host can hold an API key, so it is shown only on request, in a phrase that `hideNodeHosts` knows. */
export const describeNodesBehind = (chain: string, nodes: readonly Omit<LaggingNode, 'host'>[], hosts: readonly string[] = []): string =>
  nodes
    .map(
      ({ position, reason }, at) =>
        `RPC node ${position} of ${chain}${hosts[at] ? ` (the node at ${hosts[at]})` : ''} is behind: ${reason}.`,
    )
    .join(' ')
