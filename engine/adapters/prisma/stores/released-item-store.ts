import * as z from 'zod'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import type { Database } from '../client'
import { hex } from '../column-schemas'

const releasedReportSchema = z.object({
  run: hex,
  slot: z.int(),
  key: z.string().nullable(),
  cause: z.string().nullable(),
  reason: z.string(),
  remedy: z.string(),
  openedMs: z.number(),
  hasLaterRun: z.boolean(),
})
export type ReleasedReport = z.output<typeof releasedReportSchema>

/** Finds and updates the open items of failed Safe reports that releases up to 0.5.0 have stored without payments. */
export interface ReleasedItemStore {
  /** Returns those items, newest first. An item that has payments but still lists its ids in its key was adopted only in part. */
  releasedReports(): Promise<ReleasedReport[]>
  /** Stores an item’s new key and remedy. Returns false if it is no longer open. */
  updateReleasedReport(item: Pick<ReleasedReport, 'run' | 'slot' | 'key' | 'remedy'>): Promise<boolean>
}

/** Implements `ReleasedItemStore` in Postgres. */
export const createReleasedItemStore = (db: Database): ReleasedItemStore => ({
  releasedReports: async () =>
    z.array(releasedReportSchema).parse(
      await db.$queryRaw`select run_id as run, slot, key, cause, reason, remedy, opened_ms::float8 as "openedMs",
          exists (select from run where deployment_id = o.deployment_id and number > o.run_number) as "hasLaterRun"
        from open_item o where closed_ms is null and receiver = ${SAFE_CALLS_ADDRESS} and key is distinct from ${PAYMENTS_ITEM_KEY}
          and (key like 'safe/%/items/%' or not exists (select from payment where item_run_id = o.run_id and item_slot = o.slot))
        order by run_number desc, slot`,
    ),
  async updateReleasedReport({ run: runId, slot, key, remedy }) {
    const { count } = await db.openItem.updateMany({ where: { runId, slot, closedMs: null }, data: { key, remedy } })
    return count > 0
  },
})
