import { workflowId } from '@/app/_schemas'
import { callerOf } from '../access/caller'
import { hiddenWorkflows } from '../access/hidden'
import { workflowRoles } from '../access/roles'
import { database } from '../database'
import { pageOf, readCursor } from '../http/pagination'
import type { Call, Reply } from '../http/use-case'

/** How long a deleted workflow can be restored. */
export const RETENTION_MS = 30 * 86_400_000
/** The `kept_until_ms` of an erased workflow. Its row remains, because it holds the roles for its deployments. */
const ERASED = 0
const ERASE_BATCH_SIZE = 50

/**
 * Prisma filter: workflows that are not permanently deleted. Those deleted by releases that never erased workflows have no `keptUntilMs`.
 */
export const withinRetentionFilter = () => ({ OR: [{ keptUntilMs: null }, { keptUntilMs: { gt: Date.now() } }] })

/** Lists the deleted workflows that can be restored, last deleted first. */
export async function listDeletedWorkflows(
  { query: { limit, before } }: Call<'listDeletedWorkflows'>,
  request: Request,
): Reply<'listDeletedWorkflows'> {
  const after = before === undefined ? undefined : readCursor(before, workflowId)
  const older = after ? { OR: [{ deletedMs: { lt: after.atMs } }, { deletedMs: after.atMs, id: { lt: after.id } }] } : {}
  const rows = await database().workflow.findMany({
    where: { deletedMs: { not: null }, id: { notIn: await hiddenWorkflows(request) }, AND: [withinRetentionFilter(), older] },
    orderBy: [{ deletedMs: 'desc' }, { id: 'desc' }],
    ...(limit === undefined ? {} : { take: limit + 1 }),
  })
  const { page, cursor } = pageOf(rows, limit, ({ deletedMs }) => Number(deletedMs))
  const ids = page.map(({ id }) => id)
  const roles = await workflowRoles(await callerOf(request), ids)
  const workflows = page.map(({ id, name, deletedMs, keptUntilMs }) => ({
    id,
    name,
    deletedMs: Number(deletedMs),
    keptUntilMs: keptUntilMs === null ? null : Number(keptUntilMs),
    role: roles.get(id) ?? 'viewer',
  }))
  return { workflows, cursor }
}

/** Erases a batch of the deleted workflows that have expired, except for their deployed revisions. One that a proposal names waits for it. */
export async function eraseExpired(): Promise<void> {
  await database().$transaction(async (tx) => {
    const rows = await tx.$queryRaw<{ id: string }[]>`select id from workflow
      where kept_until_ms > ${ERASED} and kept_until_ms <= ${Date.now()}
        and not exists (select from proposal where workflow_id = workflow.id and expiry_ms > ${Date.now()})
      limit ${ERASE_BATCH_SIZE} for update skip locked`
    const ids = rows.map(({ id }) => id)
    if (ids.length === 0) return
    await tx.$executeRaw`delete from revision r where r.workflow_id = any(${ids}) and not exists (
      select from deployment d join deployment_version v on v.deployment_id = d.id where d.workflow_id = r.workflow_id and v.revision = r.n)`
    await tx.workflow.deleteMany({ where: { id: { in: ids }, deployments: { none: {} } } })
    await tx.workflow.updateMany({ where: { id: { in: ids } }, data: { keptUntilMs: ERASED, summary: '', tags: [] } })
  })
}
