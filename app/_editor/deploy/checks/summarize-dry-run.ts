import type { DryRunOutcome } from '@/engine/core'
import type { LastDryRun } from './dry-run-check'

/** What the deploy sheet needs of a dry run on real data: whether it passed, and its calldata by node. */
export function summarizeDryRun({ ok, report }: DryRunOutcome, atMs: number): LastDryRun {
  const slots = report?.slots ?? []
  const calls = Object.fromEntries(slots.map(({ node, payload }) => [node, payload]))
  return { state: ok ? 'passed' : 'refused', atMs, ...(slots.length > 0 && { calls }) }
}
