// A run meets the fence before it starts, before its reports are signed, and before they are sent.

import { sightingSchema } from '../../../bricks/kit'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { UnknownCall } from '../../protocol/health/fence'
import { RUN_KINDS } from '../../protocol/record/run-status'
import { workOf } from '../../protocol/settle/payload/work'
import { batchOf, isKeyed } from '../../protocol/settle/safe-batch/batch'
import { hasCopiedIds } from '../../workflow/compile/copied-ids'
import { findBrick } from '../../workflow/compile/resolve'
import { waitAtMost } from '../async/wait-at-most'
import type { RuntimeDeps } from '../deps'
import { type LoadedRun, type LoadedVersion, loadVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'
import { describeCall } from './describe-call'
import { guardedWritesOf, isDeduplicating, isPaidByCopiedIds, relatedIdsOf } from './guarded-calls'
import { type CallFacts, type CallHold, judgeCall } from './judge-call'
import { type Fence, invalidateFence, letsCopiedIdsPass, readFence } from './read-fence'
import { awaitRefresh, refreshScan, searchToHead } from './scan-loop'

/** After a restore or a lost state, a run waits this long for the search, before it gives up its place and tries again later. */
const SEARCH_WAIT_MS = 5_000
/** A search that has outlasted the run’s observation gets this much longer. */
const REFRESH_WAIT_MS = 500
/** How long a call waits for the search that shows whether an equal one was redelivered. It then counts as a repeat. */
const REDELIVERY_SEARCH_MS = 30_000

/** A retry’s own bundle has no steps. */
const versionOf = (deps: RuntimeDeps, { run }: LoadedRun) => loadVersion(deps, run.deploymentId, run.version)

/** Returns what a due run must wait for, as the end of “The run waits until …”. A workflow that also writes a feed never waits. */
export async function findFenceWait(deps: RuntimeDeps, loaded: LoadedRun): Promise<string | undefined> {
  const { catalogue, clock } = deps
  const { run, terms } = loaded
  const { isQueued } = RUN_KINDS[run.kind]
  const version = await versionOf(deps, loaded)
  const guarded = guardedWritesOf(catalogue, version)
  if (guarded.length === 0) return undefined
  let fence = await readFence(deps, version)
  // Another copy may just have done this run’s work under another id. The search runs while the members observe.
  if (fence.state === 'searching' || (fence.state === 'down' && isDeduplicating(catalogue, version)))
    for (const cursor of fence.cursors) void refreshScan(deps, cursor)
  if (fence.state === 'down' || guarded.length < policyOfVersion(catalogue, version).writes.length) return undefined
  await awaitRefresh(deps, fence.cursors, SEARCH_WAIT_MS)
  fence = await readFence(deps, version)
  if (fence.state === 'searching' && (isQueued || clock.nowMs() < run.createdMs + terms.validityMs))
    return 'the chain has been searched for calls that this installation has no record of'
  if (letsCopiedIdsPass(fence) && guarded.every(({ node }) => hasCopiedIds(version.bundle.content, catalogue, node))) return undefined
  const isHeld = fence.state === 'up' && isQueued && !(await mayHaveRunBefore(deps, loaded, fence))
  return isHeld ? 'the owner resumes the deployment’s calls' : undefined
}

/** Whether a queued trigger is among those that led to the unknown calls. Running these again rebuilds the state, and accounts for the calls. */
async function mayHaveRunBefore({ store }: RuntimeDeps, { run }: LoadedRun, { isSearched }: Fence): Promise<boolean> {
  if (!isSearched) return false
  const own = await store.findUnknownCalls(run.deploymentId, [run.id], '')
  if (own.length > 0) return own.every(({ delivered }) => delivered)
  const { queuedMs, missingMs, hasCancelledRun } = await store.unrepeatedCalls(run.deploymentId)
  const block = sightingSchema.safeParse(run.input).data?.block
  // A trigger that turns out to need a new call is cancelled, so the first one makes all others wait.
  return !hasCancelledRun && (block ? block.timeMs < missingMs : run.createdMs < queuedMs)
}

/** A held call, with the unknown calls that it repeats. */
type Hold = CallHold & { repeated: UnknownCall[] }

/** Returns the reports that must not be made, by slot, and records the unknown calls that the others account for. It is idempotent. */
export async function findCallHolds(deps: RuntimeDeps, loaded: LoadedRun, reports: readonly SlotReport[]): Promise<Map<number, Hold>> {
  const { store, catalogue, clock } = deps
  const { run } = loaded
  const version = await versionOf(deps, loaded)
  const guarded = guardedWritesOf(catalogue, version)
  const calls = reports.filter((report) => guarded.some(({ node }) => node === report.node))
  const holds = new Map<number, Hold>()
  if (calls.length === 0) return holds
  await awaitRefresh(deps, (await readFence(deps, version)).cursors, REFRESH_WAIT_MS)
  for (const report of calls) {
    let fence = await readFence(deps, version)
    if (fence.state === 'down' && !fence.hasUnknownCalls) break
    const { slot, chain, receiver } = report
    const work = workOf(report)
    const attemptIds = relatedIdsOf(run, slot)
    const summary = describeCall(version.bundle.content, catalogue, report)
    const findUnknown = async () => (await store.findUnknownCalls(run.deploymentId, attemptIds, work)).filter((one) => one.chain === chain)
    let unknown = await findUnknown()
    const nowMs = clock.nowMs()
    let searchedUntilMs = nowMs
    const cursor = fence.cursors.find((one) => one.chain === chain)
    // Anyone may have redelivered a reverted call while no engine ran, so only the chain can show that it has expired undelivered.
    const expiries = unknown.flatMap((one) => (one.work === work && !one.delivered ? one.timeMs + version.terms.validityMs : []))
    if (cursor && expiries.some((expiryMs) => cursor.timeMs <= expiryMs && expiryMs < nowMs)) {
      if (!(await waitAtMost(clock, REDELIVERY_SEARCH_MS, searchToHead(deps, cursor)))) searchedUntilMs = cursor.timeMs
      fence = await readFence(deps, version)
      unknown = await findUnknown()
    }
    const { hold, matches } = judgeCall({
      fence,
      attemptIds,
      nowMs,
      searchedUntilMs,
      validityMs: version.terms.validityMs,
      call: {
        run: run.id,
        slot,
        receiver,
        work,
        summary,
        isKeyed: isKeyed(batchOf(report)),
        hasCopiedIds: isPaidByCopiedIds(catalogue, version, report),
      },
      unknown,
      siblingSlots: calls.flatMap((other) => (other !== report && other.receiver === receiver ? other.slot : [])),
      origin: originOf(deps, loaded),
      repeatedBy: repeatedByOf(catalogue, version),
    })
    if (hold) holds.set(slot, { ...hold, repeated: matches })
    else await matchCalls(deps, loaded, matches)
  }
  return holds
}

/** Records that a run accounts for unknown calls. They then hold no other run, so a repeat calls this only once its state is stored. */
export async function matchCalls(deps: RuntimeDeps, { run }: LoadedRun, calls: readonly UnknownCall[]): Promise<void> {
  if (calls.every(({ status }) => status === 'matched')) return
  await deps.store.matchUnknownCalls(run.deploymentId, calls, run.id, deps.clock.nowMs())
  invalidateFence(deps, run.deploymentId)
}

function originOf({ catalogue }: RuntimeDeps, loaded: LoadedRun): CallFacts['origin'] {
  const { run } = loaded
  if (run.kind === 'call_retry') return 'retry'
  if (RUN_KINDS[run.kind].isQueued && run.kind !== 'block') return 'queued'
  if (run.kind !== 'form') return 'other'
  return policyOfVersion(catalogue, loaded).state === 'none' ? 'form' : 'stateful_form'
}

/** Returns what can bring a version’s lost work again under a new run id. */
export function repeatedByOf(
  catalogue: RuntimeDeps['catalogue'],
  version: Pick<LoadedVersion, 'bundle' | 'terms'>,
): CallFacts['repeatedBy'] {
  if (isDeduplicating(catalogue, version)) return 'state'
  const step = version.bundle.content.plan.steps.find(({ part }) => part === 'trigger')
  const delivery = step && findBrick(catalogue, step.brick, step.version)?.trigger?.delivery
  // A message that is deduplicated by its id comes again under the same run id.
  return delivery && !delivery.identifiesWork?.(step.config) ? 'sender' : null
}
