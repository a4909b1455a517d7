import * as z from 'zod'
import { type ClearSafes, SAFE_WATCH_CHECK, type SafeWatch } from '../../../protocol/health/safe-watch'
import { deploymentStatusSchema } from '../../../protocol/record/statuses'
import type { Database } from '../client'
import { hex } from '../column-schemas'

const clearSchema = z.object({ sinceMs: z.number(), confirmMs: z.number().nullable() })
const watchesSchema = z.array(
  z.object({
    id: hex,
    chain: z.string(),
    status: deploymentStatusSchema,
    sinceMs: z.coerce.number(),
    clear: clearSchema.nullable(),
    hasProblems: z.boolean(),
  }),
)

/** Reads where deployments have used Safes, and stores where nothing is left of that. */
export interface SafeWatchStore {
  /** Lists each deployment’s chains with a Safe. They come from its signed versions, so they include those of earlier releases. */
  safeWatches(): Promise<SafeWatch[]>
  saveClearSafes(watch: Pick<SafeWatch, 'id' | 'chain'>, clear: ClearSafes | null): Promise<void>
}

/** Implements `SafeWatchStore` in Postgres. */
export const createSafeWatchStore = (db: Database): SafeWatchStore => ({
  safeWatches: async () =>
    watchesSchema.parse(
      await db.$queryRaw`select d.id, used.chain, d.status,
          greatest(d.updated_ms, (select (restore->>'restoredMs')::numeric::bigint from instance limit 1)) as "sinceMs",
          (select jsonb_build_object('sinceMs', since_ms, 'confirmMs', confirm_ms) from clear_safes c
            where c.deployment_id = d.id and c.chain = used.chain) as clear,
          exists (select from health_check h where h.deployment_id = d.id
            and h.problems @> jsonb_build_array(jsonb_build_object('check', ${SAFE_WATCH_CHECK}::text, 'chain', used.chain))) as "hasProblems"
        from (select distinct v.deployment_id, target->>'chain' as chain from deployment_version v,
          jsonb_path_query(v.signed_act, '$.act.terms.targets.*[*] ? (@.contract == "safe")') target) used
        join deployment d on d.id = used.deployment_id`,
    ),
  async saveClearSafes({ id: deploymentId, chain }, clear) {
    const key = { deploymentId, chain }
    if (clear) await db.clearSafes.upsert({ where: { deploymentId_chain: key }, create: { ...key, ...clear }, update: clear })
    else await db.clearSafes.deleteMany({ where: key })
  },
})
