import { type Publication, publicationSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { unknownRun } from '@/engine/server'
import { Prisma, type Publication as Row } from '@/prisma/client/client'
import { database } from '../database'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'

export const MAX_LISTED_BUNDLES = 20

/** Formats a publication for the API. `runEndedMs` is its run’s current end time, or null for a bundle or a run in progress. */
const present = (row: Row, runEndedMs: bigint | null): Publication =>
  publicationSchema.parse({
    ...row,
    nextMs: Number(row.nextMs),
    updatedMs: Number(row.updatedMs),
    isOutdated: row.runEndedMs !== runEndedMs,
  })

const hasStore = (ownerKey: string) => installation().hasPublishingStore(`0x${ownerKey.slice(2)}`)

/** Lists the publications of a run’s evidence, newest first. @throws {Fault} `run_unknown`. */
export async function listRunPublications({ params: { id } }: Pick<Call<'listRunPublications'>, 'params'>): Reply<'listRunPublications'> {
  const db = database()
  const run = await db.run.findUnique({
    where: { id },
    select: { deploymentId: true, endedMs: true, deployment: { select: { ownerKey: true } } },
  })
  if (!run) throw await unknownRun(database(), id)
  const rows = await db.publication.findMany({ where: { deploymentId: run.deploymentId, subject: id }, orderBy: { updatedMs: 'desc' } })
  return { hasStore: await hasStore(run.deployment.ownerKey), publications: rows.map((row) => present(row, run.endedMs)) }
}

/**
 * Returns a deployment’s published bundles and the state of its queue. The reply contains no URI of published evidence. @throws {Fault}
 * `deployment_unknown`.
 */
export async function getPublishing({ params: { id } }: Pick<Call<'getPublishing'>, 'params'>): Reply<'getPublishing'> {
  const db = database()
  const deployment = await db.deployment.findUnique({ where: { id }, select: { ownerKey: true } })
  if (!deployment) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Check the list of deployments.' })
  const auto = await db.autoPublish.findUnique({ where: { deploymentId: id } })
  const bundles = await db.publication.findMany({
    where: { deploymentId: id, kind: 'bundle' },
    orderBy: [{ version: 'desc' }, { updatedMs: 'desc' }],
    take: MAX_LISTED_BUNDLES,
  })
  const counts = await db.publication.groupBy({ by: ['status'], where: { deploymentId: id, uri: '' }, _count: true })
  const countOf = (status: string) => counts.find((group) => group.status === status)?._count ?? 0
  return {
    hasStore: await hasStore(deployment.ownerKey),
    everyRun: auto !== null,
    bundles: bundles.map((row) => present(row, null)),
    pending: countOf('pending'),
    failed: countOf('failed'),
    lastProblem: counts.length === 0 ? null : await lastProblemOf(id),
    overflowMs: auto?.overflowMs ? Number(auto.overflowMs) : null,
  }
}

async function lastProblemOf(deploymentId: string) {
  const db = database()
  const row = await db.publication.findFirst({
    where: { deploymentId, uri: '', problem: { not: Prisma.DbNull } },
    orderBy: { updatedMs: 'desc' },
  })
  const publication = row && present(row, null)
  if (!publication || publication.status === 'published' || !publication.problem) return null
  const run = await db.run.findUnique({ where: { id: publication.subject }, select: { id: true, number: true } })
  return { ...publication.problem, run: run && { id: `0x${run.id.slice(2)}` as const, number: run.number } }
}
