import { chainName } from '@/bricks/kit/chains/chain-names'
import { chainOverHttp, createHttp, hasAnchorV2, isReviveChain } from '@/engine/server'
import { installation } from '../installation'
import { logWatchOf } from './warnings/revive-warnings'
import type { ChainFacts, Version } from './warnings/terms-warnings'

/** Describes the installation’s chains for `termsWarnings`. Only those that the version writes or watches are contacted, and an outage is no error. */
export async function readChainFacts({ content, terms }: Version): Promise<ChainFacts[]> {
  const { chains, substrateChains } = installation()
  const written = Object.values(terms.targets).flatMap((targets) => targets.map(({ chain }) => chain))
  const watched = logWatchOf(content)?.chain
  const facts = [...chains.values(), ...substrateChains.values()].map(async ({ settings: { id, name, local } }): Promise<ChainFacts> => {
    const chain = (written.includes(id) || id === watched) && chains.get(id)
    if (!chain) return { id, name, local }
    const known = { id, name, local, isRevive: await chain.isRevive().catch(() => false) }
    if (terms.chains || !written.includes(id)) return known
    const isFound = await hasAnchorV2(chain).catch(() => undefined)
    return { ...known, secondAnchor: isFound === undefined ? 'unknown' : isFound ? 'present' : 'missing' }
  })
  return Promise.all([...facts, ...(watched && !chains.has(watched) ? [describeReadOnlyChain(watched)] : [])])
}

/** A chain that is only read has no client of its own, so it is asked as a brick would ask it. */
async function describeReadOnlyChain(id: string): Promise<ChainFacts> {
  const clock = { nowMs: () => Date.now() }
  const http = createHttp({ clock })
  const reader = chainOverHttp(installation().withChainReads(http, clock))
  const readHead = () =>
    reader.request({ chain: id, method: 'eth_getBlockByNumber', params: ['latest', false], timeoutMs: 3_000, maxBytes: 65_536 })
  const isRevive = await isReviveChain(id, readHead).catch(() => false)
  await http.close()
  return { id, name: chainName(id), local: false, isRevive }
}
