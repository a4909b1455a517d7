import type { Value } from '../../../bricks/kit'
import type { SignedAct } from '../../deploy/act'
import { anyJson } from '../../observe/storable'
import { runIdOf } from '../../observe/witness'
import { epochOf } from '../../schedule/due'
import type { NewRun } from '../../world'

/** Why a run ends where it begins. */
export interface Skip {
  reason: string
  code: string
  remedy?: string
}

/** Another run is under way, and they must not overlap. */
export const underWay: Skip = {
  reason: 'The last run has not settled yet, and runs of this deployment follow one another.',
  code: 'run_under_way',
}

/** What starts a run. */
export interface RunStart {
  deployment: `0x${string}`
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  atMs: number
  act?: SignedAct
}

/** A run about to begin, with its first event; `delayMs` puts off all but that. */
export function newRun({
  exclusive,
  reason = '',
  delayMs = 0,
  ...start
}: RunStart & { exclusive: boolean; reason?: string; delayMs?: number }): NewRun {
  const run = runIdOf(start.deployment, start.triggerKey)
  return {
    ...start,
    run,
    epoch: epochOf(start.dueMs),
    status: 'due',
    exclusive,
    reason,
    events: [dueEvent(start)],
    ...(delayMs > 0 ? { wakeMs: start.atMs + delayMs } : {}),
  }
}

/** A run that ends where it begins, so that the list shows it. */
export function skippedRun(start: RunStart, why: Skip): NewRun {
  const run = runIdOf(start.deployment, start.triggerKey)
  return {
    ...start,
    run,
    epoch: epochOf(start.dueMs),
    status: 'skipped',
    exclusive: false,
    reason: why.reason,
    endedMs: start.atMs,
    events: [dueEvent(start), { type: 'run.ended', data: { end: 'skipped', ...why } }],
  }
}

const dueEvent = ({ deployment, version, triggerKey, dueMs, input }: RunStart) =>
  ({ type: 'run.due', data: { deployment, version, triggerKey, dueAtMs: dueMs, input: anyJson.parse(input) } }) as const
