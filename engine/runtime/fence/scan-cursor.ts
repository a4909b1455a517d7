import type { Hex } from 'viem'
import type { CallScan } from '../../adapters/prisma/store'
import { RESTORE_SKEW_MS } from '../../protocol/health/restore-skew'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { guardedWritesOf } from './guarded-calls'

/** A cursor counts as stuck once it is this far behind. */
export const MAX_CURSOR_AGE_MS = 3_600_000

/** A cursor with the version whose calls it follows, and the loop whose progress its search is, if any. */
export type Cursor = CallScan & { loaded: LoadedVersion; loop?: AbortSignal | undefined }

/** `waiting`: the chain may not show all calls of the original installation yet. `unsearchable`: its RPC nodes lack the history. */
export type ScanResult = 'complete' | 'waiting' | 'unsearchable'

/** Returns a version’s cursors, given the `stored` ones of its deployment, and creates those that are missing. */
export async function openCursors(
  { store, catalogue }: RuntimeDeps,
  loaded: LoadedVersion,
  stored: readonly CallScan[],
): Promise<Cursor[]> {
  const { deploymentId, n } = loaded.version
  const chains = [...new Set(guardedWritesOf(catalogue, loaded).map(({ chain }) => chain))].sort()
  const isCurrent = chains.every((chain) => stored.some((scan) => scan.chain === chain && scan.version >= n))
  if (!isCurrent) await store.openCallScans(deploymentId, n, chains)
  const scans = isCurrent ? stored : await store.callScans([deploymentId])
  return scans.filter(({ chain }) => chains.includes(chain)).map((scan) => ({ ...scan, loaded }))
}

/** Returns when a recovery lost the state of the workers before a deployment’s operators, or null. */
export async function readStateLostMs({ store }: Pick<RuntimeDeps, 'store'>, deployment: Hex): Promise<number | null> {
  return (await store.callScans([deployment])).find(({ stateLostMs }) => stateLostMs !== null)?.stateLostMs ?? null
}

/** Returns the period of the restores that a cursor has not been searched for, if there are any. A lost state counts as one. */
export function unsearchedGapOf({ gaps = [] }: Pick<RuntimeDeps, 'gaps'>, { searchedMs, stateLostMs, timeMs }: CallScan) {
  const open = gaps.filter(({ toMs }) => toMs > searchedMs)
  const toMs = Math.max(...open.map((gap) => gap.toMs))
  if (stateLostMs !== null && stateLostMs > searchedMs) return { fromMs: timeMs, toMs: Math.max(stateLostMs, toMs) }
  return open[0] && { fromMs: open[0].fromMs - RESTORE_SKEW_MS, toMs }
}

/** Returns where a search continues. After a restore, a cursor that is new or was stuck starts at the backup. */
export function startOf(deps: Pick<RuntimeDeps, 'gaps'>, scan: CallScan): Pick<CallScan, 'block' | 'timeMs'> {
  const gap = unsearchedGapOf(deps, scan)
  return gap && (scan.block === null || scan.timeMs < gap.fromMs - MAX_CURSOR_AGE_MS) ? { block: null, timeMs: gap.fromMs } : scan
}
