import type { DeploymentTerms } from '@/engine/core'
import type { Chain } from '@/engine/server'

/**
 * Wraps the chains from which a new deployment’s feeds are read. If the first of its own feeds on a chain does not exist, the others are
 * taken not to exist either, so that a quote makes one call instead of one for each feed. Feeds that it takes over are always read.
 */
export function skipAbsentFeeds(chains: ReadonlyMap<string, Chain>, targets: DeploymentTerms['targets']): Map<string, Chain> {
  const inherited = new Set(
    Object.values(targets).flatMap((list) => list.flatMap(({ contract, feed }) => (feed ? contract.toLowerCase() : []))),
  )
  function wrap(chain: Chain): Chain {
    let first: ReturnType<Chain['call']> | undefined
    return {
      ...chain,
      async call(...args) {
        if (inherited.has(args[0].to.toLowerCase())) return chain.call(...args)
        if (first) return (await first.catch(() => undefined)) === null ? null : chain.call(...args)
        first = chain.call(...args)
        return first
      },
    }
  }
  return new Map([...chains].map(([id, chain]) => [id, wrap(chain)]))
}
