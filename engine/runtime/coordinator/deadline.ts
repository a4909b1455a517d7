import { MAX_SKEW_MS } from '../../agree/agree-on'
import { triggerOf } from '../../schedule/due'
import type { LoadedRun } from '../runs/load'
import type { RuntimeWorld } from '../world'

/**
 * What members get however soon the next run is due, ms: what they see is as fresh as when they look, and a run given up would only be followed by
 * one that is as slow. Runs that must not overlap are kept apart where they start.
 */
const minMs = 300_000

/** What the time for a run’s answers follows from; times are Unix ms. */
export interface AnswerTimes {
  /** When its members were first asked. */
  askedMs: number
  /** When the trigger is due next; null for one without a schedule. */
  nextMs: number | null
  /** How long a report of it is good for, ms. */
  validityMs: number
  /** When the first member that answered began to look. */
  firstSeenMs: number | undefined
}

/**
 * Until when members that have not answered may still do so: the next run looks again, a report is only good for so long, and no set spans observations that are further apart than twice the skew.
 */
export function answerBy({ askedMs, nextMs, validityMs, firstSeenMs }: AnswerTimes): number {
  const untilNextMs = nextMs === null ? Number.POSITIVE_INFINITY : nextMs - askedMs
  const byTrigger = askedMs + Math.min(validityMs, Math.max(untilNextMs, minMs))
  return firstSeenMs === undefined ? byTrigger : Math.min(byTrigger, firstSeenMs + 2 * MAX_SKEW_MS)
}

/** The same for a run whose members were asked at `askedMs`. */
export function answerByOf(
  world: Pick<RuntimeWorld, 'catalogue'>,
  { run, deployment, bundle, terms }: LoadedRun,
  askedMs: number,
  observedMs: readonly number[],
): number {
  const trigger = run.act ? null : triggerOf(bundle.content, world.catalogue, deployment.id)
  return answerBy({
    askedMs,
    nextMs: trigger?.next(run.dueMs) ?? null,
    validityMs: terms.validityMs,
    firstSeenMs: observedMs.length > 0 ? Math.min(...observedMs) : undefined,
  })
}
