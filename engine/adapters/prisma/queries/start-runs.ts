import * as z from 'zod'
import type { NewRun } from '../../../interfaces'
import type { SignedAct } from '../../../protocol/deploy/act'
import { toStorableJson } from '../../../protocol/observe/storable'
import { groupCommit } from '../group-commit'
import type { Sql } from '../sql'

/**
 * The outcome of starting a run for an incoming message.
 * - `exists`: the message is a duplicate.
 * - `busy`: the run is exclusive, and another has not ended.
 * - `stale`: the deployment is no longer running that version.
 */
export type StartOutcome = 'created' | 'exists' | 'busy' | 'stale'

/**
 * The outcome of starting a manual run from an owner’s act.
 * - `replayed`: the act’s nonce was already used.
 * - `busy`: the deployment allows only one run at a time and another has not ended, or the item that the run retries is not open.
 * - `exists`: the call has already been signed again.
 * - `stale`: the deployment is no longer running that version.
 */
export type ManualRunOutcome = 'created' | 'replayed' | 'busy' | 'exists' | 'stale'

/** The rate limits on starting runs, across all processes. A run counts towards the minute of its `atMs`. */
export interface StartLimits {
  /** The webhook trigger’s own limit of runs per minute. */
  perTrigger: number
  perDeployment: number
  perOwner: number
  /**
   * The number of waiting runs in the installation at which new ones are refused. A deployment that has less than 1% of it waiting is only
   * refused at twice this number. Unlimited when absent.
   */
  maxBacklog?: number
  /** The number of a deployment’s runs that may wait for their turn. Unlimited when absent. */
  maxQueue?: number
}

/** The limit that kept a run from being stored. */
export type LimitReached = 'trigger_limit' | 'deployment_limit' | 'owner_limit' | 'backlog_limit' | 'queue_limit'

/** Creates the runs that requests ask for, within their limits. */
export interface RunStarts {
  /** Starts a manual run at most once per act. `message` is the text that the owner signed. Only `created` consumes the act’s nonce. */
  pressRun(run: NewRun & { act: SignedAct }, message: string, limits?: StartLimits): Promise<ManualRunOutcome | LimitReached>
  /**
   * Starts a run if the deployment is still running the run’s version. With `limits`, a stored run is counted against them; a duplicate is
   * neither counted nor refused.
   */
  startRun(run: NewRun, limits?: StartLimits): Promise<StartOutcome | LimitReached>
}

/** A request to start a run. */
interface Start {
  run: NewRun
  limits: StartLimits | undefined
  /** For a manual run, the text that its owner signed. */
  message?: string
}

const LIMITS = ['trigger_limit', 'deployment_limit', 'owner_limit', 'backlog_limit', 'queue_limit'] as const
const startedSchema = z.enum(['created', 'exists', 'busy', 'stale', ...LIMITS])
export const manualOutcomeSchema = z.enum(['created', 'replayed', 'busy', 'exists', 'stale', ...LIMITS])

/** How long a count of the backlog is reused. The limit can be exceeded by the runs that other processes store in this time. */
const BACKLOG_TTL_MS = 1_000

/**
 * Implements `RunStarts`. Concurrent requests are batched by group commit, so they use at most two
 * connections under any load.
 */
export function createRunStarts(sql: Sql): RunStarts {
  let backlog = { counted: 0, storedSince: 0, countedMs: Number.NEGATIVE_INFINITY }

  /** Returns an estimate of the backlog, or null if Postgres must count it. */
  function cachedBacklog(starts: readonly Start[], atMs: number): number | null {
    const { counted, storedSince, countedMs } = backlog
    if (Math.abs(atMs - countedMs) >= BACKLOG_TTL_MS) return null
    const max = Math.min(...starts.map(({ limits }) => limits?.maxBacklog ?? Number.POSITIVE_INFINITY))
    // The estimate ignores the runs that engines have started since, so only a new count may find that the limit has been reached.
    return counted < max && counted + storedSince + starts.length > max ? null : counted + storedSince
  }

  const start = groupCommit<Start, string>({
    async write(starts) {
      const atMs = Math.max(...starts.map(({ run }) => run.atMs))
      const [row] = await sql.ask<{ outcomes: string[]; counted_backlog: number | null }>(
        'start_runs',
        'select outcomes, counted_backlog from start_runs($1::jsonb, $2::int)',
        [toStorableJson(starts), cachedBacklog(starts, atMs)],
      )
      if (!row) return []
      if (row.counted_backlog !== null) backlog = { counted: row.counted_backlog, storedSince: 0, countedMs: atMs }
      backlog.storedSince += row.outcomes.filter((outcome) => outcome === 'created').length
      return row.outcomes
    },
    orderOf: ({ run }) => run.deployment,
  })
  return {
    startRun: async (run, limits) => startedSchema.parse(await start({ run, limits })),
    pressRun: async (run, message, limits) => manualOutcomeSchema.parse(await start({ run, limits, message })),
  }
}
