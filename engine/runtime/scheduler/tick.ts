import type { Hex } from 'viem'
import type { Value } from '../../../bricks/kit'
import { scheduledKey, type Trigger } from '../../schedule/due'
import { startDelay } from '../../schedule/start-delay'
import { isMadeUp, turnOf } from '../../schedule/turn'
import type { CursorMove, Store } from '../../world'
import { inBatches } from '../async/in-batches'
import { crashAfter } from '../runs/crash-point'
import { newRun, skippedRun, underWay } from '../runs/new-run'
import { chooseStarting, type Look, periodOf } from './capacity'
import { missedNote, whyLost } from './missed-runs'
import { readSchedules, type ScheduleWorld } from './schedule-of'

/** A time at which a deployment’s trigger looks whether to wake its committee. */
export interface DueWake {
  deployment: Hex
  version: number
  trigger: Trigger
  exclusive: boolean
  dueMs: number
  /** What its last check remembered. */
  state: Value
}

/** Due times looked at in one go; what is beyond is looked at right after. */
const maxBatchSize = 5_000
/** When to look again at what could not be handled, ms: there is no room, its last run is under way, or another process has it. */
const againMs = 1_000

/**
 * Starts what has become due, each due time once among all processes. A trigger that only wakes is not started but handed to `onWake`, at the
 * newest of its times. `sinceMs`: since when this engine has looked without a break; what was due before was missed. Returns when to look again,
 * Unix ms; null when nothing is scheduled.
 */
export async function tick(
  world: ScheduleWorld,
  onWake: (wake: DueWake) => void = () => {},
  sinceMs = world.clock.nowMs(),
): Promise<number | null> {
  const nowMs = world.clock.nowMs()
  const { cursors, looks, nextMs, underWay } = await lookAtDue(world, nowMs, sinceMs)
  const beginning = looks.filter(mayBegin)
  const starting = chooseStarting(world, beginning, underWay)
  const together = [...starting].filter(({ trigger }) => !trigger.punctual).length
  const waiting = beginning.filter((look) => !starting.has(look))
  const handled = looks.filter((look) => starting.has(look) || (!mayBegin(look) && !mustFollow(look)))

  const times = [nextMs]
  if (handled.length < cursors.length) times.push(nowMs + againMs)
  for (const batch of inBatches(waiting.filter(isNew))) {
    await world.store.moveCursors(
      batch.map((look) => putOff(look, nowMs)),
      nowMs,
    )
  }
  for (const batch of inBatches(handled)) {
    const moves = batch.map((look) => moveOf(look, nowMs, together))
    const moved = new Set(await world.store.moveCursors(moves, nowMs))
    if (cursors.length === maxBatchSize && moved.size > 0) times.push(nowMs + 1)
    for (const { deployment, nextMs: after } of moves) times.push(moved.has(deployment) ? after : nowMs + againMs)
    if (moves.some(({ deployment, runs }) => runs.length > 0 && moved.has(deployment))) crashAfter('run.due')
    for (const look of batch) if (look.trigger.wake && moved.has(look.cursor.deployment)) onWake(wakeOf(look))
  }
  return earliest(times)
}

/** What is due. Those that lost a turn for want of room get it written down first: they have a claim beside those that have just become due. */
async function lookAtDue(
  world: ScheduleWorld,
  nowMs: number,
  sinceMs: number,
): Promise<Awaited<ReturnType<Store['due']>> & { looks: Look[] }> {
  const due = await world.store.due(nowMs, maxBatchSize)
  const looks = await readSchedules(world, due.cursors, (one): Look => ({ ...one, turn: turnOf(one.trigger, one.cursor, nowMs, sinceMs) }))
  let moved = 0
  for (const batch of inBatches(looks.filter(({ turn }) => turn.lost === 'crowded'))) {
    const moves = batch.map((look) => moveOf(look, nowMs, 0))
    moved += (await world.store.moveCursors(moves, nowMs)).length
  }
  return moved > 0 ? lookAtDue(world, nowMs, sinceMs) : { ...due, looks }
}

const earliest = (times: readonly (number | null)[]): number | null =>
  times.reduce((least, time) => (least === null || (time !== null && time < least) ? time : least), null)

/** Whether a run begins, which needs room. */
const mayBegin = ({ cursor, trigger, exclusive, turn }: Look): boolean =>
  !trigger.wake && turn.lost === null && !(exclusive && cursor.isBusy)

/** Whether it waits for the last run, because it is to run in any case. */
const mustFollow = ({ cursor, trigger, exclusive, turn }: Look): boolean =>
  exclusive && cursor.isBusy && turn.lost === null && isMadeUp(trigger, turn)

/** Whether it is not written down yet that this due time waits. */
const isNew = ({ cursor }: Look): boolean => cursor.waitsMs === null || cursor.lastMs < cursor.nextMs

/** Leaves a cursor where it is, and writes down since when it waits. */
const putOff = ({ cursor: { deployment, version, nextMs, waitsMs } }: Look, nowMs: number): CursorMove => ({
  deployment,
  version,
  seenMs: nextMs,
  nextMs,
  waitsMs: waitsMs ?? nowMs,
  runs: [],
})

const wakeOf = ({ cursor, trigger, exclusive, turn }: Look): DueWake => ({
  deployment: cursor.deployment,
  version: cursor.version,
  trigger,
  exclusive,
  dueMs: turn.dueMs,
  state: cursor.wakeState,
})

function moveOf(look: Look, nowMs: number, together: number): CursorMove {
  const { cursor, trigger, exclusive, turn } = look
  const { deployment, version } = cursor
  const { dueMs, nextMs, lost } = turn
  const move = { deployment, version, seenMs: cursor.nextMs, nextMs }
  if (trigger.wake) return { ...move, runs: [] }
  const triggerKey = scheduledKey(trigger.brick, dueMs)
  const start = { deployment, version, triggerKey, input: trigger.input(dueMs), dueMs, atMs: nowMs }
  // Who lost its turn for want of room has waited since then.
  if (lost) return { ...move, waitsMs: lost === 'crowded' ? cursor.waitsMs : null, runs: [skippedRun(start, whyLost(lost, turn))] }
  const delayMs = trigger.punctual ? 0 : startDelay(deployment, together, periodOf(look))
  const run = newRun({ ...start, exclusive, reason: missedNote(turn), delayMs })
  // One that is to run in any case waits for another that it meets.
  return { ...move, runs: exclusive && !isMadeUp(trigger, turn) ? [run, skippedRun(start, underWay)] : [run] }
}
