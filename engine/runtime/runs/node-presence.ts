import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import type { NamedRuntime } from '../../protocol/record/runtimes'
import type { RuntimeDeps } from '../deps'

type Deps = Pick<RuntimeDeps, 'store' | 'clock'>

interface NodeStatus {
  /** Whether a quorum of the nodes is connected. */
  hasQuorum: boolean
  /** What each node last reported, under its signed name. */
  runtimes: NamedRuntime[]
}

/** Checks which of a committee’s nodes are connected, and what they run. */
export async function checkNodes({ store, clock }: Deps, terms: Pick<DeploymentTerms, 'committee'>): Promise<NodeStatus> {
  const operators = operatorsOf(terms) ?? []
  const nodes = await Promise.all(operators.map(({ address }) => store.operator(address)))
  const online = nodes.filter((node) => node?.seenMs && clock.nowMs() - node.seenMs <= OFFLINE_AFTER_MS)
  const { q } = quorumOfTerms(terms)
  const runtimes = operators.map(({ name }, at) => ({ name, about: nodes[at]?.about }))
  return { hasQuorum: online.length >= q, runtimes }
}
