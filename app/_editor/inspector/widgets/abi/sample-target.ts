import { type Graph, parameterAt, TARGET_CHAIN, TARGET_CONTRACT } from '@/engine/core'

/** A sample contract of the installation, with the signatures of its functions and events. */
export interface SampleContract {
  chain: string
  name: string
  address: `0x${string}`
  abi: readonly string[]
}

/** A target for which only the chain is chosen has this contract. */
const NO_CONTRACT = 'feed'

const targetsOf = (graph: Graph, node: string) => graph.meta.targets[node] ?? []

const hasTargetParameter = (graph: Graph, node: string): boolean =>
  [TARGET_CHAIN, TARGET_CONTRACT].some((key) => parameterAt(graph, { node, path: [key] }) !== undefined)

/** Returns the sample contract that a brick writes to, if it is its only target. */
export function targetedSample(graph: Graph, node: string, samples: readonly SampleContract[]): SampleContract | undefined {
  const [target, ...others] = targetsOf(graph, node)
  if (!target || others.length > 0) return undefined
  return samples.find(({ chain, address }) => chain === target.chain && address.toLowerCase() === target.contract.toLowerCase())
}

/** Returns the samples that may become a brick’s target. A sample never replaces the user’s own contract, chain or parameter. */
export function samplesForTarget(graph: Graph, node: string, samples: readonly SampleContract[]): readonly SampleContract[] {
  if (hasTargetParameter(graph, node)) return []
  if (targetedSample(graph, node, samples)) return samples
  return samples.filter((sample) =>
    targetsOf(graph, node).every(({ chain, contract }) => chain === sample.chain && contract === NO_CONTRACT),
  )
}

/**
 * Makes the sample whose function was picked the brick’s target. A function from the user’s own ABI has no `picked` sample. It removes a
 * sample target, so that the deploy sheet asks for the user’s contract.
 */
export function withSampleTarget(
  graph: Graph,
  node: string,
  samples: readonly SampleContract[],
  picked: SampleContract | undefined,
): Graph {
  const { [node]: _replaced, ...others } = graph.meta.targets
  const withTargets = (targets: Graph['meta']['targets']): Graph => ({ ...graph, meta: { ...graph.meta, targets } })
  if (picked) return withTargets({ ...others, [node]: [{ chain: picked.chain, contract: picked.address }] })
  const isLeftOver = targetedSample(graph, node, samples) !== undefined && !hasTargetParameter(graph, node)
  return isLeftOver ? withTargets(others) : graph
}
