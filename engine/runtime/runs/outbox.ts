// The outbox: a queued run stores its state together with its signatures, and the next run starts without waiting for its calls. A call
// that is never delivered is not made again by a later run. It becomes an open item.

import { familyOf } from '../../../bricks/kit/chains/chain-id'
import type { Outcome } from '../../protocol/attest/attestation'
import { isReadAtTrigger } from '../../protocol/attest/report-time'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import type { Bundle } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { deliveryOf } from './delivered'
import type { LoadedRun, PreparedRun } from './load'

interface Workflow {
  bundle: Bundle
  terms: Pick<DeploymentTerms, 'targets'>
}

/**
 * Whether a workflow’s runs must see the result of the previous call. That is so for Perform once, and for Jump limit and Only once,
 * which count only delivered writes. It is also so for any workflow with state that reads the newest state of a chain which it calls: it could
 * otherwise top up a balance twice. Waiting would not change a read at the trigger’s time.
 */
export function waitsForCalls(catalogue: Catalogue, { bundle: { content }, terms }: Workflow): boolean {
  const steps = content.plan.steps.map((step) => ({ ...step, definition: findBrick(catalogue, step.brick, step.version) }))
  if (steps.some(({ definition }) => definition?.state?.preventsRepeats || definition?.state?.afterWrite)) return true
  if (!steps.some(({ definition }) => definition?.stateful)) return false
  const called = content.settlements.flatMap(({ node, feed }) => (feed ? [] : (terms.targets[node] ?? []).map(({ chain }) => chain)))
  const reads = steps.filter((step) => step.part === 'head' && !isReadAtTrigger(step, steps, catalogue))
  return reads.some(({ config, definition }) => definition?.permissions?.(config).chainsRead?.some((id) => called.includes(id)))
}

/** Whether a run stores its state as soon as its reports are signed. */
export const usesOutbox = (catalogue: Catalogue, loaded: LoadedRun): boolean =>
  loaded.run.turn !== null && !waitsForCalls(catalogue, loaded)

/**
 * Whether the next run may start once this one’s transactions are stored. A Substrate chain carries one run at a time, so later calls would
 * expire while they wait. Members of earlier releases know what a feed holds only from a final block.
 */
export function passesTurnOnceSent(catalogue: Catalogue, loaded: PreparedRun, { reports }: Pick<Outcome, 'reports'>): boolean {
  const { run, bundle } = loaded
  if (run.turn !== 'active' || reports.length === 0 || !usesOutbox(catalogue, loaded)) return false
  if (!run.prepared.queue && bundle.content.plan.steps.some(({ guards }) => guards?.length)) return false
  return reports.every((report) => familyOf(report.chain) === 'evm' || deliveryOf(report, run.prepared).isFeed)
}
