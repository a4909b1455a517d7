import { type ChainFamily, familyOf } from '../../../bricks/kit/chains/chain-id'
import type { ChainId, Prepared } from '../../interfaces'
import { withGasPerFeed } from '../../protocol/attest/group-writes'
import type { Committee } from '../../protocol/committee/committee'
import type { RuntimeDeps } from '../deps'
import { planGroupGas } from '../relayer/group-gas'
import type { LoadedRun } from '../runs/load'
import { resolveTargets } from '../runs/targets'
import type { ChainWatchers } from '../tx-monitor/watch-chains'
import type { Destination } from './destination'
import { evmDestination } from './evm'
import { openIndependently } from './open-independently'
import { substrateDestination } from './substrate'

const destinations: Record<ChainFamily, Destination> = { evm: evmDestination, substrate: substrateDestination }

/** Returns the destination that serves a chain. */
export const destinationOf = (chain: ChainId): Destination => destinations[familyOf(chain)]

/** Opens all of a run’s target chains for its committee, and resolves its targets. */
export async function openTargets(
  deps: RuntimeDeps,
  loaded: LoadedRun,
  committee: Committee,
): Promise<Pick<Prepared, 'targets' | 'accounts'>> {
  const { bundle, terms, deployment } = loaded
  const unopened = Object.values(resolveTargets(bundle.content, terms, deployment.id, deps.chains)).flat()
  const openings = [...new Set(unopened.map(({ chain }) => chain))].map((chain) => ({
    key: `${deployment.id}/${chain}`,
    open: async () => ({ chain, ...(await destinationOf(chain).open(deps, loaded, chain, committee)) }),
    async predict() {
      const predicted = await destinationOf(chain).predict?.(deps, loaded, chain, committee)
      // A wrong prediction loses the chain’s reports. The next run makes that good for a feed, but not for a call.
      const hasCall = unopened.some((target) => target.chain === chain && !target.feed)
      return predicted && (predicted.isConfirmed || !hasCall) ? { chain, ...predicted } : undefined
    },
  }))
  const [opened, groupGas] = await Promise.all([openIndependently(deps, openings), planGroupGas(deps, terms)])
  const versions = Object.fromEntries(opened.map(({ chain, version = 0 }) => [chain, version]))
  const accounts = Object.fromEntries(opened.flatMap(({ chain, account }) => (account ? [[chain, account]] : [])))
  const targets = resolveTargets(bundle.content, terms, deployment.id, deps.chains, versions, accounts)
  return { targets: withGasPerFeed(targets, groupGas), ...(Object.keys(accounts).length > 0 && { accounts }) }
}

/** Starts the watchers of all destinations as one. */
export function watchDestinations(deps: RuntimeDeps): ChainWatchers {
  const all = Object.values(destinations).map((destination) => destination.watch(deps))
  return {
    async open() {
      for (const watchers of all) await watchers.open()
    },
    follow() {
      for (const watchers of all) watchers.follow()
    },
    kick(chain) {
      for (const watchers of all) watchers.kick(chain)
    },
    stop: async () => void (await Promise.all(all.map((watchers) => watchers.stop()))),
  }
}
