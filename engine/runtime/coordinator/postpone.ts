import type { Fault } from '../../../bricks/kit'
import { scheduledInput } from '../../../bricks/kit/time/scheduled-time'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { OLDEST_DUE_MS, triggerOf } from '../../protocol/schedule/due'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { endRun, joinSentences } from '../runs/finish'
import type { LoadedRun } from '../runs/load'
import { TransientShortfall } from '../signer-sets/collect-quorum'

const RECHECK_MS = 200
const MINING_RETRY_MS = 2_000
/** Each attempt makes several RPC requests, and may request signatures from every node. */
const RETRY_MS = 5_000
/** What a run waits for, by fault code, and how much longer than one validity period. Blocks take time to become final. */
const WAITS: Record<string, { awaited: string; extraMs: number }> = {
  state_reserved: { awaited: 'an earlier run’s call is delivered or has expired', extraMs: 3_600_000 },
  state_unavailable: { awaited: 'its operators have confirmed the state', extraMs: 0 },
  state_unsaved: { awaited: 'the owner has dismissed an earlier run’s open item', extraMs: 0 },
  account_opening: { awaited: 'its account is open', extraMs: 600_000 },
}
/** The faults of a run that has to wait for its starting state. */
export const STATE_WAITS: readonly string[] = ['state_reserved', 'state_unavailable', 'state_unsaved']
const UNSIGNED_REMEDY =
  'Ask those operators to check “phat node status”. A replaced operator’s node must keep running until the handover is done.'

/**
 * Returns the time until which a run is worth starting, in Unix ms. Members refuse a trigger that is too old. A scheduled run reads the
 * chain as of its due time, so it is dropped once the next one is due.
 */
function lastStartMs({ catalogue }: RuntimeDeps, { run, bundle }: LoadedRun): number {
  const trigger = run.act ? null : triggerOf(bundle.content, catalogue, run.deploymentId)
  return trigger ? Math.min(run.dueMs + trigger.freshMs, trigger.next(run.dueMs) ?? Number.POSITIVE_INFINITY) : Number.POSITIVE_INFINITY
}

/** Whether a scheduled run would give a feed the value of its due time with a new timestamp, although the next run is already due. */
export function isSuperseded(deps: RuntimeDeps, loaded: LoadedRun, nowMs: number): boolean {
  const { run, bundle } = loaded
  const isScheduled = !RUN_KINDS[run.kind].isQueued && scheduledInput.safeParse(run.input).success
  return isScheduled && bundle.content.settlements.some(({ feed }) => feed) && nowMs >= lastStartMs(deps, loaded)
}

/** What a run waits for. `awaited` completes the sentence “The run waits until …”. */
export interface Wait {
  awaited: string
  details?: readonly string[]
  retryMs?: number
}

/** Postpones a run that has no agreement yet, and shows why on its page. */
export function postpone(deps: RuntimeDeps, loaded: LoadedRun, { awaited, details = [], retryMs = RETRY_MS }: Wait): Promise<boolean> {
  const reason = joinSentences([loaded.run.note, `The run waits until ${awaited}.`, ...details])
  return advanceRun(deps, {
    run: loaded.run.id,
    from: ['due', 'observing'],
    waitsFor: 'precondition',
    reason,
    wakeMs: deps.clock.nowMs() + retryMs,
  })
}

/** Has a queued run claimed again, after the owner has changed its deployment. `admitQueuedRun` then finds out how. */
export async function recheckDeployment(deps: RuntimeDeps, loaded: LoadedRun): Promise<null> {
  await postpone(deps, loaded, { awaited: 'the change to its deployment has taken effect', retryMs: RECHECK_MS })
  return null
}

/**
 * Returns the time until which a run may wait for a transient fault, in Unix ms. A queued run waits for longer than `maxWaitMs`, because no
 * later run would do its work, and the next one in the queue would meet the same fault.
 */
export const waitLimitMs = ({ kind, dueMs, createdMs }: LoadedRun['run'], maxWaitMs: number): number =>
  RUN_KINDS[kind].isQueued ? dueMs + OLDEST_DUE_MS : createdMs + maxWaitMs

/** Postpones a run that could not be prepared while its fault may be transient, and otherwise ends it. */
export async function endOrPostpone(deps: RuntimeDeps, loaded: LoadedRun, fault: Fault) {
  const { run, terms } = loaded
  const { code, message, remedy, retry } = fault
  const nowMs = deps.clock.nowMs()
  const isQueued = RUN_KINDS[run.kind].isQueued
  if (code === 'run_overtaken' && isQueued && (await deps.store.deployment(run.deploymentId))?.version !== run.version)
    return recheckDeployment(deps, loaded)
  if (code === 'run_overtaken') return endRun(deps, run, 'skipped', { reason: message, code, remedy })
  const { awaited, extraMs } = WAITS[code] ?? { awaited: 'its operators are registered on chain', extraMs: 0 }
  const isOutdated = STATE_WAITS.includes(code) && nowMs + RETRY_MS >= lastStartMs(deps, loaded)
  const isInTime = (isQueued || !isOutdated) && nowMs <= waitLimitMs(run, terms.validityMs + extraMs)
  const mayWait = retry && isInTime
  if (code === 'set_unvouched' && !(mayWait && (isQueued || fault instanceof TransientShortfall)))
    return endRun(deps, run, 'refused', { reason: message, code, remedy: UNSIGNED_REMEDY })
  if (!mayWait) return endRun(deps, run, 'failed', { reason: message, code, remedy })
  const retryMs = code === 'not_mined_yet' || code === 'account_opening' ? MINING_RETRY_MS : RETRY_MS
  return postpone(deps, loaded, { awaited, details: [message, remedy], retryMs })
}
