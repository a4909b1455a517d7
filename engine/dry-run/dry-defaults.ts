import type { Value } from '../../bricks/kit'
import type { ResolvedTarget } from '../attest/attestation'
import type { Bundle } from '../bundle/bundle'
import type { Catalogue } from '../compile/resolve'
import type { Graph } from '../graph/graph'
import { ofNode } from '../graph/of-node'
import type { Hex } from '../observe/witness'

const NOWHERE: Hex = '0x0000000000000000000000000000000000000001'

/** What starts a dry run where nothing else is said: the trigger’s sample, or its input for the time. */
export function triggerInput(bundle: Bundle, catalogue: Catalogue, nowMs: number): Value {
  const step = bundle.content.plan.steps.find(({ part }) => part === 'trigger')
  const spec = step && catalogue.get(`${step.brick}@${step.version}`)?.trigger
  return spec?.sample?.(step?.config, nowMs) ?? spec?.input(nowMs) ?? null
}

/** Targets for a dry run: those in the graph’s meta, or a made-up one, so that call data can be shown. */
export function targetsOf(graph: Graph, bundle: Bundle): Record<string, ResolvedTarget[]> {
  return Object.fromEntries(
    bundle.content.settlements.map(({ node, feed }) => {
      const wanted = ofNode(graph.meta.targets, node) ?? [{ chain: 'eip155:31337', contract: feed ? 'feed' : NOWHERE }]
      return [
        node,
        wanted.map(({ chain, contract }) => ({
          chain,
          anchor: NOWHERE,
          receiver: contract === 'feed' ? NOWHERE : (`0x${contract.slice(2).toLowerCase()}` as const),
          setVersion: 1,
          feed: false,
        })),
      ]
    }),
  )
}
