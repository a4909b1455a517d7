import type { Hex } from 'viem'
import type { PaymentJob } from '../../../protocol/payments/payment'
import { isListOfEveryRun } from '../../../workflow/compile/polled-payment'
import { loadVersion, withVersion } from '../../runs/load'
import { isStepPolled, stepOfJob } from '../../runs/safe/list-job'
import { applyListAdoption } from './apply-list-adoption'
import type { MigrationDeps } from './find-payments'
import { readUsedKeys } from './read-used-keys'

/**
 * Hands the migrated rows of a list that a trigger only starts over to that list. The SQL migration takes them for the rows of a message, because
 * SQL cannot analyse a workflow. `version` is the deployment’s newest.
 */
export async function adoptListRows(deps: MigrationDeps, job: PaymentJob, version: number): Promise<void> {
  const { store, catalogue, clock } = deps
  const { content } = (await loadVersion(deps, job.deployment, version)).bundle
  const node = stepOfJob(content, job)
  if (node === undefined || !isListOfEveryRun(content, catalogue, node)) return
  const unpolled = (await store.unpaidPayments(job)).filter(({ isPolled }) => !isPolled)
  const runs = new Set<Hex>()
  for (const id of new Set(unpolled.flatMap(({ runId }) => runId ?? []))) if (await hasPolledJob(deps, id, job)) runs.add(id)
  if (runs.size === 0) return
  const rows = unpolled.filter(({ runId }) => runId !== null && runs.has(runId))
  const records = await readUsedKeys(deps, job, rows)
  const [newest] = await store.runs({ deployment: job.deployment, limit: 1 })
  const keys = rows.map(({ key }) => key)
  await store.changePayments(job, keys, clock.nowMs(), (stored) =>
    applyListAdoption(stored, { runs, records, newestRun: newest?.number ?? 0 }),
  )
}

async function hasPolledJob(deps: MigrationDeps, id: Hex, job: PaymentJob): Promise<boolean> {
  const run = await deps.store.run(id)
  if (!run) return false
  const loaded = await withVersion(deps, run)
  const node = stepOfJob(loaded.bundle.content, job)
  return node !== undefined && isStepPolled(deps, loaded, node)
}
