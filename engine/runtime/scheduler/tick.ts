import type { Hex } from 'viem'
import type { Value } from '../../../bricks/kit'
import type { CursorMove, Store } from '../../adapters/prisma/store'
import { scheduledKey, type Trigger } from '../../protocol/schedule/due'
import { isCatchUp, turnOf } from '../../protocol/schedule/turn'
import { inBatches } from '../async/in-batches'
import { crashAfter } from '../runs/crash-point'
import { newRun, previousRunActive, skippedRun } from '../runs/new-run'
import { type DueDeployment, selectRunsToStart } from './capacity'
import { startDelays } from './jitter'
import { missedNote, missedRunReason } from './missed-runs'
import { readSchedules, type ScheduleDeps } from './read-schedules'

/** A due wake check. Some triggers poll a condition on their schedule, and start a run only if the condition holds. See `checkWake`. */
export interface DueWake {
  deployment: Hex
  version: number
  trigger: Trigger
  exclusive: boolean
  dueMs: number
  /** The state that the previous check stored. */
  state: Value
}

/** The maximum number of due deployments read in one tick. If there are more, the next tick follows immediately. */
const MAX_BATCH_SIZE = 5_000
/**
 * The retry delay for a due time that could not be handled: capacity was exhausted, the deployment’s previous run is still active, or
 * another process moved the cursor first.
 */
const RETRY_MS = 1_000

/**
 * One pass of the scheduler: creates a run for each due deployment and advances its cursor. Cursors move by compare-and-swap, so each due
 * time is handled once across all processes. A trigger with a `wake` check gets no run; its newest due time goes to `onWake` instead.
 * `sinceMs` is the time since which this engine has been ticking without interruption; earlier due times count as missed. Returns the time
 * of the next tick in Unix ms, or null if nothing is scheduled.
 */
export async function tick(
  deps: ScheduleDeps,
  onWake: (wake: DueWake) => void = () => {},
  sinceMs = deps.clock.nowMs(),
): Promise<number | null> {
  const nowMs = deps.clock.nowMs()
  const { cursors, dueDeployments, nextMs, underWay } = await loadDue(deps, nowMs, sinceMs)
  const candidates = dueDeployments.filter(startsRun)
  const starting = selectRunsToStart(deps, candidates, underWay)
  const delays = startDelays(deps, starting)
  const waiting = candidates.filter((entry) => !starting.has(entry))
  const handled = dueDeployments.filter((entry) => starting.has(entry) || (!startsRun(entry) && !waitsForPreviousRun(entry)))

  const times = [nextMs]
  if (handled.length < cursors.length) times.push(nowMs + RETRY_MS)
  for (const batch of inBatches(waiting.filter(isWaitUnrecorded))) {
    await deps.store.moveCursors(
      batch.map((entry) => markWaiting(entry, nowMs)),
      nowMs,
    )
  }
  for (const batch of inBatches(handled)) {
    const moves = batch.map((entry) => moveOf(entry, nowMs, delays.get(entry)))
    const moved = new Set(await deps.store.moveCursors(moves, nowMs))
    if (cursors.length === MAX_BATCH_SIZE && moved.size > 0) times.push(nowMs + 1)
    for (const { deployment, nextMs: after } of moves) times.push(moved.has(deployment) ? after : nowMs + RETRY_MS)
    if (moves.some(({ deployment, runs }) => runs.length > 0 && moved.has(deployment))) crashAfter('run.due')
    for (const entry of batch) if (entry.trigger.wake && moved.has(entry.cursor.deployment)) onWake(wakeOf(entry))
  }
  return earliest(times)
}

/**
 * Loads the due deployments. Due times that were missed for lack of capacity are first stored as skipped and the list is reloaded, so that
 * those deployments compete for capacity with the ones that have just become due.
 */
async function loadDue(
  deps: ScheduleDeps,
  nowMs: number,
  sinceMs: number,
): Promise<Awaited<ReturnType<Store['due']>> & { dueDeployments: DueDeployment[] }> {
  const due = await deps.store.due(nowMs, MAX_BATCH_SIZE)
  const dueDeployments = await readSchedules(
    deps,
    due.cursors,
    (one): DueDeployment => ({ ...one, turn: turnOf(one.trigger, one.cursor, nowMs, sinceMs) }),
  )
  let moved = 0
  for (const batch of inBatches(dueDeployments.filter(({ turn }) => turn.lost === 'crowded'))) {
    const moves = batch.map((entry) => moveOf(entry, nowMs))
    moved += (await deps.store.moveCursors(moves, nowMs)).length
  }
  return moved > 0 ? loadDue(deps, nowMs, sinceMs) : { ...due, dueDeployments }
}

const earliest = (times: readonly (number | null)[]): number | null =>
  times.reduce((min, time) => (min === null || (time !== null && time < min) ? time : min), null)

/** Whether this due time would start a run, and therefore needs capacity. */
const startsRun = ({ cursor, trigger, exclusive, turn }: DueDeployment): boolean =>
  !trigger.wake && turn.lost === null && !(exclusive && cursor.isBusy)

/** Whether this due time must wait for the previous run to end: it is a catch-up run, which may not be skipped. */
const waitsForPreviousRun = ({ cursor, trigger, exclusive, turn }: DueDeployment): boolean =>
  exclusive && cursor.isBusy && turn.lost === null && isCatchUp(trigger, turn)

/** Whether the cursor does not yet record that this due time is waiting for capacity. */
const isWaitUnrecorded = ({ cursor }: DueDeployment): boolean => cursor.waitsMs === null || cursor.lastMs < cursor.nextMs

/** Builds a cursor update that keeps the due time and records since when it has been waiting. */
const markWaiting = ({ cursor: { deployment, version, nextMs, waitsMs } }: DueDeployment, nowMs: number): CursorMove => ({
  deployment,
  version,
  seenMs: nextMs,
  nextMs,
  waitsMs: waitsMs ?? nowMs,
  runs: [],
})

const wakeOf = ({ cursor, trigger, exclusive, turn }: DueDeployment): DueWake => ({
  deployment: cursor.deployment,
  version: cursor.version,
  trigger,
  exclusive,
  dueMs: turn.dueMs,
  state: cursor.wakeState,
})

/** Returns all times that a move passes. The skipped ones are a range, because there may be too many to count here. */
function paydaysOf({ cursor, turn: { dueMs, wasDown, lost } }: DueDeployment): NonNullable<CursorMove['paydays']> {
  const own = { fromMs: dueMs, untilMs: dueMs, cause: wasDown && lost && lost !== 'crowded' ? 'downtime' : 'delay' } as const
  return cursor.nextMs < dueMs ? [{ fromMs: cursor.nextMs, untilMs: dueMs - 1, cause: wasDown ? 'downtime' : 'delay' }, own] : [own]
}

/** Returns the update that moves a due deployment’s cursor on, with the runs that it stores. */
export function moveOf(entry: DueDeployment, nowMs: number, delayMs = 0): CursorMove {
  const { cursor, trigger, exclusive, turn } = entry
  const { deployment, version } = cursor
  const { dueMs, nextMs, lost } = turn
  const move = { deployment, version, seenMs: cursor.nextMs, nextMs, ...(entry.hasPaydays && { paydays: paydaysOf(entry) }) }
  if (trigger.wake) return { ...move, runs: [] }
  const triggerKey = scheduledKey(trigger.brick, dueMs)
  const start = { deployment, version, triggerKey, input: trigger.input(dueMs), dueMs, atMs: nowMs }
  // A deployment that missed a due time for lack of capacity keeps its waiting time, and with it its priority.
  if (lost) return { ...move, waitsMs: lost === 'crowded' ? cursor.waitsMs : null, runs: [skippedRun(start, missedRunReason(lost, turn))] }
  const run = newRun({ ...start, exclusive, reason: missedNote(turn), delayMs })
  // If another run is active, the skipped run is stored instead. A catch-up run has no such fallback, so it waits.
  return { ...move, runs: exclusive && !isCatchUp(trigger, turn) ? [run, skippedRun(start, previousRunActive)] : [run] }
}
