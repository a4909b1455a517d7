import { type Hex, zeroAddress } from 'viem'
import { Fault, type FaultData } from '../../../../bricks/kit'
import type { EffectRecord } from '../../../adapters/prisma/store'
import type { EffectChange, EffectResult, RunChange, RunStatus } from '../../../interfaces'
import { effectRowsOf } from '../../../protocol/attest/after-write'
import { isOperator, type WorkerCard } from '../../../protocol/committee/committee'
import { MAX_EFFECT_AGE_MS, MAX_RETRYING_EFFECTS, OVERFLOW_RETRY_WINDOW_MS } from '../../../protocol/record/effect-limits'
import type { NewRunEvent } from '../../../protocol/record/events'
import { hasOnlyEffectsLeft } from '../../../protocol/record/run-status'
import { createLruCachePerDeps } from '../../async/lru-cache'
import { nextAttemptMs } from '../../async/retry-schedule'
import type { RuntimeDeps } from '../../deps'
import { advanceRun } from '../../runs/advance'
import { crashAfter } from '../../runs/crash-point'
import { isLastWrite } from '../../runs/end-facts'
import { finishByEffects, finishIfSettled, joinSentences } from '../../runs/finish'
import type { AttestedRun, PreparedRun } from '../../runs/load'
import { agreementOf, outcomeOf } from '../../runs/outcome'
import { itemsOfEffects } from '../../runs/results/effect-items'
import { dependsOnWrite, isWriteRow, loadResultBefore } from '../../runs/results/write-results'
import { countRunsAhead, findSupersedingRun } from '../../runs/superseded-effect'
import { checkAwaitedWrite } from '../after-write/await-write'
import { memberTask } from '../member-task'
import { effectRetrySchedule, isTransient, shouldTryAnotherWorker } from './effect-retry'

/** The statuses that a run can have after a quorum has attested it. */
export const ATTESTED_STATUSES: readonly RunStatus[] = ['settling', 'settled', 'partly_settled', 'skipped', 'failed']
/** The longest that a run is postponed at a time. `take_runs` treats a wake-up more than ten minutes ahead as a clock error. */
export const MAX_SLEEP_MS = 9 * 60_000
/** An attempt that was stored further in the future than this shows that the clock has been set back. */
const MAX_CLOCK_SKEW_MS = 60_000
/** An effect that waits for older runs is checked again after this long for each of them. */
const TURN_MS = 250
const BACKLOG_FULL = `Retries ended because ${MAX_RETRYING_EFFECTS} earlier messages of this deployment are still being retried.`

/** Builds the pending effect rows of a run, to be stored in the transaction that makes them due. */
export const effectsOf = (steps: readonly string[]): Pick<RunChange, 'effects'> =>
  steps.length === 0 ? {} : { effects: steps.map((step): EffectChange => ({ step, status: 'pending' })) }

/** Selects the member that performs an effect: the run id picks the first, and each retry moves on round-robin in address order. */
export function memberFor(run: Hex, members: readonly WorkerCard[], tries: number): WorkerCard | undefined {
  const first = Number(BigInt(run) % BigInt(members.length))
  return members[(first + tries) % members.length]
}

/**
 * Step 7 of a run: checks the writes that steps wait for, and performs the pending effects that are due. Returns the time at which the run
 * must be claimed again in Unix ms, or null. The schedule of retries is in the database, so no process waits for one.
 */
export async function performEffects(deps: RuntimeDeps, loaded: AttestedRun): Promise<number | null> {
  const { id } = loaded.run
  const before = await deps.store.effects(id)
  if (before.length === 0) return null
  const awaited = before.filter((row) => row.status === 'pending' && isWriteRow(loaded.bundle, row))
  const checks = await Promise.all(awaited.map(({ step }) => checkAwaitedWrite(deps, loaded, step, ATTESTED_STATUSES)))
  const isDecided = checks.includes(null)
  const rows = isDecided ? await deps.store.effects(id) : before
  const { nextMs, isOnlyWaiting } = await attemptDueEffects(deps, loaded, rows)
  if (!hasOnlyEffectsLeft(loaded.run) || isDecided || !isOnlyWaiting) await finishIfSettled(deps, id)
  const times = [nextMs, ...checks].filter((time) => time !== null)
  return times.length > 0 ? Math.min(...times) : null
}

/** Attempts the pending effects among `rows` that are due, and stores the results. `isOnlyWaiting` means that some are pending, but none was due. */
export async function attemptDueEffects(deps: RuntimeDeps, loaded: AttestedRun, rows: readonly EffectRecord[]) {
  const nowMs = deps.clock.nowMs()
  const isDue = ({ nextMs, updatedMs }: EffectRecord) => nextMs === null || nextMs <= nowMs || updatedMs > nowMs + MAX_CLOCK_SKEW_MS
  const pending = rows.filter((row) => row.status === 'pending' && !isWriteRow(loaded.bundle, row))
  const times = await Promise.all(
    pending.map(async (row) => {
      if (!isDue(row)) return row.nextMs
      const ahead = row.tries === 0 ? await countRunsAhead(deps, loaded, row.step) : 0
      if (ahead > 0) return deps.clock.nowMs() + ahead * TURN_MS
      return attemptAndSave(deps, loaded, row, (result) => saveAttempt(deps, loaded, result))
    }),
  )
  const left = times.filter((time) => time !== null)
  const nextMs = left.length > 0 ? Math.min(...left, deps.clock.nowMs() + MAX_SLEEP_MS) : null
  return { nextMs, isOnlyWaiting: pending.length > 0 && !pending.some(isDue) }
}

/**
 * Fast path for a run that has just been attested, and whose only result is one effect: performs it without reading the run back, and ends
 * the run in the write that stores the success. Returns false if the run has not ended, and `performEffects` must go on with it.
 */
export async function performSingleEffect(deps: RuntimeDeps, loaded: AttestedRun): Promise<boolean> {
  if (!loaded.attestations) return false
  const outcome = await outcomeOf(deps, loaded)
  const [step, ...others] = effectRowsOf(loaded.bundle, outcome)
  if (outcome.kind !== 'settle' || outcome.reports.length > 0 || step === undefined || others.length > 0) return false
  if (isWriteRow(loaded.bundle, { step })) return false
  const row: AttemptedEffect = {
    step,
    tries: 0,
    worker: null,
    detail: '',
    remedy: '',
    nextMs: null,
    failingSinceMs: null,
    recipients: null,
  }
  return attemptAndSave(deps, loaded, row, async (result) => {
    if (result?.effect.status === 'done') {
      const { effect, event } = result
      if (await finishByEffects(deps, loaded, outcome, [{ ...row, ...effect }], { effects: [effect], events: [event] })) return true
    }
    await saveAttempt(deps, loaded, result)
    return false
  })
}

/** What an attempt needs to know of the earlier ones. */
type AttemptedEffect = Omit<EffectRecord, 'status' | 'updatedMs'>

/** The result of an attempt, as it is stored. */
interface Attempt {
  effect: EffectChange
  event: NewRunEvent
}

const unsavedSuccesses = createLruCachePerDeps<Attempt>(1_000)

/**
 * Attempts an effect, and hands the result to `save`. A success that could not be saved is kept for the run’s retry, which would otherwise
 * send the message again for as long as the database reads but does not commit.
 */
async function attemptAndSave<Saved>(
  deps: RuntimeDeps,
  loaded: AttestedRun,
  row: AttemptedEffect,
  save: (result: Attempt | null) => Promise<Saved>,
): Promise<Saved> {
  const unsaved = unsavedSuccesses(deps)
  const key = `${loaded.run.id}/${row.step}`
  const result = unsaved.get(key) ?? (await attempt(deps, loaded, row))
  if (result?.effect.status === 'done') unsaved.set(key, result)
  const saved = await save(result)
  unsaved.delete(key)
  return saved
}

/** Stores the result of an attempt. Returns the time of the next retry, or null if the effect is done or given up. */
async function saveAttempt(deps: RuntimeDeps, loaded: PreparedRun, result: Attempt | null): Promise<number | null> {
  if (!result) return null
  const { effect, event } = result
  const isLast = effect.status === 'failed' && (await isLastWrite(deps, { loaded, outcome: await outcomeOf(deps, loaded) }))
  const change = { effects: [effect], events: [event] }
  await advanceRun(deps, { run: loaded.run.id, from: ATTESTED_STATUSES, ...change, ...itemsOfEffects(loaded, change, isLast) })
  return effect.nextMs ?? null
}

/**
 * Has a member perform an effect. Delivery is at least once: after a crash before the result is stored, the same member repeats the effect
 * with the same idempotency key. Returns null if the committee is empty.
 */
async function attempt(deps: RuntimeDeps, loaded: AttestedRun, row: AttemptedEffect): Promise<Attempt | null> {
  const { id, prepared } = loaded.run
  const { step } = row
  const agreement = await agreementOf(deps, id)
  const decided = await loadResultBefore(deps, id, loaded.bundle, step)
  const dueMs = decided?.atMs ?? agreement.nowMs
  const abortCause = await findAbortCause(deps, loaded, row, dueMs)
  const [attestations, task] = await Promise.all([
    loaded.attestations ?? deps.store.attestations(id),
    loaded.task ?? memberTask(deps, loaded),
  ])
  for (let { tries, recipients } = row; ; ) {
    const worker = memberFor(id, prepared.committee.members, tries)
    if (!worker) return null
    // The installation performs the effects of named operators itself, so no operator is recorded and no second opinion exists.
    const performer = isOperator(worker) ? zeroAddress : worker.address
    if (abortCause) return giveUp({ step, tries, recipients, worker: row.worker ?? performer }, abortCause)
    const result = await deps.workers
      .perform({ ...task, worker }, { step, agreement, attestations, recipients, decided })
      .catch((error: unknown): EffectResult => ({ ok: false, fault: Fault.from(error).toJSON(), retryAfterMs: 0, recipients: null }))
    if (result.ok) {
      crashAfter('effect.performed')
      const { line, document } = result
      return {
        effect: { step, status: 'done', tries, worker: performer, detail: line },
        event: { type: 'effect.done', data: { node: step, worker: performer, line, ...(document && { document }) } },
      }
    }
    const { fault, retryAfterMs } = result
    tries++
    recipients = result.recipients ?? recipients
    if (!isOperator(worker) && shouldTryAnotherWorker(fault) && tries <= prepared.committee.f) continue
    const failure = { step, tries, recipients, worker: performer }
    const nowMs = deps.clock.nowMs()
    const failingSinceMs = Math.min(row.failingSinceMs ?? nowMs, nowMs)
    const schedule = effectRetrySchedule(deps.timeouts.effectMs, failingSinceMs, dueMs)
    const nextMs = isTransient(fault) ? nextAttemptMs(schedule, { nowMs, tries, retryAfterMs }) : null
    if (nextMs === null) return giveUp(failure, fault)
    const { code, message, remedy } = fault
    if (await isBacklogFull(deps, loaded, row, { failingSinceMs, nextMs }))
      return giveUp(failure, { code, message: joinSentences([message, BACKLOG_FULL]), remedy })
    return {
      effect: { ...failure, status: 'pending', detail: message, remedy, failingSinceMs, nextMs },
      event: { type: 'effect.retrying', data: { node: step, worker: performer, code, message, tries, nextMs } },
    }
  }
}

/** Whether too many earlier effects are waiting. It is checked once, for the first retry that falls after `OVERFLOW_RETRY_WINDOW_MS`. */
async function isBacklogFull(
  { store }: RuntimeDeps,
  { run }: PreparedRun,
  previous: AttemptedEffect,
  { failingSinceMs, nextMs }: { failingSinceMs: number; nextMs: number },
): Promise<boolean> {
  const windowEndMs = failingSinceMs + OVERFLOW_RETRY_WINDOW_MS
  if (nextMs <= windowEndMs || (previous.nextMs ?? 0) > windowEndMs) return false
  return (await store.countRetryingEffects(run.deploymentId, failingSinceMs, MAX_RETRYING_EFFECTS)) >= MAX_RETRYING_EFFECTS
}

type Cause = Pick<FaultData, 'code' | 'message' | 'remedy'>

/** Returns why a pending effect must not be attempted any more. The message begins with the error of the last attempt, if there was one. */
async function findAbortCause(deps: RuntimeDeps, loaded: PreparedRun, row: AttemptedEffect, dueMs: number): Promise<Cause | undefined> {
  const remedy = row.remedy || 'Start a new run.'
  const cause = (code: string, text: string): Cause => ({ code, message: joinSentences([row.detail, text]), remedy })
  if (deps.clock.nowMs() > dueMs + MAX_EFFECT_AGE_MS) return cause('effect_expired', 'The run is now too old for another attempt.')
  // A step after a write begins long after its run, so an admin or a newer run may have come before its first attempt.
  if (row.tries === 0 && !dependsOnWrite(loaded.bundle, row)) return undefined
  const deployment = await deps.store.deployment(loaded.run.deploymentId)
  if (deployment?.operatorStop) return cause('operator_stopped', 'Retries ended because an admin stopped the deployment.')
  const isFirst = row.tries === 0
  if (!isFirst && deployment?.status === 'closed') return cause('not_running', 'Retries ended because the deployment was closed.')
  const newer = await findSupersedingRun(deps, loaded, row.step, isFirst)
  if (newer === null) return undefined
  const ended = isFirst ? 'It was not sent,' : 'Retries ended'
  return cause('effect_superseded', `${ended} because run ${newer} writes newer data to the same address.`)
}

/** Builds the last attempt of an effect, which marks it as failed. */
export function giveUp(
  failure: Pick<EffectRecord, 'step' | 'tries' | 'recipients'> & { worker: Hex },
  { code, message, remedy }: Cause,
): Attempt {
  const { step, tries, worker } = failure
  return {
    effect: { ...failure, status: 'failed', detail: message, remedy },
    event: { type: 'effect.failed', data: { node: step, worker, code, message, remedy, tries } },
  }
}
