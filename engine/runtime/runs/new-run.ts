import type { Value } from '../../../bricks/kit'
import type { NewRun } from '../../interfaces'
import type { SignedAct } from '../../protocol/deploy/act'
import { anyJson } from '../../protocol/observe/storable'
import { runIdOf } from '../../protocol/observe/witness'
import { epochOf } from '../../protocol/schedule/due'

/** The reason why a run is skipped without being executed. */
export interface Skip {
  reason: string
  code: string
  remedy?: string
}

/** The skip reason for a deployment whose runs must not overlap and whose previous run is still active. */
export const previousRunActive: Skip = {
  reason: 'The previous run has not settled yet, and this deployment’s runs cannot overlap.',
  code: 'run_under_way',
}

/** The fields from which a run is created. The run id is derived from `deployment` and `triggerKey`, which makes creation idempotent. */
export interface RunStart {
  deployment: `0x${string}`
  version: number
  triggerKey: string
  input: Value
  dueMs: number
  atMs: number
  act?: SignedAct
}

/** Builds a run with status `due` and its `run.due` event. With `delayMs`, the run is stored now but cannot be claimed until later. */
export function newRun({
  exclusive = false,
  reason = '',
  delayMs = 0,
  ...start
}: RunStart & Pick<NewRun, 'queue'> & { exclusive?: boolean; reason?: string; delayMs?: number }): NewRun {
  const run = runIdOf(start.deployment, start.triggerKey)
  return {
    ...start,
    run,
    epoch: epochOf(start.dueMs),
    status: 'due',
    exclusive,
    reason,
    events: [dueEvent(start)],
    ...(delayMs > 0 ? { wakeMs: start.atMs + delayMs, startDelayMs: delayMs } : {}),
  }
}

/** Builds a run that is already `skipped`, so that the list of runs shows the owner what did not run and why. */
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
