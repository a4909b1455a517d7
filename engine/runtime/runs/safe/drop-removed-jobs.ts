import { applyJobRemoval } from '../../../protocol/payments/apply-job-removal'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import type { RuntimeDeps } from '../../deps'
import { loadVersion } from '../load'

/** Drops the unpaid rows of the jobs that an upgrade has removed or renamed, so that they no longer ask for funds. */
export async function dropRemovedJobs(deps: Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue'>): Promise<void> {
  for (const { version, ...job } of await deps.store.jobsWithUnpaidPayments()) {
    // A deployment’s first version has all of its jobs.
    if (version === 1) continue
    const { settlements } = (await loadVersion(deps, job.deployment, version)).bundle.content
    if (settlements.some(({ account }) => account && jobKeyOf(account) === jobKeyOf(job))) continue
    const atMs = deps.clock.nowMs()
    await deps.store.changePayments(job, [], atMs, (stored, activeRuns) => applyJobRemoval(stored, activeRuns, atMs))
  }
}
