import * as z from 'zod'
import { formatStatementTime, type Period } from './statement'

export const statementGapSchema = z.object({
  code: z.enum(['period_open', 'search_behind', 'history_missing', 'amounts_missing', 'approvals_excluded']).meta({
    description:
      '`period_open`: the period has not ended, and nothing else is missing at its end. `search_behind`, `history_missing`: the chain has not been searched for the end or the start of the period. `amounts_missing`: the totals lack paid rows. `approvals_excluded`: a version may approve tokens, and what a spender takes is never listed.',
  }),
  message: z.string(),
})
export type StatementGap = z.output<typeof statementGapSchema>

/** How far the chain has been searched for one job’s payments. */
interface JobCoverage {
  /** The record is complete up to this block time. */
  untilMs: number
  /** Payments up to this time may be missing nevertheless. */
  unsearchedUntilMs: number | null
  /** The time after which none of a closed deployment’s reports is valid. */
  expiryMs: number | null
}

/** The clocks of a report’s signers may be this far ahead of the one that has closed its deployment. */
const CLOCK_SKEW_MS = 60_000

/** Whether a closed deployment’s last report has expired in a block that the record covers. The search then ends. */
export const coversLastReport = ({ untilMs, expiryMs }: Pick<JobCoverage, 'untilMs' | 'expiryMs'>): boolean =>
  expiryMs !== null && untilMs > expiryMs + CLOCK_SKEW_MS

/** The search follows final blocks, so it is always somewhat behind. On most chains, a block is final well within this time. */
const USUAL_LAG_MS = 3_600_000

interface StatementFacts {
  period: Period
  /** One entry for each job. It is undefined for a job that has not been searched at all. */
  jobs: readonly (JobCoverage | undefined)[]
  /** How many paid rows have no transfers. */
  withoutAmount: number
  /** Whether any version permits an approval of tokens. */
  mayApprove: boolean
  nowMs: number
}

/** Says why a statement may lack payments. A statement without gaps is complete. */
export function findStatementGaps({ period, jobs, withoutAmount, mayApprove, nowMs }: StatementFacts): StatementGap[] {
  const gaps = [gapAtEnd(period, jobs, nowMs), gapAtStart(period, jobs), gapInAmounts(withoutAmount), gapOfApprovals(mayApprove)]
  return gaps.filter((gap) => gap !== undefined)
}

function gapAtEnd({ untilMs = Number.POSITIVE_INFINITY }: Period, jobs: StatementFacts['jobs'], nowMs: number): StatementGap | undefined {
  const searched = jobs.filter((job) => job !== undefined)
  if (searched.length < jobs.length)
    return { code: 'search_behind', message: 'The chain has not been searched for payments yet, so some may be missing.' }
  const coveredMs = Math.min(...searched.filter((job) => !coversLastReport(job)).map((job) => job.untilMs))
  if (coveredMs >= untilMs) return undefined
  const time = `${formatStatementTime(coveredMs)} UTC`
  const isUpToDate = untilMs > nowMs && nowMs - coveredMs <= USUAL_LAG_MS
  if (isUpToDate)
    return { code: 'period_open', message: `The chain has been searched up to ${time}. Later payments are added once they are final.` }
  return { code: 'search_behind', message: `The chain has been searched only up to ${time}, so later payments may be missing.` }
}

function gapAtStart({ fromMs = 0 }: Period, jobs: StatementFacts['jobs']): StatementGap | undefined {
  const unsearchedMs = Math.max(...jobs.flatMap((job) => job?.unsearchedUntilMs ?? []))
  if (unsearchedMs < fromMs) return undefined
  return {
    code: 'history_missing',
    message: `Some blocks up to ${formatStatementTime(unsearchedMs)} UTC have not been searched, so earlier payments may be missing.`,
  }
}

function gapInAmounts(count: number): StatementGap | undefined {
  if (count === 0) return undefined
  const payments = count === 1 ? '1 payment, whose amount' : `${count} payments, whose amounts`
  return { code: 'amounts_missing', message: `The total is incomplete: it lacks ${payments} cannot be found.` }
}

function gapOfApprovals(mayApprove: boolean): StatementGap | undefined {
  if (!mayApprove) return undefined
  return {
    code: 'approvals_excluded',
    message: 'Tokens that leave the Safe through an approval, as in a deposit or a swap, are not in this list or its total.',
  }
}

/** Whether something is missing that a statement should have by now. It never has what leaves through an approval. */
export const isIncomplete = (gaps: readonly StatementGap[]): boolean =>
  gaps.some(({ code }) => code !== 'period_open' && code !== 'approvals_excluded')
