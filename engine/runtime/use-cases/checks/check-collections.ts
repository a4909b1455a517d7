import { Fault } from '../../../../bricks/kit'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { feedUnsupportedFault, findDialect } from '../../../protocol/polkadot/dialect'
import type { CaseDeps } from '../deps'

type Deps = Pick<CaseDeps, 'substrateChains'>
type Terms = Pick<DeploymentTerms, 'targets'>

/** Returns the Substrate target chains that have no NFT pallet. A chain that does not respond is left out, and runs check it again. */
async function findCallOnlyChains({ substrateChains }: Deps, { targets }: Terms): Promise<string[]> {
  const ids = new Set(Object.values(targets).flatMap((list) => list.map(({ chain }) => chain)))
  const found = [...ids].map(async (id) => {
    const chain = substrateChains.get(id)
    try {
      return chain && !findDialect((await chain.runtimeAt((await chain.final()).hash)).metadata) ? [id] : []
    } catch (error) {
      if (error instanceof Fault) return []
      throw error
    }
  })
  return (await Promise.all(found)).flat()
}

/** Checks that each Substrate chain that gets a feed can store one. @throws {Fault} `feed_unsupported`. */
export async function checkFeedChains(deps: Deps, { targets }: Terms): Promise<void> {
  const feeds = Object.values(targets).flatMap((list) => list.filter(({ contract }) => contract === 'feed'))
  const [id] = await findCallOnlyChains(deps, { targets: { feeds } })
  if (id) throw feedUnsupportedFault(deps.substrateChains.get(id)?.settings.name ?? id)
}
