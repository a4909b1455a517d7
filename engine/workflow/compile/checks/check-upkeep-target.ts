import { chainName } from '../../../../bricks/kit/chains/chain-names'
import type { Diagnostic } from '../../graph/diagnostic'
import type { Graph } from '../../graph/graph'
import { ownEntryOf } from '../../graph/of-node'
import type { ResolvedNode } from '../resolve'
import { nodesBefore } from './nodes-before'

const CHECK_UPKEEP = /\bcheckUpkeep\s*\(/
const PERFORM_UPKEEP = /\bperformUpkeep\s*\(/

const isCheck = ({ brick, config }: ResolvedNode): boolean =>
  brick.id === 'evm-read' && config?.mode === 'call' && CHECK_UPKEEP.test(String(config.function))

const isPerform = ({ brick, config }: ResolvedNode): boolean =>
  brick.id === 'contract-write' && config?.mode === 'function' && PERFORM_UPKEEP.test(String(config.signature))

const formatContract = (chain: unknown, contract: unknown): string => `${String(contract).toLowerCase()} on ${chainName(String(chain))}`

/** Warns if `performUpkeep` goes to a contract whose `checkUpkeep` does not decide it. Code: `upkeep_target_differs`. */
export function checkUpkeepTarget(nodes: readonly ResolvedNode[], targets: Graph['meta']['targets']): Diagnostic[] {
  return nodes.filter(isPerform).flatMap((write) => {
    const checks = nodesBefore(write, nodes).filter(isCheck)
    if (checks.length === 0) return []
    const checked = checks.map(({ config }) => formatContract(config?.chain, config?.contract))
    return (ownEntryOf(targets, write.node.id) ?? [])
      .map(({ chain, contract }) => formatContract(chain, contract))
      .filter((target) => !checked.includes(target))
      .map(
        (target): Diagnostic => ({
          severity: 'warning',
          code: 'upkeep_target_differs',
          node: write.node.id,
          message: `performUpkeep goes to ${target}, but checkUpkeep reads ${checked.join(' and ')}. Choose the checked contract as the only target when you deploy, or correct EVM read.`,
        }),
      )
  })
}
