import { LOCAL_CHAIN, LOCAL_SUBSTRATE_CHAIN } from '../../../../bricks/kit/chains/chain-id'
import { chainName } from '../../../../bricks/kit/chains/chain-names'
import { scheduledTimeMs } from '../../../../bricks/kit/time/scheduled-time'
import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import type { Loops } from '../loops'
import type { ResolvedNode } from '../resolve'

/** Returns true for a chain that is not one of the installation’s own simulated chains. */
export const isPublicChain = (chain: string): boolean => chain !== LOCAL_CHAIN && chain !== LOCAL_SUBSTRATE_CHAIN

/**
 * Checks the bricks that draw random numbers from a randomness beacon (drand). Codes: `draw_needs_schedule`, `draw_in_loop`, `demo_beacon`.
 */
export function checkBeacons(nodes: readonly ResolvedNode[], loops: Loops, targets: Graph['meta']['targets']): Diagnostic[] {
  return nodes.flatMap(({ node: { id: node }, brick, config }) => {
    const beacon = config && brick.randomness?.beacon?.(config)
    if (!beacon) return []
    const diagnostics: Diagnostic[] = []
    const trigger = nodes.find((other) => other.brick.kind === 'trigger')?.brick
    if (trigger?.trigger && (trigger.trigger.wake || scheduledTimeMs(trigger.trigger.input(0)) === undefined)) {
      const message = `${brick.title} needs a schedule. With ${trigger.title}, whoever decides when a run starts can choose its draw. Use Cron or Interval, or Random request to answer a contract.`
      diagnostics.push({ severity: 'error', code: 'draw_needs_schedule', node, message })
    }
    if (loops.of.has(node)) {
      const message = `${brick.title} would give every item of the loop the same draw. Draw distinct integers before the loop instead.`
      diagnostics.push({ severity: 'error', code: 'draw_in_loop', node, message })
    }
    const use = beacon.isSimulated ? publicUse(nodes, targets) : undefined
    if (use !== undefined) {
      const message = `Anybody can compute the demo beacon’s draws in advance, and this workflow ${use}. Use drand quicknet.`
      const fix = { kind: 'set-config', title: 'Use drand quicknet', node, ...beacon.real } as const
      diagnostics.push({ severity: 'warning', code: 'demo_beacon', node, path: beacon.real.path, message, fix })
    }
    return diagnostics
  })
}

/** Says how a workflow’s results leave the installation, or returns undefined if they stay on its local chains. */
function publicUse(nodes: readonly ResolvedNode[], targets: Graph['meta']['targets']): string | undefined {
  const chain = nodes
    .flatMap(({ node, brick, config }) => [...(ownEntryOf(targets, node.id) ?? []), config && brick.settle?.extrinsic?.(config)])
    .find((target) => target && isPublicChain(target.chain))?.chain
  if (chain !== undefined) return `writes to ${chainName(chain)}`
  const effect = nodes.find(({ brick }) => brick.kind === 'effect')
  return effect && `sends data with ${effect.brick.title}`
}
