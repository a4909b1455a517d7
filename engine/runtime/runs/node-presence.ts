import type { DeploymentTerms } from '../../protocol/deploy/act'
import { QUEUES_FEATURE } from '../../protocol/deploy/node-features'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import { OFFLINE_AFTER_MS } from '../../protocol/health/operator-uptime'
import type { RuntimeDeps } from '../deps'

type Deps = Pick<RuntimeDeps, 'store' | 'clock'>

/** Counts the nodes of a committee that are connected, and those whose version supports queues. */
export async function countNodes({ store, clock }: Deps, terms: DeploymentTerms): Promise<{ online: number; withQueues: number }> {
  const nodes = await Promise.all((operatorsOf(terms) ?? []).map(({ address }) => store.operator(address)))
  return {
    online: nodes.filter((node) => node?.seenMs && clock.nowMs() - node.seenMs <= OFFLINE_AFTER_MS).length,
    withQueues: nodes.filter((node) => node?.about?.features?.includes(QUEUES_FEATURE)).length,
  }
}

/** Whether a quorum of a committee accepts a message that has waited, does not wait for the previous call, and can sign a call again. */
export const supportsQueues = async (deps: Deps, terms: DeploymentTerms): Promise<boolean> =>
  !operatorsOf(terms) || (await countNodes(deps, terms)).withQueues >= quorumOfTerms(terms).q
