import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunStatus } from '../../interfaces'
import { missingReports } from '../../protocol/record/missing-reports'
import { stoppedByAdmin } from '../runs/admin-stop'
import { isPrepared, type LoadedRun, withVersion } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { isOutdatedReport } from '../runs/safe/outdated-report'
import { chooseRetry } from './checks/choose-retry'
import type { CaseDeps } from './deps'
import { loadOwnedRun } from './own-run'

type Deps = Pick<CaseDeps, 'store' | 'clock' | 'catalogue'>

const INCOMPLETE_STATUSES: readonly RunStatus[] = ['partly_settled', 'failed']

/**
 * Reopens a run that ended with undelivered reports, as long as those are still valid. The engine then simulates and sends only those
 * reports, with `redeliver` if the anchor keeps them.
 * @throws {Fault} `run_unknown`, `act_foreign`, `nothing_missing`, `settlement_expired`, `retry_refused`, `operator_stopped`.
 */
export async function resendReports(deps: Deps, owner: Hex, id: Hex): Promise<void> {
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
  await refuseOutdated(deps, await withVersion(deps, run), missing.slots)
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

/** A source may have corrected or cancelled a payment since its report was signed. */
async function refuseOutdated(deps: Deps, loaded: LoadedRun, slots: readonly number[]): Promise<void> {
  if (!isPrepared(loaded) || !loaded.bundle.content.settlements.some(({ account }) => account)) return
  const { run } = loaded
  const deployment = await deps.store.deployment(run.deploymentId)
  if (!deployment) return
  for (const report of (await outcomeOf(deps, loaded)).reports.filter(({ slot }) => slots.includes(slot))) {
    const { kind } = await chooseRetry(deps, deployment, { run: run.id, slot: report.slot })
    if (kind === 'sign_stored' && !(await isOutdatedReport(deps, run, report))) continue
    throw new Fault('retry_refused', 'The report is not sent again, because the source of its payments may have changed since.', {
      remedy: 'Choose Run now, or wait for the next run. Either pays what the source shows then.',
    })
  }
}

const nothingMissing = () =>
  new Fault('nothing_missing', 'This run has no report that can be sent again.', {
    remedy: 'Reload the run: it shows what reached its chain, what is being sent, and what only a new run can deliver.',
  })
