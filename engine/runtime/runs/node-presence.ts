import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { NodeSupport } from '../../protocol/deploy/node-features'
import { nodeSupportOf } from '../../protocol/deploy/node-features'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import type { NamedRuntime } from '../../protocol/record/runtimes'
import type { RuntimeDeps } from '../deps'

type Deps = Pick<RuntimeDeps, 'store' | 'clock'>

interface NodeStatus {
  /** Whether a quorum of the nodes is connected. */
  hasQuorum: boolean
  /** What a quorum of all nodes supports. */
  installed: NodeSupport
  /** What a run can rely on now. It is less than `installed` while the connected nodes only form a quorum with older ones. */
  available: NodeSupport
  /** What each node last reported, under its signed name. */
  runtimes: NamedRuntime[]
}

/** Checks which of a committee’s nodes are connected, and what they support. */
export async function checkNodes({ store, clock }: Deps, terms: Pick<DeploymentTerms, 'committee'>): Promise<NodeStatus> {
  const operators = operatorsOf(terms) ?? []
  const nodes = await Promise.all(operators.map(({ address }) => store.operator(address)))
  const online = nodes.filter((node) => node?.seenMs && clock.nowMs() - node.seenMs <= OFFLINE_AFTER_MS)
  const { q } = quorumOfTerms(terms)
  const supportOf = (some: typeof nodes) =>
    nodeSupportOf(
      some.map((node) => node?.about),
      q,
    )
  const hasQuorum = online.length >= q
  const runtimes = operators.map(({ name }, at) => ({ name, about: nodes[at]?.about }))
  return { hasQuorum, runtimes, installed: supportOf(nodes), available: supportOf(hasQuorum ? online : nodes) }
}

/** Returns the delivery rules that a committee can follow now. */
export const availableSupport = async (deps: Deps, terms: Pick<DeploymentTerms, 'committee'>): Promise<NodeSupport> =>
  operatorsOf(terms) ? (await checkNodes(deps, terms)).available : 'current'

/** Whether a quorum of a committee has a feature. Simulated workers have every feature. */
export async function hasQuorumWith(
  { store }: Pick<Deps, 'store'>,
  terms: Pick<DeploymentTerms, 'committee'>,
  feature: string,
): Promise<boolean> {
  const operators = operatorsOf(terms)
  if (!operators) return true
  const nodes = await Promise.all(operators.map(({ address }) => store.operator(address)))
  return nodes.filter((node) => node?.about?.features?.includes(feature)).length >= quorumOfTerms(terms).q
}
