import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { numberToHex } from 'viem'
import { onTestFinished, vi } from 'vitest'
import * as z from 'zod'
import { Fault } from '../../../../../bricks/kit'
import { familyOf, substrateChainId } from '../../../../../bricks/kit/chains/chain-id'
import { withChainReads } from '../../../../adapters/evm'
import type { BlockTag } from '../../../../protocol/health/nodes-behind'
import { chainOverHttp } from '../../../../protocol/observe/chain-reads'
import { createNodeFetch } from '../node-fetch'

const hashOf = (number: number) => numberToHex(number, { size: 32 })
export const SUBSTRATE = substrateChainId(hashOf(0))
export const BLOCK_MS = 6_000

/** Which blocks a node names, by tag. A tag that is missing follows the chain. */
export type NodeView = Partial<Record<BlockTag, number>> & { hasLostFinality?: boolean; hidesHead?: boolean }

/** Replaces `fetch` with the nodes of a chain whose final block is `lag` blocks behind. Its time moves only in `mine` and `idle`. */
export function openLaggingNodes(id: string, { count = 1, lag = 4, head = 5_000, isOnDemand = false } = {}) {
  const dataDir = mkdtempSync(path.join(os.tmpdir(), 'phat-marks-'))
  onTestFinished(() => rmSync(dataDir, { recursive: true }))
  const chain = { head, lag, genesisMs: 1_800_000_000_000, methods: ['chain_getHeader'] }
  const timeOf = (number: number) => (number === 0 ? 0 : chain.genesisMs + number * (isOnDemand ? 10 : 1) * BLOCK_MS)
  let nowMs = timeOf(head)
  const views = Array.from({ length: count }, (): NodeView => ({}))
  const rpcUrls = views.map((_, at) => `https://node${at}.example/secret-key-of-the-node`)

  function answer(view: NodeView, method: string, [first, second]: string[]) {
    const { latest = chain.head, finalized = Math.max(latest - chain.lag, 0), safe = finalized } = view
    const number = new Map(Object.entries({ latest, finalized, safe })).get(first ?? 'latest') ?? Number(first)
    if (method === 'eth_chainId') return numberToHex(Number(id.split(':')[1]))
    if (method === 'eth_getBlockByNumber')
      return { number: numberToHex(number), timestamp: numberToHex(timeOf(number) / 1_000), gasUsed: isOnDemand ? '0x5208' : '0x0' }
    if (method === 'rpc_methods') return { methods: chain.methods }
    if (method === 'chain_getBlockHash') return hashOf(number)
    if (method === 'chain_getFinalizedHead') return hashOf(finalized)
    if (method === 'chain_getHeader') return { number, parentHash: hashOf(0) }
    if (method !== 'state_getStorage') return null
    return `0x${Buffer.from(BigUint64Array.of(BigInt(timeOf(Number(second)))).buffer).toString('hex')}`
  }
  vi.stubGlobal('fetch', async (url: string, { body }: { body: string }) => {
    const { method, params } = JSON.parse(body)
    const view = views[rpcUrls.indexOf(url)] ?? {}
    if (view.hasLostFinality && params?.[0] === 'finalized')
      return Response.json({ error: { code: -32_000, message: 'finalized block not found' } })
    if (view.hidesHead && params?.[0] === 'latest') return new Response(null, { status: 504 })
    return Response.json({ result: answer(view, method, params) })
  })

  function start() {
    const started = createNodeFetch([], { dataDir, monotonicMs: () => nowMs, wallMs: () => nowMs })
    started.registerChains([{ id, rpcUrls }])
    return started
  }
  let nodes = start()

  return {
    chain,
    views,
    findBehind: (tag: BlockTag) => nodes.findBehind(id, tag),
    restart() {
      nodes = start()
    },
    mine(blocks: number) {
      chain.head += blocks
      nowMs = timeOf(chain.head)
    },
    idle(ms: number) {
      nowMs += ms
    },
    /** Returns the number of the block that a brick gets, or the engine with `fetch`, or else the fault’s code. */
    read(tag: BlockTag = 'finalized', through: 'fetch' | 'fetchCurrent' = 'fetchCurrent'): Promise<number | string> {
      const options = { nodes: [{ id, rpcUrls }], clock: { nowMs: () => nowMs }, fetch: nodes[through] }
      const request =
        familyOf(id) === 'evm' ? { method: 'eth_getBlockByNumber', params: [tag, false] } : { method: 'phat_getBlock', params: [tag] }
      return chainOverHttp(withChainReads({ request: () => Promise.reject() }, options))
        .request({ chain: id, ...request, timeoutMs: 30_000, maxBytes: 1_000 })
        .then(
          (block) => z.object({ number: z.coerce.number() }).parse(block).number,
          (error) => Fault.from(error).code,
        )
    },
  }
}
