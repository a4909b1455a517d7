import { generatePrivateKey } from 'viem/accounts'
import { Fault } from '../../../../bricks/kit'
import { blocksIn } from '../../../../bricks/kit/chains/block-span'
import { createEvmChain } from '../../../adapters/evm'
import { createSubstrateClient } from '../../../adapters/substrate/client'
import type { BlockRef, ChainSettings, SubstrateSettings } from '../../../interfaces'

type Head = Pick<BlockRef, 'number' | 'timeMs'>

interface NodeClient {
  head(): Promise<Head>
  block(number: bigint): Promise<{ hash: string } | null>
}

/** One RPC node’s result in a comparison of all nodes of a chain. Only the host of its URL is included, since URLs may hold API keys. */
export interface ComparedNode {
  host: string
  head: Head | null
  tookMs: number | null
  problem: string | null
  /** False when the nodes return different block hashes at the compared height and this node is not in the majority. */
  agrees: boolean
}

/** Hashes are compared this far below the lowest head. Newer blocks may still be reorged, so nodes can briefly disagree on them. */
const REORG_MARGIN = { ms: 10_000, minBlocks: 5 }

/** Fetches the head block from every RPC node of a chain, then compares the nodes’ hashes of an older block that all should share. */
export async function compareNodes(settings: ChainSettings | SubstrateSettings, fetch: typeof globalThis.fetch): Promise<ComparedNode[]> {
  const nodes = await Promise.all(
    settings.rpcUrls.map(async (url) => {
      const chain = openNode({ ...settings, rpcUrls: [url] }, fetch)
      return { chain, host: new URL(url).host, ...(await headOf(chain)) }
    }),
  )
  const heads = nodes.flatMap(({ head }) => (head ? [head.number] : []))
  const height = comparedHeightOf(heads, settings)
  const hashes = await Promise.all(
    nodes.map(async ({ chain, head }) => (head && heads.length > 1 ? ((await chain.block(height).catch(() => null))?.hash ?? null) : null)),
  )
  const known = hashes.filter((hash) => hash !== null)
  return nodes.map(({ host, head, tookMs, problem }, index) => {
    const hash = hashes[index] ?? null
    const matching = known.filter((other) => other === hash).length
    return { host, head, tookMs, problem, agrees: hash === null || matching === known.length || 2 * matching > known.length }
  })
}

/** Returns the number of the block whose hashes are compared. */
export function comparedHeightOf(heads: readonly bigint[], settings: ChainSettings | SubstrateSettings): bigint {
  const lowest = heads.reduce((min, number) => (number < min ? number : min), heads[0] ?? 0n)
  const margin = BigInt(blocksIn(REORG_MARGIN, settings))
  return lowest > margin ? lowest - margin : 0n
}

function openNode(settings: ChainSettings | SubstrateSettings, fetch: typeof globalThis.fetch): NodeClient {
  if ('anchor' in settings) return createEvmChain({ settings, relayerKey: generatePrivateKey(), fetch, timeoutMs: 3_000 })
  const client = createSubstrateClient(settings, fetch)
  return {
    head: () => client.head().then(({ number, timeMs }) => ({ number: BigInt(number), timeMs })),
    block: (number) => client.block(Number(number)),
  }
}

async function headOf(chain: NodeClient): Promise<Pick<ComparedNode, 'head' | 'tookMs' | 'problem'>> {
  const startedMs = performance.now()
  try {
    const head = await chain.head()
    return { head, tookMs: Math.round(performance.now() - startedMs), problem: null }
  } catch (error) {
    return { head: null, tookMs: null, problem: Fault.from(error).message }
  }
}
