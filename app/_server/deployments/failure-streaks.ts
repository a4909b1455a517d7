import * as z from 'zod'
import { describeStreak } from '@/app/_features/runs/status-labels'
import { type DeploymentHealth, failureStatusSchema } from '@/app/_schemas'
import type { Database } from '../database'

const streakSchema = z.object({ id: z.string(), runs: z.int(), statuses: z.array(failureStatusSchema) })
type Streak = z.output<typeof streakSchema>

/**
 * Finds which statuses the runs of each deployment’s failure streak have, newest first. A mined run counts with the end that it will have.
 * For a deployment of which only some feeds fail, it is the status of the last run.
 */
export async function findFailureStreaks(db: Database, ids: readonly string[]): Promise<Map<string, Streak>> {
  const streaks = streakSchema.array().parse(
    await db.$queryRaw`select f.deployment_id as id, f.runs, array(
        select ended.status from unnest(${failureStatusSchema.options}::text[]) as ended(status)
        cross join lateral (
          select greatest(
            (select number from run where deployment_id = f.deployment_id and status = ended.status order by created_ms desc limit 1),
            (select number from run where deployment_id = f.deployment_id and status = 'settling' and mined_end = ended.status
              order by created_ms desc limit 1)) as number
        ) as newest
        where newest.number >= f.first_run_number order by newest.number desc limit f.runs
      ) as statuses
      from (
        select deployment_id, runs, first_run_number from failing
        union all select deployment_id, 1, last_run_number from failing_feeds ff where not exists (select from failing where deployment_id = ff.deployment_id)
      ) f where f.deployment_id = any(${[...ids]})`,
  )
  return new Map(streaks.map((streak) => [streak.id, streak]))
}

/** Adds a streak’s statuses to a deployment’s health, and names them in its problem. The engine only counts the streak’s runs. */
export function withFailureStreak(health: DeploymentHealth, streak: Streak | undefined): DeploymentHealth {
  if (!streak || health.lastOutcome !== 'failed') return health
  const { problem } = health
  const message = `${describeStreak(streak.statuses, streak.runs)}.`
  return { ...health, failureStatuses: streak.statuses, problem: problem?.cause === 'runs_failing' ? { ...problem, message } : problem }
}
