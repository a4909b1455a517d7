import type { DeploymentTerms } from '../../protocol/deploy/act'
import { QUEUES_FEATURE } from '../../protocol/deploy/node-features'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import type { RuntimeDeps } from '../deps'

type Deps = Pick<RuntimeDeps, 'store' | 'clock'>

interface NodeStatus {
  /** Whether a quorum of the nodes is connected. */
  hasQuorum: boolean
  /** Whether a quorum supports queues. It is `offline` if one does, but the connected nodes only form a quorum with older ones. */
  queues: 'supported' | 'offline' | 'unsupported'
}

/** Checks which of a committee’s nodes are connected, and which support queues. */
export async function checkNodes({ store, clock }: Deps, terms: DeploymentTerms): Promise<NodeStatus> {
  const nodes = await Promise.all((operatorsOf(terms) ?? []).map(({ address }) => store.operator(address)))
  const online = nodes.filter((node) => node?.seenMs && clock.nowMs() - node.seenMs <= OFFLINE_AFTER_MS)
  const { q } = quorumOfTerms(terms)
  const hasQueues = (some: typeof nodes) => some.filter((node) => node?.about?.features?.includes(QUEUES_FEATURE)).length >= q
  const hasQuorum = online.length >= q
  return { hasQuorum, queues: !hasQueues(nodes) ? 'unsupported' : hasQuorum && !hasQueues(online) ? 'offline' : 'supported' }
}

/** Whether a quorum of a committee accepts a message that has waited, does not wait for the previous call, and can sign a call again. */
export const supportsQueues = async (deps: Deps, terms: DeploymentTerms): Promise<boolean> =>
  !operatorsOf(terms) || (await checkNodes(deps, terms)).queues === 'supported'
