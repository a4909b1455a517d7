import type { DryRunOutcome } from '@/engine/core'
import type { LastDryRun } from './dry-run-check'

/** What the deploy sheet needs of a dry run on real data: whether it passed, and its reports’ calldata. */
export function summarizeDryRun({ ok, report }: DryRunOutcome, atMs: number): LastDryRun {
  const slots = report?.slots ?? []
  return { state: ok ? 'passed' : 'refused', atMs, ...(slots.length > 0 && { calls: slots }) }
}
