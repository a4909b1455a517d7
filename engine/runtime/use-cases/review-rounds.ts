import { type Hex, zeroHash } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { AccountList } from '../../../bricks/kit/definition/account'
import { nameUnit } from '../../../bricks/kit/safe/unit'
import type { TypedValue } from '../../../bricks/kit/types/form-field'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { describeReading, describeRounds, type JobRounds, type RecordedJob } from '../../protocol/payments/round-review'
import { triggerOf } from '../../protocol/schedule/due'
import { symbolOf } from '../../protocol/settle/profiles/coin-symbols'
import { type FormRounds, listFormRounds } from '../../workflow/compile/pay-list/form-rounds'
import { chainOf } from '../deps'
import { type DeployedDryRun, type DryRunDeps, dryRunDeployed } from '../runs/dry-run-deployed'
import { loadVersion } from '../runs/load'
import { readAssetSymbol } from '../runs/safe/read-budgets'
import { readKeys } from '../runs/safe/read-module'

/** The version to review. Without the Form’s `values`, no source is read. */
export interface RoundsRequest extends DeployedDryRun {
  version: number
  values: readonly TypedValue[] | undefined
}

/**
 * Shows the earlier rounds of each list whose rounds a Form names, and what a run with these values would pay. It stores nothing.
 * @throws {Fault} `bad_value`.
 */
export async function reviewRounds(deps: DryRunDeps, request: RoundsRequest): Promise<JobRounds[]> {
  const { deployment, values } = request
  const loaded = await loadVersion(deps, deployment, request.version)
  const { content } = loaded.bundle
  const payers = listFormRounds(content, deps.catalogue)
  const form = triggerOf(content, deps.catalogue, deployment)?.form
  const input = values && payers.length > 0 ? form?.input(deps.clock.nowMs(), values) : undefined
  const run = input === undefined ? undefined : await dryRunDeployed(deps, loaded, request, input)
  return Promise.all(
    payers.map(async (payer) => {
      const job = await loadJob(deps, deployment, payer)
      const known = { job: payer.account.jobName, field: payer.field, ...describeRounds(job) }
      if (!run) return known
      const list = run.outcome?.lists?.get(payer.node)
      if (list?.round === undefined) return { ...known, failure: explainMissingList(payer.node, run.outcome, run.reason) }
      return { ...known, ...(await compareWithChain(deps, job, list.round, list)) }
    }),
  )
}

function explainMissingList(node: string, outcome: TailResult | undefined, reason: string | undefined): string {
  const fault = outcome?.traces[node]?.fault
  return fault ? `${fault.message} ${fault.remedy}` : (reason ?? 'The run would not reach this payment.')
}

async function loadJob(deps: DryRunDeps, deployment: Hex, { account }: FormRounds): Promise<RecordedJob> {
  const chain = chainOf(deps, account.chain)
  const [payments, named] = await Promise.all([
    deps.store.allPayments({ deployment, chain: account.chain, safe: account.safe, job: account.job }),
    Promise.all(account.allowances.map(async (allowance) => ({ ...allowance, symbol: await readAssetSymbol(chain, allowance) }))),
  ])
  const symbols = new Map(named.flatMap(({ asset, symbol }) => (symbol === undefined ? [] : [[asset, symbol]])))
  const coin = symbolOf(chain.settings.id, chain.settings.local)
  return { account, payments, unitOf: (asset) => nameUnit(asset, coin, symbols) }
}

async function compareWithChain(deps: DryRunDeps, job: RecordedJob, round: string, list: AccountList) {
  const chain = chainOf(deps, job.account.chain)
  const keys = list.rows.flatMap(({ key }) => (key === zeroHash ? [] : key))
  try {
    return { reading: describeReading(job, round, list, await readKeys(chain, job.account, keys, await chain.head())) }
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return { failure: `The chain does not show which rows are paid. ${error.message}` }
  }
}
