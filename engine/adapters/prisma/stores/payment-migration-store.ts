import * as z from 'zod'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { PAYMENTS_ITEM_KEY } from '../../../protocol/settle/safe-batch/item-keys'
import type { Database } from '../client'
import { hex } from '../column-schemas'

const itemSchema = z.object({
  run: hex,
  slot: z.int(),
  key: z.string().nullable(),
  cause: z.string().nullable(),
  reason: z.string(),
  remedy: z.string(),
  openedMs: z.number(),
  hasLaterRun: z.boolean(),
})
export type UnmigratedItem = z.output<typeof itemSchema>

/** The storage of the one-time migration in `runtime/migrations/payments/`. */
export interface PaymentMigrationStore {
  hasPaymentsToMigrate(): Promise<boolean>
  finishPaymentMigration(): Promise<void>
  /** Returns the open items of failed Safe reports and runs that have no payments, or still list ids in their key. The newest comes first. */
  unmigratedItems(): Promise<UnmigratedItem[]>
  /** Stores an item’s new key and remedy. Returns false if it is no longer open. */
  updateMigratedItem(item: Pick<UnmigratedItem, 'run' | 'slot' | 'key' | 'remedy'>): Promise<boolean>
}

/** Implements `PaymentMigrationStore` in Postgres. */
export const createPaymentMigrationStore = (db: Database): PaymentMigrationStore => ({
  hasPaymentsToMigrate: async () => (await db.$queryRaw<unknown[]>`select id from instance where has_payments_to_migrate`).length > 0,
  async finishPaymentMigration() {
    await db.$executeRaw`update instance set has_payments_to_migrate = false`
  },
  unmigratedItems: async () =>
    z.array(itemSchema).parse(
      await db.$queryRaw`select run_id as run, slot, key, cause, reason, remedy, opened_ms::float8 as "openedMs",
          exists (select from run where deployment_id = o.deployment_id and number > o.run_number) as "hasLaterRun"
        from open_item o where closed_ms is null and (key ~ '^safe/.*/fault/[0-9a-f,]+$'
          or receiver = ${SAFE_CALLS_ADDRESS} and key is distinct from ${PAYMENTS_ITEM_KEY}
            and (key like 'safe/%/items/%' or not exists (select from payment where item_run_id = o.run_id and item_slot = o.slot)))
        order by run_number desc, slot`,
    ),
  async updateMigratedItem({ run: runId, slot, key, remedy }) {
    const { count } = await db.openItem.updateMany({ where: { runId, slot, closedMs: null }, data: { key, remedy } })
    return count > 0
  },
})
