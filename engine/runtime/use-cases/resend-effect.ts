import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunChange, RunRecord, RunStatus } from '../../interfaces'
import { MAX_EFFECT_AGE_MS } from '../../protocol/record/effect-limits'
import { stoppedByAdmin } from '../runs/admin-stop'
import { type LoadedVersion, loadVersion } from '../runs/load'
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
  const endCode = events.findLast((event) => event.type === 'run.ended')?.data.code
  const { holdsReports, reopening } = judgeResend(run, endCode, roleOfStep(deps, version, step), atMs)
  if (holdsReports && atMs > observedMs + version.terms.validityMs)
    throw new Fault('settlement_expired', 'The run’s reports have expired, so they can no longer follow the upload.', {
      remedy: 'Start a new run of the deployment, which signs fresh reports.',
    })
  const isChanged = await store.advance({
    run: id,
    from: [run.status],
    atMs,
    wakeMs: atMs,
    resendEffect: step,
    ...reopening,
    events: [
      { type: 'effect.resent', data: { node: step } },
      ...(reopening ? [{ type: 'run.reopened' as const, data: { slots: [] } }] : []),
    ],
  })
  if (!isChanged) throw nothingToResend()
  return reopening ? 'settling' : run.status
}

/** What a step with an effect row is: a write whose result is awaited, an upload that reports wait for, or any other effect. */
type StepRole = 'write' | 'upload' | 'message'

function roleOfStep({ catalogue }: Pick<CaseDeps, 'catalogue'>, { bundle }: LoadedVersion, step: string): StepRole {
  if (isWriteRow(bundle, { step })) return 'write'
  return stepsBeforeSettlement(catalogue, bundle).includes(step) ? 'upload' : 'message'
}

interface ResendVerdict {
  /** Whether the run’s reports were held back for this step, and are sent after it. */
  holdsReports: boolean
  /** The change that reopens the run, unless it keeps its status. */
  reopening?: Pick<RunChange, 'to' | 'reason' | 'endedMs' | 'waitsFor' | 'retryingSinceMs'>
}

/** Decides what becomes of a run when one of its steps is sent again. */
export function judgeResend(
  { status, endedMs }: Pick<RunRecord, 'status' | 'endedMs'>,
  endCode: string | undefined,
  role: StepRole,
  atMs: number,
): ResendVerdict {
  if (endedMs === null) return { holdsReports: false }
  const reopening = { to: 'settling', reason: '', endedMs: null } as const
  // Reports that were held back for an upload are sent after it, so the run is active again instead of only retrying.
  if (endCode === 'upload_failed' && role === 'upload') return { holdsReports: true, reopening }
  // A run that failed on a chain keeps that result, whatever becomes of its messages.
  const reopens = endCode === 'effect_failed' || status === 'settled' || status === 'skipped'
  if (!reopens) return { holdsReports: false }
  const waitsFor = role === 'write' ? 'write_result' : 'effect_attempt'
  return { holdsReports: false, reopening: { ...reopening, waitsFor, retryingSinceMs: atMs } }
}

const nothingToResend = () =>
  new Fault('nothing_missing', 'This run has no such message that was given up.', {
    remedy: 'Reload the run’s page: the message may have been sent, or is still being retried.',
  })
