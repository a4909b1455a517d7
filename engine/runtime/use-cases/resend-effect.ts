import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunStatus } from '../../interfaces'
import { MAX_EFFECT_AGE_MS } from '../../protocol/record/effect-limits'
import { stoppedByAdmin } from '../runs/admin-stop'
import { loadVersion } from '../runs/load'
import { agreementOf } from '../runs/outcome'
import { stepsBeforeSettlement } from '../runs/precedes-settlement'
import { isWriteRow, loadResultBefore } from '../runs/results/write-results'
import { findSupersedingRun } from '../runs/superseded-effect'
import type { CaseDeps } from './deps'
import { loadOwnedRun } from './own-run'

/**
 * Requeues an effect whose retries have ended, with its original content and idempotency key. Returns the run’s new status.
 * @throws {Fault} `run_unknown`, `act_foreign`, `nothing_missing`, `effect_expired`, `effect_superseded`, `operator_stopped`,
 * `settlement_expired`.
 */
export async function resendEffect(
  deps: Pick<CaseDeps, 'store' | 'clock' | 'catalogue'>,
  owner: Hex,
  id: Hex,
  step: string,
): Promise<RunStatus> {
  const { store, clock } = deps
  const run = await loadOwnedRun(deps, owner, id)
  const [effects, events, deployment] = await Promise.all([store.effects(id), store.events(id, 0), store.deployment(run.deploymentId)])
  if (deployment?.operatorStop) throw stoppedByAdmin(deployment.operatorStop)
  if (!effects.some((effect) => effect.step === step && effect.status === 'failed')) throw nothingToResend()
  const atMs = clock.nowMs()
  const observedMs = run.clearedMs === null ? (await agreementOf(deps, id)).nowMs : null
  const version = await loadVersion(deps, run.deploymentId, run.version)
  // A write’s result can be looked up at any time, and the age of the steps after it counts from then.
  const dueMs = isWriteRow(version.bundle, { step }) ? atMs : (await loadResultBefore(deps, id, version.bundle, step))?.atMs
  if (observedMs === null || atMs > (dueMs ?? observedMs) + MAX_EFFECT_AGE_MS)
    throw new Fault('effect_expired', 'The run is more than 24 hours old, so its workers no longer send its messages.', {
      remedy: 'Start a new run.',
    })
  const newer = await findSupersedingRun(deps, { run, ...version }, step)
  if (newer !== null)
    throw new Fault('effect_superseded', `Run ${newer} writes newer data to the same location, and this run would overwrite it.`, {
      remedy: 'Check the result of the newer run.',
    })
  // A run that failed on a chain keeps that result, whatever becomes of its messages.
  const endCode = events.findLast((event) => event.type === 'run.ended')?.data.code
  // Reports that were held back for an upload are sent after it, so the run is active again instead of only retrying.
  const holdsReports =
    run.endedMs !== null && endCode === 'upload_failed' && stepsBeforeSettlement(deps.catalogue, version.bundle).includes(step)
  if (holdsReports && atMs > observedMs + version.terms.validityMs)
    throw new Fault('settlement_expired', 'The run’s reports have expired, so they can no longer follow the upload.', {
      remedy: 'Start a new run of the deployment, which signs fresh reports.',
    })
  const reopens =
    run.endedMs !== null && (holdsReports || endCode === 'effect_failed' || run.status === 'settled' || run.status === 'skipped')
  const waitsFor = isWriteRow(version.bundle, { step }) ? 'write_result' : 'effect_attempt'
  const isChanged = await store.advance({
    run: id,
    from: [run.status],
    atMs,
    wakeMs: atMs,
    resendEffect: step,
    ...(reopens ? { to: 'settling', reason: '', endedMs: null, ...(holdsReports ? {} : { waitsFor, retryingSinceMs: atMs }) } : {}),
    events: [{ type: 'effect.resent', data: { node: step } }, ...(reopens ? [{ type: 'run.reopened' as const, data: { slots: [] } }] : [])],
  })
  if (!isChanged) throw nothingToResend()
  return reopens ? 'settling' : run.status
}

const nothingToResend = () =>
  new Fault('nothing_missing', 'This run has no such message that was given up.', {
    remedy: 'Reload the run’s page: the message may have been sent, or is still being retried.',
  })
