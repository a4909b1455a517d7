import { zeroHash } from 'viem'
import type { ListedPayment, StatementQuery } from '@/app/_schemas'
import { findStatementGaps, periodOf } from '@/engine/core'
import { loadCoverage, loadStatementRows, loadStatementTotals, type StatementPosition, type StatementRow } from '@/engine/server'
import { database, type Transaction } from '../database'
import { deploymentUnknown } from '../queries/deployment-rows'
import { findVersions } from '../safe-grants/check-grants'
import { loadAmountWriter } from './assets'

/** Reading all pages of a long statement takes longer than other transactions may. */
const SNAPSHOT_TIMEOUT_MS = 120_000

type Job = Pick<StatementRow, 'chain' | 'safe' | 'job'>
const isSameJob = (a: Job, b: Job): boolean => a.chain === b.chain && a.safe === b.safe && a.job === b.job

/** Reads one page of a statement. */
type ReadPage = (limit: number, start?: StatementPosition) => Promise<{ payments: ListedPayment[]; next: StatementPosition | null }>

function noteOf({ state, transfers, reason, description }: StatementRow): string {
  if (state === 'marked_done') return 'The Safe has taken this id out of the job. It is not in the total.'
  if (state === 'paid' && transfers === null) return 'Its recipient and amount cannot be found.'
  return reason || (transfers?.length ? '' : description)
}

/**
 * Reads a statement from one snapshot of the database, so that its totals, its gaps and the pages that `readPages` asks for agree.
 * @throws {Fault} `deployment_unknown`.
 */
export async function readStatement<Pages>(deployment: string, query: StatementQuery, readPages: (readPage: ReadPage) => Promise<Pages>) {
  if ((await database().deployment.count({ where: { id: deployment } })) === 0) throw deploymentUnknown(deployment)
  const accounts = (await findVersions(deployment)).flatMap((version) => version.accounts)
  const writeAmount = await loadAmountWriter(accounts)
  const mayApprove = accounts.some(({ calls }) => calls.some(({ spender }) => spender !== undefined))
  const period = periodOf(query)
  const scope = { deployment, ...period }

  const present = (row: StatementRow): ListedPayment => ({
    dateMs: row.dateMs,
    chain: row.chain,
    safe: row.safe,
    jobName: accounts.find((account) => isSameJob(account, row))?.jobName ?? null,
    id: row.id,
    idHash: row.key === zeroHash ? null : row.key,
    round: row.round,
    state: row.state,
    cause: row.cause,
    note: noteOf(row),
    transfers: row.transfers?.map((transfer) => ({ recipient: transfer.to, ...writeAmount(row.chain, transfer) })) ?? null,
    transaction: row.txHash,
  })

  async function readSnapshot(tx: Transaction) {
    const coverage = await loadCoverage(tx, deployment)
    const { totals, counts } = await loadStatementTotals(tx, scope)
    const pages = await readPages(async (limit, start) => {
      const { rows, next } = await loadStatementRows(tx, scope, { filter: query.state, limit, start })
      return { payments: rows.map(present), next }
    })
    const jobs = accounts.map((account) => coverage.find((scan) => isSameJob(scan, account)))
    return {
      pages,
      totals: totals.map((total) => ({ chain: total.chain, ...writeAmount(total.chain, total) })),
      counts,
      gaps: findStatementGaps({ period, jobs, withoutAmount: counts.withoutAmount, mayApprove, nowMs: Date.now() }),
    }
  }
  return database().$transaction(readSnapshot, { isolationLevel: 'RepeatableRead', timeout: SNAPSHOT_TIMEOUT_MS })
}
