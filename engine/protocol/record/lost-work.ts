import type { NewOpenItem, NewRun } from '../../interfaces'
import { type Hex, runIdOf } from '../observe/witness'
import { epochOf } from '../schedule/due'

/** The cause of an open item whose failure has no code. */
export const UNKNOWN_CAUSE = 'unknown'

/** Builds the open item of a trigger that was accepted and not carried out. */
export const triggerItem = ({
  code,
  reason,
  remedy = '',
}: {
  code?: string | undefined
  reason: string
  remedy?: string
}): NewOpenItem => ({
  kind: 'trigger',
  slot: -1,
  cause: code ?? UNKNOWN_CAUSE,
  reason,
  remedy,
})

/** Builds a skipped run with an open item, for accepted work that has no run of its own. `name` makes it unique in its deployment. */
export function lostWorkRun(
  { deployment, version, name, atMs }: { deployment: Hex; version: number; name: string; atMs: number },
  why: { code: string; reason: string; remedy: string },
): NewRun {
  const start = { deployment, version, triggerKey: name, input: null }
  return {
    ...start,
    run: runIdOf(deployment, name),
    dueMs: atMs,
    atMs,
    endedMs: atMs,
    epoch: epochOf(atMs),
    status: 'skipped',
    exclusive: false,
    reason: why.reason,
    openItems: [triggerItem(why)],
    events: [
      { type: 'run.due', data: { ...start, dueAtMs: atMs } },
      { type: 'run.ended', data: { end: 'skipped', ...why } },
    ],
  }
}
