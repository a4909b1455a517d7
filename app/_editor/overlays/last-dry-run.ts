import type { Graph } from '@/engine/core'
import type { LastDryRun } from '../deploy'
import { compilesIdentically } from '../state/compiled'
import type { CompletedDryRun, DryRun } from '../state/dry-run'

/** The status of the last complete dry run for the workflow shown. Calldata from sample data, mock data or injected faults is never passed on. */
export function lastDryRunOf(run: DryRun, graph: Graph): LastDryRun {
  const shown = run.state === 'running' ? run.before : run
  // Trying a value does not take back what a run on real data has shown.
  const last = (shown?.state === 'done' && shown.untried) || shown
  if (last?.state !== 'done' || last.pause || last.partial) return { state: 'none' }
  const { atMs, result } = last
  if (last.sample) return { state: 'sample', atMs }
  if (last.mocked?.length) return { state: 'mocked', atMs }
  if (!compilesIdentically(last.graph, graph)) return { state: 'old', atMs }
  if (hasInjectedFaults(last)) return result.ok ? { state: 'passed', atMs } : { state: 'faults', atMs }
  const slots = result.report?.slots ?? []
  return { state: result.ok ? 'passed' : 'refused', atMs, ...(slots.length > 0 && { calls: slots }) }
}

const hasInjectedFaults = ({ injected }: CompletedDryRun): boolean =>
  injected !== undefined && (Object.values(injected.faults).some((count) => count > 0) || Object.keys(injected.sources).length > 0)
