import * as z from 'zod'
import { lostWorkRun } from '../../../protocol/record/lost-work'
import type { Transaction } from '../client'
import { toHex } from '../rows'
import { createRunIn } from '../stores/run-store'

const droppedSchema = z.array(z.object({ count: z.int(), first: z.string(), last: z.string(), version: z.int() }))

/** Empties a deployment’s queue of sightings, and leaves an open item that names their blocks. New blocks open none, because the next one replaces them. */
export async function dropSightings(tx: Transaction, id: string, cause: string, atMs: number): Promise<void> {
  const [dropped] = droppedSchema.parse(
    await tx.$queryRaw`with gone as (delete from sighting where deployment_id = ${id} and input is not null
        returning (input #>> '{block,number}')::bigint as block, input->>'kind' as kind)
      select count(*)::int as count, min(block)::text as first, max(block)::text as last, (select version from deployment where id = ${id})
      from gone where kind <> 'block' having count(*) > 0`,
  )
  if (!dropped) return
  const { count, first, last, version } = dropped
  const why = {
    code: 'events_dropped',
    reason: `${count === 1 ? 'A queued event' : `${count} queued events`} of blocks ${first} to ${last} started no run, because ${cause}.`,
    remedy: 'Check these blocks in an explorer, and do their work another way.',
  }
  await createRunIn(tx, lostWorkRun({ deployment: toHex(id), version, name: `dropped/${first}/${atMs}`, atMs }, why))
}
