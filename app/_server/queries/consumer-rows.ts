import { type Consumer, consumerSchema } from '@/engine/core'
import type { Database } from '../database'

/** Returns what reads the feeds of these deployments, for those whose owners have said so. */
export async function findConsumers(db: Database, ids: readonly string[]): Promise<Map<string, Consumer>> {
  const rows = ids.length === 0 ? [] : await db.feedConsumer.findMany({ where: { deploymentId: { in: [...ids] } } })
  return new Map(rows.map(({ deploymentId, consumer }) => [deploymentId, consumerSchema.parse(consumer)]))
}
