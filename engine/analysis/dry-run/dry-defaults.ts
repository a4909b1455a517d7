import type { Value } from '../../../bricks/kit'
import { type ChainFamily, familyOf } from '../../../bricks/kit/chains/chain-id'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import type { ResolvedTarget } from '../../protocol/attest/attestation'
import type { Hex } from '../../protocol/observe/witness'
import type { Bundle } from '../../workflow/bundle/bundle'
import { fittingTargets } from '../../workflow/compile/checks/check-targets'
import type { Catalogue } from '../../workflow/compile/resolve'
import { expandGraph } from '../../workflow/graph/custom/expand'
import type { Graph } from '../../workflow/graph/graph'
import { ownEntryOf } from '../../workflow/graph/of-node'

/** Stands for a contract whose address is not known before a deployment. */
export const PLACEHOLDER_ADDRESS: Hex = '0x0000000000000000000000000000000000000001'

/** Returns a dry run’s default trigger input: the trigger’s sample, or its input for the current time. */
export function triggerInput(bundle: Bundle, catalogue: Catalogue, nowMs: number): Value {
  const step = bundle.content.plan.steps.find(({ part }) => part === 'trigger')
  const spec = step && catalogue.get(`${step.brick}@${step.version}`)?.trigger
  return spec?.sample?.(step?.config, nowMs) ?? spec?.input(nowMs) ?? null
}

const zeros = (bytes: number): Hex => `0x${'00'.repeat(bytes)}`

/** A target’s addresses before there is a deployment. On a Substrate chain, the receiver is a collection and, for a feed, its key. */
const PLACEHOLDERS: Record<ChainFamily, (contract: string) => Pick<ResolvedTarget, 'anchor' | 'receiver' | 'setVersion'>> = {
  evm: (contract) => ({
    anchor: PLACEHOLDER_ADDRESS,
    receiver: contract.startsWith('0x') ? `0x${contract.slice(2).toLowerCase()}` : PLACEHOLDER_ADDRESS,
    setVersion: 1,
  }),
  substrate: (contract) => ({ anchor: zeros(32), receiver: zeros(contract === 'feed' ? 36 : 4), setVersion: 0 }),
}

/**
 * Targets for a dry run: those in the graph’s meta, or else an extrinsic’s own chain or a made-up one, so that call data can be shown. An
 * answer always goes to the contract that the trigger watches, and calls from a Safe to its module.
 */
export function targetsOf(graph: Graph, { content: { settlements } }: Bundle): Record<string, ResolvedTarget[]> {
  const named = fittingTargets(expandGraph(graph).graph.meta.targets, settlements)
  return Object.fromEntries(
    settlements.map(({ node, feed, call, answer, account }) => {
      const fallback = call
        ? { chain: call.chain, contract: 'call' }
        : { chain: 'eip155:31337', contract: feed ? 'feed' : PLACEHOLDER_ADDRESS }
      const derived = answer ?? (account && { chain: account.chain, contract: SAFE_CALLS_ADDRESS })
      const wanted = derived ? [derived] : (ownEntryOf(named, node) ?? [fallback])
      return [node, wanted.map(({ chain, contract }) => ({ chain, ...PLACEHOLDERS[familyOf(chain)](contract), feed: contract === 'feed' }))]
    }),
  )
}
