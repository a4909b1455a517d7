import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunStatus } from '../../interfaces'
import { missingReports } from '../../protocol/record/missing-reports'
import { stoppedByAdmin } from '../runs/admin-stop'
import type { CaseDeps } from './deps'
import { loadOwnedRun } from './own-run'

const INCOMPLETE_STATUSES: readonly RunStatus[] = ['partly_settled', 'failed']

/**
 * Reopens a run that ended with undelivered reports, as long as those are still valid. The engine then simulates and sends only those
 * reports, with `redeliver` if the anchor keeps them.
 * @throws {Fault} `run_unknown`, `act_foreign`, `nothing_missing`, `settlement_expired`, `operator_stopped`.
 */
export async function resendReports(deps: Pick<CaseDeps, 'store' | 'clock'>, owner: Hex, id: Hex): Promise<void> {
  const { store, clock } = deps
  const run = await loadOwnedRun(deps, owner, id)
  const [events, version, settlements] = await Promise.all([
    store.events(id, 0),
    store.version(run.deploymentId, run.version),
    store.settlements(id),
  ])
  if (version?.deployment.operatorStop) throw stoppedByAdmin(version.deployment.operatorStop)
  const act = version?.version.signedAct.act
  const missing = act && 'terms' in act ? missingReports(events, act.terms.validityMs) : null
  if (!missing) throw nothingMissing()
  const atMs = clock.nowMs()
  if (atMs > missing.untilMs)
    throw new Fault(
      'settlement_expired',
      `The reports expired at ${new Date(missing.untilMs).toISOString()}, so they can no longer be delivered.`,
      {
        remedy: 'Start a new run of the deployment, which signs fresh reports.',
      },
    )
  // A valid report is only `abandoned` if a clock was ahead. Marking it `reverted` makes the engine send it again with a new nonce.
  for (const { slot } of settlements.filter(({ slot, status }) => status === 'abandoned' && missing.slots.includes(slot)))
    await store.advance({ run: id, from: INCOMPLETE_STATUSES, atMs, settlement: { slot, from: ['abandoned'], status: 'reverted' } })
  const done = await store.advance({
    run: id,
    from: INCOMPLETE_STATUSES,
    to: 'settling',
    waitsFor: 'relayer',
    endedMs: null,
    wakeMs: atMs,
    atMs,
    events: [{ type: 'run.reopened', data: { slots: missing.slots } }],
  })
  if (!done) throw nothingMissing()
}

const nothingMissing = () =>
  new Fault('nothing_missing', 'This run has no report that can be sent again.', {
    remedy: 'Reload the run: it shows what reached its chain, what is being sent, and what only a new run can deliver.',
  })
