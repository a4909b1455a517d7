import * as z from 'zod'
import { openItemListSchema } from '@/app/_schemas'
import { requireOwnerOfRuns } from '../access/owner-session'
import { database } from '../database'
import { pageOf, readCursor } from '../http/pagination'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'
import { deploymentUnknown } from '../queries/deployment-rows'

const MAX_RUN_NUMBER = 2 ** 31 - 1
/** A cursor holds a run’s number and a slot. It cannot hold a sign, so the slot is stored plus one. */
const cursorSlotSchema = z.string().regex(/^\d{1,7}$/)

function olderThan(cursor: string) {
  const { atMs, id } = readCursor(cursor, cursorSlotSchema)
  const runNumber = Math.min(Number(atMs), MAX_RUN_NUMBER)
  return { runNumber: { lte: runNumber }, OR: [{ runNumber: { lt: runNumber } }, { slot: { lt: Number(id) - 1 } }] }
}

/** Lists a deployment’s open items, newest run first. @throws {Fault} `deployment_unknown`. */
export async function listOpenItems({ params: { id }, query: { limit, before } }: Call<'listOpenItems'>): Reply<'listOpenItems'> {
  const db = database()
  if ((await db.deployment.count({ where: { id } })) === 0) throw deploymentUnknown(id)
  const open = { deploymentId: id, closedMs: null }
  // The total is read before the page, so that dismissing all of it closes no item that opened in between.
  const { _count: total, _max: newest } = await db.openItem.aggregate({ where: open, _count: true, _max: { openedMs: true } })
  const rows = await db.openItem.findMany({
    where: { ...open, ...(before !== undefined && olderThan(before)) },
    orderBy: [{ runNumber: 'desc' }, { slot: 'desc' }],
    take: limit + 1,
  })
  const positioned = rows.map((row) => ({ ...row, id: String(row.slot + 1) }))
  const { page, cursor } = pageOf(positioned, limit, ({ runNumber }) => runNumber)
  const items = page.map(({ chain, receiver, validUntilMs, openedMs, ...item }) => ({
    ...item,
    target: chain === null || receiver === null ? null : { chain, receiver },
    validUntilMs: validUntilMs === null ? null : Number(validUntilMs),
    openedMs: Number(openedMs),
  }))
  return openItemListSchema.parse({ items, cursor, total, openedUntilMs: Number(newest.openedMs ?? 0) })
}

/** Dismisses open items of one of the signed-in owner’s deployments. */
export async function dismissOpenItems({ params: { id }, body }: Call<'dismissOpenItems'>, request: Request): Reply<'dismissOpenItems'> {
  return { dismissed: await installation().dismissOpenItems(await requireOwnerOfRuns(request), id, body) }
}
