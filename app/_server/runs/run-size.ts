import * as z from 'zod'
import { Prisma } from '@/prisma/client/client'
import type { Database } from '../database'

/** The most JSON that the web process validates and serializes itself. Many small numbers, the worst case, take about 50 ms. */
const MAX_INLINE_BYTES = 200_000
/** Replaying more recorded replies than this blocks a browser tab noticeably. */
export const LARGE_EVIDENCE_BYTES = 2_000_000

const resultSchema = z.tuple([z.object({ exceeds: z.boolean() })])

/** Whether the reply of `GET runs/{id}` is too large for the web process to build. */
export const isLargeReply = async (db: Database, run: string, withTraces: boolean): Promise<boolean> =>
  (await db.packedRun.count({ where: { runId: run, textBytes: { gt: MAX_INLINE_BYTES } } })) > 0 ||
  exceeds(
    db,
    MAX_INLINE_BYTES,
    Prisma.sql`select input as value from run where id = ${run}
      union all select data from event where run_id = ${run}
      union all select agreement from agreement where run_id = ${run}
      union all select body from observation where run_id = ${run}
      union all select trace from observation where run_id = ${run} and ${withTraces}::boolean`,
  )

/** Whether the requests and replies that a run’s workers recorded make its evidence large. */
export const hasLargeEvidence = (db: Database, run: string): Promise<boolean> => hasRecordingOver(db, run, LARGE_EVIDENCE_BYTES)

/** Whether the requests and replies that a run’s workers recorded are larger than `maxBytes` as JSON. A packed run has under 2 MB. */
export const hasRecordingOver = (db: Database, run: string, maxBytes: number): Promise<boolean> =>
  exceeds(db, maxBytes, Prisma.sql`select exchanges as value from observation where run_id = ${run}`)

/**
 * Whether the JSON text of some values is longer than `maxBytes` in total. Their stored size is known without reading them, but it may be
 * compressed a hundredfold. So it can only confirm an excess, and the text is measured otherwise.
 */
async function exceeds(db: Database, maxBytes: number, values: Prisma.Sql): Promise<boolean> {
  const [row] = resultSchema.parse(
    await db.$queryRaw`select case
      when (select sum(pg_column_size(value)) from (${values}) as stored) > ${maxBytes}::int then true
      else coalesce((select sum(octet_length(value::text)) from (${values}) as written), 0) > ${maxBytes}::int end as exceeds`,
  )
  return row.exceeds
}
