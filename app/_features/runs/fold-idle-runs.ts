import type { RunSummary } from '@/app/_schemas'

/** A run, followed by the earlier runs that are folded into its row. */
export type RunGroup = [shown: RunSummary, ...folded: RunSummary[]]

/**
 * Groups a list of runs, newest first. Consecutive runs that had nothing to write form one group for each deployment, because the runs of
 * several feeds alternate in a shared list. Any other run ends all groups, so that no row spans it.
 */
export function foldIdleRuns(runs: readonly RunSummary[]): RunGroup[] {
  const groups: RunGroup[] = []
  const openGroups = new Map<string, RunGroup>()
  for (const run of runs) {
    if (!run.nothingToWrite) openGroups.clear()
    const open = openGroups.get(run.deploymentId)
    if (open) open.push(run)
    else {
      const group: RunGroup = [run]
      groups.push(group)
      if (run.nothingToWrite) openGroups.set(run.deploymentId, group)
    }
  }
  return groups
}
