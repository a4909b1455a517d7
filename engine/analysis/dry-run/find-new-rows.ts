import type { Hex } from 'viem'
import type { SafeCall } from '../../../bricks/kit/definition/account'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { triggerOf } from '../../protocol/schedule/due'
import type { StepAccount } from '../../protocol/settle/safe-grant/jobs'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { graphOfBundle } from '../../workflow/bundle/graph-of-bundle'
import { unsafeMethodOf } from '../../workflow/graph/unsafe-method'
import { dryCommittee } from './dry-committee'
import type { DryRunInput } from './dry-input'
import { dryRun } from './dry-run'
import { ancestorsOf } from './dry-stage'

/** A row that a version would pay. */
export interface PayableRow {
  id?: string | undefined
  key: Hex
  calls: readonly SafeCall[]
}

/** A pay list, with the version that has it. */
interface VersionList {
  content: BundleContent
  account: StepAccount
}

/** How the dry runs reach their sources. */
type Outside = Pick<DryRunInput, 'catalogue' | 'httpOf' | 'clock' | 'allowedHosts' | 'tick'>

/** Rows, or why they cannot be found out. With a `caveat`, some of them may not be new. */
type FoundRows = { rows: PayableRow[]; caveat?: string } | { problem: string }

const SEED = 'new rows'

/** Dry-runs two versions of a pay list, and returns the rows that only the next would pay. It does not read which of them are paid. */
export async function findNewRows(running: VersionList, next: VersionList, outside: Outside): Promise<FoundRows> {
  // The running version reads second, so that a row which the source adds in between does not count as new.
  const now = await readPayableRows(next, outside)
  if ('problem' in now) return now
  const was = await readPayableRows(running, outside)
  if ('problem' in was)
    return { ...now, caveat: `These are all its unpaid rows, because those of the running version are unknown. ${was.problem}` }
  const known = new Set(was.rows.map(({ key }) => key))
  return { rows: now.rows.filter(({ key }) => !known.has(key)) }
}

async function readPayableRows(list: VersionList, outside: Outside): Promise<FoundRows> {
  const problem = findObstacle(list, outside)
  if (problem) return { problem }
  let rows: PayableRow[] | undefined
  const { reason } = await dryRun({
    ...outside,
    graph: graphOfBundle(list.content, 'Preview'),
    seed: SEED,
    members: dryCommittee(SEED, 1),
    rosterSize: 1,
    onOutcome(outcome) {
      rows = rowsIn(outcome, list)
    },
  })
  return rows ? { rows } : { problem: `A dry run did not reach the payment. ${reason?.message ?? ''}`.trim() }
}

/** Says why a dry run must not be made, or would show other rows than a real run. */
function findObstacle({ content, account }: VersionList, { catalogue }: Outside): string | undefined {
  const method = unsafeMethodOf(graphOfBundle(content, 'Preview'))
  if (method) return `The workflow sends a ${method} request, which could change its source.`
  if (account.paymentId?.sources.some(({ origin }) => origin === 'state')) return 'They depend on the workflow’s state.'
  const { steps } = content.plan
  const start = steps.find(({ part }) => part === 'trigger')
  const trigger = triggerOf(content, catalogue)
  const hasOwnValues = Boolean(trigger?.form ?? trigger?.delivery ?? trigger?.watch)
  const needed = ancestorsOf(steps, account.node)
  const takesTriggerValues = steps.some(
    ({ id, inputs }) => needed.has(id) && Object.entries(inputs).some(([name, { node }]) => name !== 'run' && node === start?.id),
  )
  return hasOwnValues && takesTriggerValues ? 'They depend on the next message, event or form.' : undefined
}

/** Returns undefined if the payment has failed, or a condition has kept the run from it. */
function rowsIn({ lists }: TailResult, { account }: VersionList) {
  return lists?.get(account.node)?.rows.filter(({ refusal }) => !refusal)
}
