import type { Graph, Target } from '@/engine/core'
import type { Edit } from './nodes'

/** Sets a brick’s first target, or removes its contract. The brick’s other targets stay as they are. */
export function setTargetContract(graph: Graph, id: string, target: Target | undefined): Edit {
  const { [id]: [first, ...others] = [], ...targets } = graph.meta.targets
  if (!target && !first?.contract.startsWith('0x')) return { graph }
  // A target has to name a contract, and `feed` keeps the chain while the deploy sheet asks for an address.
  const withoutContract: Target[] = first ? [{ chain: first.chain, contract: 'feed' }] : []
  const own = [...(target ? [target] : withoutContract), ...others]
  return { graph: { ...graph, meta: { ...graph.meta, targets: { ...targets, [id]: own } } } }
}
