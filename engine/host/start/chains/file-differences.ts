import { chainName } from '../../../../bricks/kit/chains/chain-names'
import type { ConfiguredChains, KnownChains, StoredChain } from './stored-chains'

/**
 * Describes where the chains in effect are not those that `chains.json` and `nodes.json` list, once the files have been imported. Nothing
 * is removed, because deployments may still use a chain, and another engine’s files may still list it.
 */
export function findFileDifferences(
  { chains, readOnlyChains = [] }: ConfiguredChains,
  { stored, substrateChains }: Pick<KnownChains, 'stored' | 'substrateChains'>,
): string[] {
  const listed = new Set([...chains, ...readOnlyChains].map(({ id }) => id))
  const evm = stored.flatMap((chain) => {
    if (chain.id === chains[0]?.id) return []
    if (chain.state === 'removed') return listed.has(chain.id) ? [describeRemoved(chain)] : []
    return chain.takenFrom !== null && !listed.has(chain.id) ? [describeDeleted(chain)] : []
  })
  const substrate = substrateChains
    .filter(({ id, rpcUrls }) => readOnlyChains.some((entry) => entry.id === id && entry.rpcUrls.some((url) => !rpcUrls.includes(url))))
    .map(
      ({ id, name }) =>
        `The entry of ${name} (${id}) in nodes.json is ignored, because the chain is set up in the app. Delete the entry, and enter its RPC URLs on the Chains page.`,
    )
  return [...evm, ...substrate]
}

function labelOf({ id, settings: { name = chainName(id) } }: StoredChain): string {
  return name === id ? id : `${name} (${id})`
}

function describeDeleted(chain: StoredChain): string {
  // The Chains page does not list a chain that is only read.
  const how = chain.state === 'reading' ? `with DELETE /api/v1/chain-settings/${chain.id}` : 'on the Chains page'
  return `${labelOf(chain)} is no longer in chains.json or nodes.json, but is still in use. Remove it ${how}, or restore its entry.`
}

const describeRemoved = (chain: StoredChain): string =>
  `The entry of ${labelOf(chain)} in chains.json or nodes.json is ignored, because the chain was removed in the app. Delete the entry, or change it to import it again.`
