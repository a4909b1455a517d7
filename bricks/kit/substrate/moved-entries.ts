import { assetHubOf, substrateChainName } from '../chains/substrate-chains'
import type { ConfigIssue } from '../definition/config-issue'
import { type Excerpt, entryName } from './excerpt-schema'

/** The entries, pallets and runtime APIs whose state the Asset Hub migration of 2025 moved. A relay chain still answers for them. */
const MOVED = new Set([
  ...['System.Account', 'Balances', 'Vesting', 'Claims', 'Indices'],
  ...['Staking', 'StakingApi', 'NominationPools', 'NominationPoolsApi', 'DelegatedStaking', 'FastUnstake', 'VoterList'],
  ...['Referenda', 'ConvictionVoting', 'Treasury', 'Bounties', 'ChildBounties', 'AssetRate', 'Society'],
])

/** Warns about an entry that is chosen on a relay chain although its data is on Asset Hub, and offers that chain instead. */
export function checkMovedEntry(chain: string, entry: Excerpt): ConfigIssue[] {
  const hub = assetHubOf(chain)
  if (!hub || !(MOVED.has(entry.pallet) || MOVED.has(entryName(entry)))) return []
  return [
    {
      code: 'moved_to_asset_hub',
      severity: 'warning',
      path: 'chain',
      message: `Balances, staking and governance have moved to ${hub.name}. On the ${substrateChainName(chain)} relay chain, ${entryName(entry)} covers only what is left there, which is usually nothing.`,
      fix: { title: `Use ${hub.name}`, path: 'chain', value: hub.id },
    },
  ]
}
