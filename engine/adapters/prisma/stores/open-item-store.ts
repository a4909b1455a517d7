import type { Hex } from 'viem'
import * as z from 'zod'
import { FENCE_KEY } from '../../../protocol/health/open-items'
import { FIRST_OWN_SLOT } from '../../../protocol/payments/payment'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'
import { CHANGED_CAUSES } from '../queries/open-item-causes'

/** One open item, or all that a list has shown: the `total` items that opened until `openedUntilMs`. */
export type OpenItemSelection = { runId: string; slot: number; resume?: true | undefined } | { openedUntilMs: number; total: number }

/** Closes open items for their owner, and finds those that need an alert. The run store opens and supersedes them. */
export interface OpenItemStore {
  /** Returns how many items it dismissed, or null, and dismisses none, if the selection covers more than its `total`. */
  dismissOpenItems(deployment: Hex, selection: OpenItemSelection, atMs: number): Promise<number | null>
  /** Returns the running deployments in which a cause has got its first open item, or lost its last, since their incidents were recorded. */
  changedOpenItems(): Promise<Hex[]>
  /** Returns the open items with this key that any of `deployments` has. */
  openItemsWithKey(deployments: readonly Hex[], key: string): Promise<{ id: Hex; run: Hex; slot: number }[]>
}

const idsSchema = z.array(z.object({ id: hex }))
const itemsSchema = z.array(z.object({ id: hex, run: hex, slot: z.int() }))
const placesSchema = z.array(z.object({ run: hex, slot: z.int(), key: z.string().nullable() }))

const placesOf = (items: z.output<typeof placesSchema>) =>
  Prisma.sql`select * from unnest(${items.map(({ run }) => run)}::text[], ${items.map(({ slot }) => slot)}::int[])`

/** Implements `OpenItemStore` in Postgres. */
export const createOpenItemStore = (db: Database): OpenItemStore => ({
  dismissOpenItems: (deployment, selection, atMs) =>
    db.$transaction(async (tx) => {
      // Items do not open in the order of their runs, so they are selected by time. An engine takes that time before it commits, so an unseen
      // item can still have an earlier one. Comparing the total detects that.
      const [filter, total] =
        'runId' in selection
          ? [Prisma.sql`run_id = ${selection.runId} and slot = ${selection.slot}`, 1]
          : [Prisma.sql`opened_ms <= ${selection.openedUntilMs}`, selection.total]
      const stored = placesSchema.parse(
        await tx.$queryRaw`select run_id as run, slot, key from open_item
          where deployment_id = ${deployment} and closed_ms is null and ${filter} order by run_number, slot for no key update`,
      )
      await tx.$executeRaw`select lock_payments(${deployment})`
      const payments = placesSchema.parse(
        await tx.$queryRaw`select run_id as run, slot, key from current_open_item
          where deployment_id = ${deployment} and ${filter} and (run_id, slot) in (
            select item_run_id, item_slot from payment where deployment_id = ${deployment} and item_slot >= ${FIRST_OWN_SLOT})`,
      )
      if (stored.length + payments.length > total) return null
      const closed = stored.filter(({ key }) => key !== FENCE_KEY)
      await tx.$executeRaw`update open_item set closed_ms = ${atMs}, closed_as = 'dismissed' where (run_id, slot) in (${placesOf(closed)})`
      await tx.$executeRaw`update payment
        set dismissed_ms = ${atMs}, item_run_id = null, item_run_number = null, item_slot = null, opened_ms = null
        where (item_run_id, item_slot) in (${placesOf(payments)})`
      return closed.length + payments.length
    }),
  async openItemsWithKey(deployments, key) {
    return itemsSchema.parse(
      await db.$queryRaw`select deployment_id as id, run_id as run, slot from open_item
        where deployment_id = any(${deployments}::text[]) and closed_ms is null and key = ${key}`,
    )
  },
  async changedOpenItems() {
    const rows = await db.$queryRaw(CHANGED_CAUSES)
    return idsSchema.parse(rows).map(({ id }) => id)
  },
})
