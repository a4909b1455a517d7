import type { SettleAccount } from '../../../../bricks/kit'
import type { PayingDeployment, PaymentCursor } from '../../../adapters/prisma/store'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { coversLastReport } from '../../../protocol/payments/statement-gaps'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { listSafeJobs } from '../../../protocol/settle/safe-grant/jobs'
import type { RuntimeDeps } from '../../deps'
import { accountsOn } from '../../runs/safe/review-running'
import { logFailure } from './log-failure'

/** A job that some version of a deployment has. */
export interface FollowedJob extends PaymentJob {
  /** What each of those versions asks of the Safe, newest first. */
  accounts: SettleAccount[]
  owner: PayingDeployment
}

/** A job with its cursor, which `moveCursor` keeps up to date during a pass. */
export interface JobScan extends FollowedJob {
  cursor: PaymentCursor
}

/** Identifies a job of a deployment. */
export const scanKeyOf = (job: PaymentJob): string => `${job.deployment}/${jobKeyOf(job)}`

/** Whether a closed deployment’s last report has expired in a block that the record covers. */
export const isFinished = ({ owner: { expiryMs }, cursor }: JobScan): boolean => coversLastReport({ untilMs: cursor.untilMs, expiryMs })

/** Lists the jobs of all versions of all deployments on the configured chains, with their cursors if they have one. */
export async function listFollowedJobs(deps: RuntimeDeps): Promise<(FollowedJob | JobScan)[]> {
  const deployments = await deps.store.payingDeployments()
  if (deployments.length === 0) return []
  const scans = await deps.store.paymentScans()
  const cursors = new Map(scans.map((scan) => [scanKeyOf({ ...scan, deployment: scan.deploymentId }), scan]))
  const jobs: FollowedJob[] = []
  for (const deployment of deployments) {
    try {
      jobs.push(...(await listJobsOf(deps, deployment)))
    } catch (error) {
      logFailure(deps, deployment.id, error)
    }
  }
  return jobs.map((job) => {
    const cursor = cursors.get(scanKeyOf(job))
    return cursor ? { ...job, cursor } : job
  })
}

async function listJobsOf(deps: RuntimeDeps, owner: PayingDeployment): Promise<FollowedJob[]> {
  const reads = owner.versions.flatMap(({ bundleId }) => [...deps.chains.keys()].map((chain) => accountsOn(deps, chain, bundleId)))
  return listSafeJobs((await Promise.all(reads)).flat(), []).map(({ account, earlier }) => {
    const { chain, safe, job } = account
    return { deployment: owner.id, chain, safe, job, accounts: [account, ...earlier], owner }
  })
}

/**
 * Stores a change of a cursor. If another engine has moved it meanwhile, its result stands: the stale cursor stays in memory, so the rest
 * of this pass cannot store one either.
 */
export async function moveCursor({ store }: RuntimeDeps, scan: JobScan, change: Partial<PaymentCursor>): Promise<boolean> {
  const next = { ...scan.cursor, ...change }
  const isMoved = await store.movePaymentScan(scan, scan.cursor, next)
  if (isMoved) scan.cursor = next
  return isMoved
}
