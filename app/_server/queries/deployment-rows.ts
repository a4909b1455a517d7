import * as z from 'zod'
import { deploymentStatusSchema, type deploymentSummarySchema, operatorStopSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { splitByFamily } from '@/bricks/kit/chains/chain-id'
import { type DeploymentTerms, quorumOfTerms, type SignedAct, signedActSchema } from '@/engine/core'
import type { Prisma } from '@/prisma/client/client'
import { bundleFacts } from '../bundles/bundles'
import type { Database } from '../database'
import { findCurrentFeedValues } from './current-feed-values'
import { findDemoRuns } from './demo-runs'
import { findFailing } from './failing'
import { newestRuns } from './run-rows'
import { triggerKindOf } from './run-sightings'

/** The fault for an id that names no deployment. */
export const deploymentUnknown = (id: string): Fault =>
  new Fault('deployment_unknown', `There is no deployment ${id} here.`, { remedy: 'Look for it in the list of deployments.' })

/** A deployment’s row with its schedule cursor. */
type DeploymentRow = Prisma.DeploymentGetPayload<{ include: { cursor: true } }>

/** The part of a deployment’s summary that comes from the database. */
type StoredSummary = Omit<z.input<typeof deploymentSummarySchema>, 'outdatedBricks' | 'health' | 'gasSpent'>

/** A version of a deployment with its terms. */
export interface VersionTerms {
  n: number
  act: SignedAct['act'] & { terms: DeploymentTerms }
  bundleId: string
  revision: number | null
}

const versionSchema = z.object({
  deployment_id: z.string(),
  n: z.int(),
  bundle_cid: z.string(),
  revision: z.int().nullable(),
  signed_act: signedActSchema,
})

/** Returns the newest version of each deployment. It is queried by number, because Prisma would load every version to keep one. */
export async function newestVersions(db: Database, ids: readonly string[]): Promise<Map<string, VersionTerms>> {
  const rows = versionSchema.array().parse(
    await db.$queryRaw`select v.deployment_id, v.n, v.bundle_cid, v.revision, v.signed_act
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version where d.id = any(${ids})`,
  )
  return new Map(
    rows.map(({ deployment_id: id, n, bundle_cid: bundleId, revision, signed_act: { act } }) => [
      id,
      { n, act: withTerms(act, id), bundleId, revision },
    ]),
  )
}

/** Narrows the type of the signed act that created a version. Such an act always has terms. */
export function withTerms(act: SignedAct['act'], deployment: string): VersionTerms['act'] {
  if ('terms' in act) return act
  throw new Error(`Deployment ${deployment} has a version without terms.`)
}

/** Builds the summaries of deployments, in the order given. The cost does not grow with their numbers of runs and versions. */
export async function toSummaries(db: Database, rows: readonly DeploymentRow[]): Promise<StoredSummary[]> {
  if (rows.length === 0) return []
  const ids = rows.map(({ id }) => id)
  const [versions, runs, failing] = await Promise.all([newestVersions(db, ids), newestRuns(db, ids), findFailing(db, ids)])
  const bundles = new Map([...versions].map(([id, { bundleId }]) => [id, bundleId]))
  const [facts, feedValues] = await Promise.all([bundleFacts(db, [...bundles.values()]), findCurrentFeedValues(db, versions)])
  // After an upgrade to real sources, a feed keeps its generated value until the next write.
  const demoWrites = await findDemoRuns(
    db,
    [...feedValues.values()].map(({ runId }) => ({ id: runId })),
  )
  const isDue = ({ status, cursor }: DeploymentRow) => status === 'running' && cursor !== null && cursor.nextMs !== null
  return rows.map((row) => {
    const version = versions.get(row.id)
    if (!version) throw new Error(`Deployment ${row.id} has no version.`)
    const { act, bundleId } = version
    const watch = facts.get(bundleId)?.chainTrigger?.watch
    const lastRun = runs.get(row.id) ?? null
    const chains = [...new Set(Object.values(act.terms.targets).flatMap((targets) => targets.map(({ chain }) => chain)))].sort()
    const { evm, substrate } = splitByFamily(chains)
    return {
      id: row.id,
      name: row.name,
      status: deploymentStatusSchema.parse(row.status),
      operatorStop: operatorStopSchema.nullable().parse(row.operatorStop),
      owner: row.ownerKey,
      ...(act.terms.approvers && { approvers: act.terms.approvers }),
      workflowId: row.workflowId,
      version: row.version,
      bundleId,
      stakePha: Number(row.stakePha),
      committee: quorumOfTerms(act.terms),
      chains: evm,
      ...(substrate.length > 0 && { substrateChains: substrate }),
      createdMs: Number(row.createdMs),
      updatedMs: Number(row.updatedMs),
      // A polling trigger’s next tick is only a check, so it is not shown as a due run.
      nextDueMs: isDue(row) && !facts.get(bundleId)?.isPolling ? Number(row.cursor?.nextMs) : null,
      form: facts.get(bundleId)?.form,
      wokenBy: watch && triggerKindOf(watch),
      ...(facts.get(bundleId)?.scheduledOnly && { scheduledOnly: true }),
      ...((facts.get(bundleId)?.usesDemoData || demoWrites.has(feedValues.get(row.id)?.runId ?? '')) && { usesDemoData: true }),
      runs: lastRun?.number ?? 0,
      lastRun,
      feedValue: feedValues.get(row.id) ?? null,
      failing: failing.get(row.id) ?? null,
    }
  })
}
