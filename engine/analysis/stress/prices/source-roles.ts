import type { SourceRoles } from '../../../protocol/go-live/checklist/facts'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import type { Catalogue } from '../../../workflow/compile/resolve'
import { originOf } from '../one-source'
import { contractProviderOf, isContract, listingsOf, quoteInputsOf } from './listings'

/** Says what the providers of a trial are, so that the checklist can tell a pool from a rate, and name a quote currency’s price. */
export function sourceRolesOf({ plan: { steps } }: Pick<BundleContent, 'plan'>, catalogue: Catalogue): SourceRoles {
  const contracts = listingsOf(steps)
    .filter(isContract)
    .map((listing) => {
      const { entry } = listing
      const isVault = entry.kind === 'rate' && entry.call.startsWith('convertToAssets(')
      return { provider: contractProviderOf(listing), chain: entry.chain, kind: entry.kind === 'curve' ? 'pool' : entry.kind, isVault }
    })
  const quotes = quoteInputsOf(steps).map(({ pair, from }) => ({
    pair,
    providers: steps.flatMap((step) => (from.has(step.id) ? originOf(step, catalogue).all : [])),
  }))
  return { contracts, quotes }
}
