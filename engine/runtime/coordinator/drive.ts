import type { RunRecord } from '../../interfaces'
import { isKeptBy, isPausing } from '../../protocol/deploy/transfer'
import { hasOnlyEffectsLeft, RUN_KINDS } from '../../protocol/record/run-status'
import { isHeld } from '../../workflow/bundle/migrate-bundle'
import type { RuntimeDeps } from '../deps'
import { findFenceWait } from '../fence/check-calls'
import { invalidateCatchUp } from '../recovery/catch-up'
import { advanceRun } from '../runs/advance'
import { findBudgetSkipReason } from '../runs/budget'
import { endRun } from '../runs/finish'
import { type AttestedRun, isPrepared, type LoadedRun, type SharedTask, withVersion } from '../runs/load'
import { unblockIfDue } from '../runs/unblock-queue'
import { attest } from './attest'
import { ATTESTED_STATUSES, performEffects, performSingleEffect } from './effects/effect'
import { endHeldRun } from './end-held-run'
import { followReports } from './follow-reports'
import { memberTask } from './member-task'
import { observe } from './observe'
import { postpone, recheckDeployment } from './postpone'
import { prepare } from './prepare'
import { admitQueuedRun } from './queue-head'
import { settle } from './settle'
import { uploadBeforeSettling } from './store-first'

/**
 * Executes a claimed run through its phases: prepare, observe, attest, then settle and perform effects. Each phase is stored when it
 * completes, so a run that another process left resumes from its stored status. The transaction monitor tracks the signed settlements.
 */
export async function driveRun(deps: RuntimeDeps, run: RunRecord): Promise<void> {
  if (run.waitsFor === 'owner') return void (await advanceRun(deps, { run: run.id, from: ['observing'], wakeMs: null }))
  const attestedRun = await runUntilAttested(deps, await withVersion(deps, run))
  if (!attestedRun || (await performSingleEffect(deps, attestedRun))) return
  const hasReportsToSend = attestedRun.run.status === 'settling' && !hasOnlyEffectsLeft(attestedRun.run)
  const hasEndedIncomplete = ['failed', 'partly_settled', 'cancelled'].includes(attestedRun.run.status)
  const held = hasReportsToSend ? await uploadBeforeSettling(deps, attestedRun) : null
  const times = held
    ? [held.wakeMs]
    : await Promise.all([
        hasReportsToSend ? settle(deps, attestedRun) : hasEndedIncomplete ? followReports(deps, attestedRun) : null,
        performEffects(deps, attestedRun),
      ])
  const { wakeMs = null, ...unblocking } = hasReportsToSend && !held ? await unblockIfDue(deps, attestedRun) : {}
  // A report that is being retried has a schedule of its own, which spares its RPC node.
  const next = [times[0] ?? wakeMs, ...times].filter((time) => time !== null)
  await advanceRun(deps, {
    run: run.id,
    from: [...ATTESTED_STATUSES, 'cancelled'],
    wakeMs: next.length > 0 ? Math.min(...next) : null,
    seenWakeMs: run.wakeMs,
    ...unblocking,
  })
}

/** Runs the phases up to and including attestation. Returns null if this process has nothing more to do for the run. */
async function runUntilAttested(deps: RuntimeDeps, loaded: LoadedRun): Promise<AttestedRun | null> {
  const { status } = loaded.run
  const isQueued = RUN_KINDS[loaded.run.kind].isQueued
  if (isQueued && (status === 'due' || status === 'observing') && !(await admitQueuedRun(deps, loaded))) return null
  // A queued run that has not started waits in its queue instead. Nodes of the previous release would sign with the former bricks.
  if (isHeld(loaded.bundle) && (status === 'due' || status === 'observing' || status === 'attesting')) {
    await endHeldRun(deps, loaded)
    return null
  }
  // A release is accepted while another run is in progress, whose state its own run needs.
  if (status === 'due' && loaded.run.act?.act.action === 'release' && (await deps.store.hasUnqueuedRunBefore(loaded.run))) {
    await postpone(deps, loaded, { awaited: 'the previous run has ended', retryMs: 1_000 })
    return null
  }
  const overspent = status === 'due' && !isQueued ? await findBudgetSkipReason(deps, loaded) : undefined
  if (overspent) {
    await endRun(deps, loaded.run, 'skipped', overspent)
    return null
  }
  const awaited = status === 'due' && !isQueued ? await findFenceWait(deps, loaded) : undefined
  if (awaited) {
    await postpone(deps, loaded, { awaited })
    return null
  }
  const prepared = status === 'due' ? await prepare(deps, loaded) : loaded
  if (!prepared || !isPrepared(prepared)) return null
  if (status !== 'due' && status !== 'observing' && status !== 'attesting') return prepared
  const task = await memberTask(deps, prepared)
  const supersededReason = status === 'due' ? whySuperseded(task) : undefined
  if (supersededReason && isQueued) return recheckDeployment(deps, loaded)
  if (supersededReason) {
    await endRun(deps, prepared.run, 'skipped', {
      reason: supersededReason,
      code: 'run_overtaken',
      remedy: 'No action is needed: the owner changed the deployment.',
    })
    return null
  }
  if (status === 'due') deps.watcher?.took('wait', deps.clock.nowMs() - loaded.run.createdMs)
  const agreed = status === 'attesting' ? prepared : await timed(deps, 'observe', () => observe(deps, prepared, task))
  // Nodes may have refused the state, so the next run asks them for theirs.
  if (!agreed) invalidateCatchUp(deps, loaded.deployment.id)
  return agreed && timed(deps, 'attest', () => attest(deps, agreed, task, status !== 'attesting'))
}

async function timed<Result>({ watcher, clock }: RuntimeDeps, phase: 'observe' | 'attest', work: () => Promise<Result>): Promise<Result> {
  const beganMs = clock.monotonicMs()
  const result = await work()
  watcher?.took(phase, clock.monotonicMs() - beganMs)
  return result
}

/** Returns the reason to skip a run if the owner paused, closed or updated the deployment after it became due. Members would refuse it. */
function whySuperseded({ newestAct: { act }, signedAct }: SharedTask): string | undefined {
  if (act.action === 'close') return 'The owner closed the deployment before this run started.'
  if (isPausing(act)) return 'The owner paused the deployment before this run started.'
  const isUpgraded = act.action === 'transfer' ? !isKeptBy(act, signedAct.act) : 'terms' in act && act.nonce !== signedAct.act.nonce
  return isUpgraded ? 'The deployment was upgraded before this run started.' : undefined
}
