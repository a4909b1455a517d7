import { workflowId } from '@/app/_schemas'
import { canonicalJson, Fault } from '@/bricks/kit'
import { emptyGraph, type Graph, migrateGraph } from '@/engine/core'
import { Prisma } from '@/prisma/client/client'
import { authorize } from '../access/authorize'
import { callerOf } from '../access/caller'
import { hiddenWorkflows } from '../access/hidden'
import { redactReply } from '../access/redact'
import type { RequestWithHeaders } from '../access/roles'
import { catalogue } from '../catalogue'
import { type Database, database, type Transaction } from '../database'
import { pageOf, readCursor } from '../http/pagination'
import { Refusal } from '../http/problem'
import type { Call, Reply } from '../http/use-case'
import { newId } from '../new-id'
import { readRevisions, readSummaries, workflowUnknown } from '../queries/workflow-rows'
import { countWorkflows, matching, readTags, searchColumnsOf } from '../queries/workflow-search'
import { readStoredGraph } from '../stored-graph'
import { readTemplateSource } from '../templates/templates'
import { eraseExpired, RETENTION_MS, withinRetentionFilter } from './deleted-workflows'
import { findUniqueName } from './unique-name'

/** How long a repeated request to create a workflow is recognised. The limit lets the lookup use an index. */
const RETRY_WINDOW_MS = 86_400_000

/** Lists workflows that are not deleted. */
export async function listWorkflows(
  { query: { limit, before, ...wanted } }: Call<'listWorkflows'>,
  request: RequestWithHeaders,
): Reply<'listWorkflows'> {
  const db = database()
  const after = before === undefined ? undefined : readCursor(before, workflowId)
  const visibleFilter = Prisma.sql`w.id <> all(${await hiddenWorkflows(request)}::text[])`
  const found = Prisma.sql`${matching(wanted)} and ${visibleFilter}`
  const older = after ? Prisma.sql`and (w.updated_ms, w.id) < (${after.atMs}, ${after.id})` : Prisma.empty
  const [rows, total, tags] = await Promise.all([
    readSummaries(db, Prisma.sql`${found} ${older}`, limit === undefined ? undefined : limit + 1),
    countWorkflows(db, found),
    readTags(db, visibleFilter),
  ])
  const { page, cursor } = pageOf(rows, limit, ({ updatedMs }) => updatedMs)
  return { workflows: page, cursor, total, tags }
}

/** Creates a workflow from a graph, from a template, or empty. Its creator becomes its admin. */
export async function createWorkflow(
  { body: { name, graph, template, numbered, saveId } }: Call<'createWorkflow'>,
  request: RequestWithHeaders,
): Reply<'createWorkflow'> {
  const source = graph ?? (template === undefined ? emptyGraph() : await readTemplateSource(template))
  const wanted = name ?? (source.name.trim() || 'Untitled')
  const { member } = await callerOf(request)
  // The idempotency key has a prefix, so that it cannot collide with those of other members or of later saves.
  const key = saveId === undefined ? null : `create ${member?.id ?? ''} ${saveId}`
  await eraseExpired()
  const nowMs = Date.now()
  const { id } = await database().$transaction(async (tx) => {
    const created = key === null ? null : await findCreated(tx, key, member?.id, nowMs)
    if (created) return created
    const named: Graph = { ...source, name: numbered ? await findUniqueName(tx, wanted) : wanted }
    return tx.workflow.create({
      data: {
        id: newId(),
        ...searchColumnsOf(named),
        revision: 1,
        createdMs: nowMs,
        updatedMs: nowMs,
        roles: { create: member ? [{ memberId: member.id, role: 'admin' }] : [] },
        revisions: { create: { n: 1, graph: named, createdMs: nowMs, saveId: key } },
      },
      select: { id: true },
    })
  })
  return readWorkflow(database(), id)
}

/** Finds the workflow that a request created, if its creator is still its admin. The lock makes a retry wait for a slow first request. */
async function findCreated(tx: Transaction, saveId: string, memberId: string | undefined, nowMs: number) {
  await tx.$executeRaw`select pg_advisory_xact_lock(hashtext(${saveId}))`
  return tx.workflow.findFirst({
    where: {
      updatedMs: { gte: nowMs - RETRY_WINDOW_MS },
      deletedMs: null,
      revisions: { some: { n: 1, saveId } },
      ...(memberId === undefined ? {} : { roles: { some: { memberId, role: 'admin' } } }),
    },
    select: { id: true },
  })
}

/** Returns a workflow with its newest graph. */
export async function getWorkflow({ params: { id } }: Call<'getWorkflow'>): Reply<'getWorkflow'> {
  await requireNotDeleted(database(), id)
  return readWorkflow(database(), id)
}

/** Saves the next revision. The workflow’s row is locked, so the second of two saves based on the same revision is rejected as stale. */
export async function saveWorkflow({ params: { id }, body: { revision, graph, saveId } }: Call<'saveWorkflow'>): Reply<'saveWorkflow'> {
  return database().$transaction(async (tx) => {
    await tx.$queryRaw`select 1 from workflow where id = ${id} for update`
    const workflow = await requireNotDeleted(tx, id)
    const saved = (n: number, updatedMs: number) => ({ id, name: workflow.name, revision: n, updatedMs })
    const repeated =
      saveId === undefined ? null : await tx.revision.findUnique({ where: { workflowId_saveId: { workflowId: id, saveId } } })
    if (repeated) return saved(repeated.n, Number(repeated.createdMs))
    const newest = await tx.revision.findUniqueOrThrow({ where: { workflowId_n: { workflowId: id, n: workflow.revision } } })
    const current = readStoredGraph(newest.graph)
    if (canonicalJson(current) === canonicalJson(migrateGraph(graph, catalogue)))
      return saved(workflow.revision, Number(workflow.updatedMs))
    if (revision !== workflow.revision)
      throw new Refusal(
        'stale_revision',
        `Your edits are based on revision ${revision}, but revision ${workflow.revision} has been saved since.`,
        'Compare with the current revision and save again based on it, or save your edits as a copy.',
        { current: { revision: workflow.revision, updatedMs: Number(workflow.updatedMs), graph: current } },
      )
    const n = workflow.revision + 1
    const nowMs = Date.now()
    const { name, ...searchColumns } = searchColumnsOf(graph)
    await tx.revision.create({ data: { workflowId: id, n, graph, saveId: saveId ?? null, createdMs: nowMs } })
    await tx.workflow.update({ where: { id }, data: { revision: n, name, ...searchColumns, updatedMs: nowMs } })
    return { id, name, revision: n, updatedMs: nowMs }
  })
}

/** Soft-deletes a workflow. Repeating the request changes nothing. */
export async function deleteWorkflow({ params: { id } }: Call<'deleteWorkflow'>): Reply<'deleteWorkflow'> {
  const workflow = await findWorkflow(database(), id)
  const deletedMs = Number(workflow.deletedMs ?? Date.now())
  await eraseExpired()
  await database().workflow.updateMany({ where: { id, deletedMs: null }, data: { deletedMs, keptUntilMs: deletedMs + RETENTION_MS } })
  return { id, deletedMs }
}

/** Restores a deleted workflow. */
export async function restoreWorkflow({ params: { id } }: Call<'restoreWorkflow'>): Reply<'restoreWorkflow'> {
  const { count } = await database().workflow.updateMany({
    where: { id, ...withinRetentionFilter() },
    data: { deletedMs: null, keptUntilMs: null },
  })
  if (count === 0) throw workflowUnknown(id)
  return readWorkflow(database(), id)
}

/** Lists revisions, newest first, with the deployments that run them. */
export async function listRevisions({ params: { id }, query }: Call<'listRevisions'>): Reply<'listRevisions'> {
  await findWorkflow(database(), id)
  return readRevisions(database(), id, query)
}

/** Returns one revision’s graph. */
export async function getRevision({ params: { id, n } }: Call<'getRevision'>): Reply<'getRevision'> {
  const row = await database().revision.findFirst({ where: { workflowId: id, n, workflow: withinRetentionFilter() } })
  if (!row) throw unknownRevision(n)
  return { n, label: row.label, createdMs: Number(row.createdMs), graph: readStoredGraph(row.graph) }
}

/** Sets or removes a revision’s label. */
export async function labelRevision({ params: { id, n }, body: { label } }: Call<'labelRevision'>): Reply<'labelRevision'> {
  const { count } = await database().revision.updateMany({ where: { workflowId: id, n }, data: { label } })
  if (count === 0) throw unknownRevision(n)
  return { n, label }
}

/** The newest graph of a workflow that is not deleted. */
export async function newestGraph(id: string): Promise<Graph> {
  const { revision } = await requireNotDeleted(database(), id)
  const { graph } = await database().revision.findUniqueOrThrow({ where: { workflowId_n: { workflowId: id, n: revision } } })
  return readStoredGraph(graph)
}

/** Returns a workflow for server rendering of its page, or undefined if the caller gets none. The page then shows the API’s reason. */
export async function workflowToShow(id: string, request: RequestWithHeaders) {
  try {
    await authorize('getWorkflow', request, `workflow:${workflowId.parse(id)}`)
    await requireNotDeleted(database(), id)
    return await redactReply('getWorkflow', await readWorkflow(database(), id), request)
  } catch {
    return undefined
  }
}

async function readWorkflow(db: Database, id: string) {
  const [summary] = await readSummaries(db, Prisma.sql`w.id = ${id}`)
  if (!summary) throw workflowUnknown(id)
  const { graph } = await db.revision.findUniqueOrThrow({ where: { workflowId_n: { workflowId: id, n: summary.revision } } })
  return { ...summary, graph: readStoredGraph(graph) }
}

async function findWorkflow(db: Database | Transaction, id: string) {
  const workflow = await db.workflow.findFirst({ where: { id, ...withinRetentionFilter() } })
  if (!workflow) throw workflowUnknown(id)
  return workflow
}

async function requireNotDeleted(db: Database | Transaction, id: string) {
  const workflow = await findWorkflow(db, id)
  if (workflow.deletedMs === null) return workflow
  throw new Refusal('workflow_deleted', `“${workflow.name}” was deleted.`, 'Restore it under Workflows, Deleted.', { name: workflow.name })
}

const unknownRevision = (n: number): Fault =>
  new Fault('revision_unknown', `The workflow has no revision ${n}.`, {
    remedy: 'Choose a revision from the workflow’s list of revisions.',
  })
