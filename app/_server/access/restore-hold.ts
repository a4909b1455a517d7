import { type RestoreRecord, restoreRecordSchema } from '@/engine/core'
import { database } from '../database'
import { Refusal } from '../http/problem'

/** Returns the installation’s last restore, or null if it was never restored. */
export const lastRestore = async (): Promise<RestoreRecord | null> =>
  restoreRecordSchema.nullable().parse((await database().instance.findFirst({ select: { restore: true } }))?.restore ?? null)

/** Leaves out the rows that came from the backup while a restored copy is on hold, because they may have been revoked since. */
export async function withoutHeld<Row extends { createdMs: bigint }>(rows: Row[]): Promise<Row[]> {
  const restore = rows.length > 0 ? await lastRestore() : null
  return restore?.state === 'held' ? rows.filter(({ createdMs }) => createdMs > restore.restoredMs) : rows
}

export const restoreHeldError = (): Refusal =>
  new Refusal(
    'restore_unconfirmed',
    'This installation was restored from a backup, and accepts no earlier API token or wallet until an admin confirms that.',
    'An admin can sign in with the access token or a link from “phat admin”, and confirm on the Admin page.',
  )
