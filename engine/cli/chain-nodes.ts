import path from 'node:path'
import { chainIdAt } from '../adapters/evm'
import { type ReadableChain, readChainsFromDir } from '../start/settings'
import { withLocalParts } from './local-parts'

/**
 * The chains that a command may read: those in `PHAT_DIR`, and the one at `CHAIN_RPC_URL`, or else the local chain of `phat start`.
 * @throws {Fault} `settings_invalid`.
 */
export async function chainNodes(env: NodeJS.ProcessEnv = process.env): Promise<ReadableChain[]> {
  const phatDir = path.resolve(env.PHAT_DIR || '.phat')
  const url = withLocalParts(env).CHAIN_RPC_URL
  const nodes = readChainsFromDir(phatDir, url)
  if (url === undefined || nodes.some(({ rpcUrls }) => rpcUrls.includes(url))) return nodes
  const id = await idAt(url)
  return id === undefined ? nodes : [{ id, rpcUrls: [url] }, ...nodes.filter((node) => node.id !== id)]
}

/** Which chain a node serves; undefined when none answers, which matters only to a graph that reads a chain. */
async function idAt(url: string): Promise<string | undefined> {
  try {
    return `eip155:${await chainIdAt(url, { signal: AbortSignal.timeout(2000) })}`
  } catch {
    return undefined
  }
}
