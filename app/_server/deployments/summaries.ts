import type { DeploymentHealth } from '@/app/_schemas'
import { type Database, database } from '../database'
import { installation } from '../installation'
import { findConsumers } from '../queries/consumer-rows'
import { toSummaries } from '../queries/deployment-rows'
import { findUngranted } from '../safe-grants/find-ungranted'
import { findFailureStreaks, withFailureStreak } from './failure-streaks'
import { findForeignFeeds, withBlockage } from './foreign-feeds'
import { findGasSpent, splitSpending } from './gas-spent'
import { withOutdatedBricks } from './outdated-bricks'

/** Returns the health of deployments by id. An empty list needs no installation. */
export async function findHealth(ids: readonly string[]): Promise<ReadonlyMap<string, DeploymentHealth>> {
  if (ids.length === 0) return new Map()
  const [assessed, foreign, ungranted, streaks] = await Promise.all([
    installation().deploymentHealth(ids),
    findForeignFeeds(database(), ids),
    findUngranted(database(), ids),
    findFailureStreaks(database(), ids),
  ])
  return new Map(
    [...assessed].map(([id, health]) => [
      id,
      withBlockage(withFailureStreak(health, streaks.get(id)), foreign.get(id) ?? ungranted.get(id)),
    ]),
  )
}

/** Builds the summaries of deployments, in the order given. Pass `knownHealth` if their health has already been assessed. */
export async function summarize(
  db: Database,
  rows: Parameters<typeof toSummaries>[1],
  knownHealth?: ReadonlyMap<string, DeploymentHealth>,
) {
  const ids = rows.map(({ id }) => id)
  const [summaries, healthById, gas, recoveries, consumers] = await Promise.all([
    toSummaries(db, rows).then((stored) => withOutdatedBricks(db, stored)),
    knownHealth ?? findHealth(ids),
    findGasSpent(db, ids),
    ids.length > 0 ? installation().recoverability(ids) : undefined,
    findConsumers(db, ids),
  ])
  return summaries.map((summary) => {
    const health = healthById.get(summary.id)
    if (!health) throw new Error(`Deployment ${summary.id} has no health.`)
    const recovery = recoveries?.get(summary.id)
    const consumer = consumers.get(summary.id)
    return { ...summary, health, ...splitSpending(gas.get(summary.id) ?? []), ...(recovery && { recovery }), ...(consumer && { consumer }) }
  })
}
