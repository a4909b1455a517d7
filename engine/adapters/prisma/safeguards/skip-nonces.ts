// The ids of manual runs and deployments derive from their owner’s nonce, so a restored database must not suggest a nonce that was used
// after the backup. Only the suggestion rises: a lost act that is submitted again is accepted, and keeps its id.
// A failover can lose acts in the same way.
// A restore runs these queries before any migration, so they must work on the schema of every release.

import * as z from 'zod'
import type { RestoreRecord } from '../../../protocol/health/restore'
import type { Query } from './query'

/** The period whose acts may be lost. */
type Gap = Pick<RestoreRecord, 'backupMs' | 'restoredMs'>

const noncesSchema = z.array(z.object({ nonce: z.int().nullable() }))
const readNonce = async (query: Query, sql: string): Promise<number> => noncesSchema.parse(await query(sql))[0]?.nonce ?? 0

/**
 * The count grows with the backup’s age, so a second restore of one backup also skips what the first copy has used. It grows with the square
 * root, about 30,000 for a day and 560,000 for a year, so that an old backup does not use up `NONCE_WINDOW`.
 */
const countSkippedNonces = ({ backupMs, restoredMs }: Gap): number =>
  1_000 + Math.ceil(100 * Math.sqrt(Math.max(restoredMs - backupMs, 0) / 1_000))

/** Returns the lowest nonce that is suggested to any owner, including those that a restore or a failover has lost. */
export const readFirstNonce = (query: Query): Promise<number> =>
  readNonce(
    query,
    `select greatest((fields #>> '{restore,firstNonce}')::int, (fields ->> 'failover_nonce')::int) as nonce
      from instance i, to_jsonb(i) as fields`,
  )

/** Raises the next nonce of every owner in a restored or promoted database, and returns the new result of `readFirstNonce` for the caller to store. */
export async function skipLostNonces(query: Query, gap: Gap): Promise<number> {
  const [first, count] = [await readFirstNonce(query), countSkippedNonces(gap)]
  const columns = await query(`select 1 as found from pg_attribute where attrelid = 'owner'::regclass and attname = 'min_nonce'`)
  // The first releases have no bound for each owner, so all owners skip as many more nonces as there are acts.
  if (columns.length === 0) return count + (await readNonce(query, 'select count(*)::int as nonce from owner_act'))
  // Anyone can sign an act with the column’s highest value, which must not make the restore fail.
  await query(
    `update owner o set min_nonce = least(2147483647,
      $2::int + greatest($1::int, min_nonce, (select max(nonce)::bigint + 1 from owner_act where owner_key = o.key)))`,
    [first, count],
  )
  return first + count
}
