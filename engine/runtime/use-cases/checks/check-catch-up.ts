import { Fault } from '../../../../bricks/kit'
import type { DeploymentRecord } from '../../../interfaces'
import type { OwnerAct } from '../../../protocol/deploy/act'
import { CATCH_UP_FEATURE } from '../../../protocol/deploy/node-features'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { loadVersion } from '../../runs/load'
import type { CaseDeps } from '../deps'
import { versionStart } from '../version-start'

/** Whether a deployment is paused and watches chain events. The next block replaces a missed block or reading, but not a missed event. */
export async function missesEvents(deps: CaseDeps, deployment: DeploymentRecord | null): Promise<boolean> {
  if (deployment?.status !== 'paused') return false
  const kind = (await versionStart(deps, deployment.id, deployment.version)).trigger?.watch?.kind
  return kind === 'event' || kind === 'substrate-event'
}

/** Refuses a resume with `catchUp` unless a quorum of nodes can read it, because every later task carries it. @throws {Fault} `act_unfit`. */
export async function checkCatchUp(deps: CaseDeps, act: OwnerAct, { id, version }: DeploymentRecord): Promise<void> {
  if (!('catchUp' in act)) return
  const { terms } = await loadVersion(deps, id, version)
  const operators = operatorsOf(terms) ?? []
  const nodes = await Promise.all(operators.map(({ address }) => deps.store.operator(address)))
  const outdated = operators.filter((_, at) => !nodes[at]?.about?.features?.includes(CATCH_UP_FEATURE))
  const { n, q } = quorumOfTerms(terms)
  if (n - outdated.length >= q) return
  throw new Fault('act_unfit', `The nodes of ${outdated.map(({ name }) => name).join(', ')} are too old to catch up after a pause.`, {
    remedy: `Ask their operators to upgrade Phat Bricks, because ${q} of ${n} nodes are needed. Or resume without catching up.`,
  })
}
