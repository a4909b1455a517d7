// Upgrades, admins and queues end runs and remove jobs in many ways. None of them knows of payments, because this check finds what they leave.

import type { Hex } from 'viem'
import { TRIGGER_SLOT } from '../../../protocol/chain-watch/event-retry'
import { applyAbandoned } from '../../../protocol/payments/apply-abandoned'
import { applyJobRemoval } from '../../../protocol/payments/apply-job-removal'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { accountOf } from '../../../workflow/compile/accounts'
import type { RuntimeDeps } from '../../deps'
import { loadVersion } from '../load'

type Deps = Pick<RuntimeDeps, 'store' | 'clock' | 'catalogue'>

/** A payday’s check, or a message that an upgrade has queued again, takes over a run’s payments within this time. */
const TAKEOVER_MS = 60_000

/** Drops the unpaid rows of the jobs that an upgrade has removed, and holds those whose run has ended before it was signed. */
export async function reviewUnpaidPayments(deps: Deps): Promise<void> {
  const { store, clock, catalogue } = deps
  for (const { version, endedRuns, ...job } of await store.jobsWithUnpaidPayments(clock.nowMs() - TAKEOVER_MS)) {
    const { content } = (await loadVersion(deps, job.deployment, version)).bundle
    const write = content.settlements.find(({ account }) => account && jobKeyOf(account) === jobKeyOf(job))
    const atMs = clock.nowMs()
    if (!write) {
      await store.changePayments(job, [], atMs, (stored, activeRuns) => applyJobRemoval(stored, activeRuns, atMs))
      continue
    }
    const isList = accountOf(content, catalogue, write.node)?.ids?.field !== undefined
    // The next reading of a polled list pays or drops its rows.
    for (const { id } of endedRuns.filter(({ isPolled }) => !(isPolled && isList))) await holdPaymentsOfRun(deps, job, id)
  }
}

async function holdPaymentsOfRun({ store, clock }: Deps, job: PaymentJob, id: Hex): Promise<void> {
  const [run, item] = await Promise.all([store.run(id), store.itemState(id, TRIGGER_SLOT)])
  if (!run) return
  const atMs = clock.nowMs()
  await store.changePayments(job, [], atMs, (stored) => applyAbandoned(stored, { run, item, atMs }))
}
