import { Fault } from '../../../../bricks/kit'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import type { DueRecall } from '../../../adapters/prisma/store'
import { type KeptCall, MAX_KEPT_CALLS } from '../../../protocol/attest/kept-call'
import { retryKey } from '../../../protocol/attest/retry'
import { formatTime } from '../../../protocol/deploy/format-time'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { runIdOf } from '../../../protocol/observe/witness'
import { lostWorkRun } from '../../../protocol/record/lost-work'
import { triggerOf } from '../../../protocol/schedule/due'
import type { RuntimeDeps } from '../../deps'
import { type LoadedVersion, loadVersion } from '../../runs/load'
import { policyOfVersion } from '../../runs/policy'
import { catchUpState } from '../catch-up'
import { restoreItemRun } from '../restore-item'
import { describeFailedMessages, lostSinceMs, restoredMsOf } from '../watermark'
import { collectCalls } from './collect-calls'

const COMPARE_REMEDY = 'Compare what was due in that time with what your contract has received, and then dismiss this item.'

/**
 * Stores the calls that a deployment’s nodes have signed, for `checkRecoveredCalls`, and opens items for what the nodes cannot tell. While
 * that fails, an open item says so. Simulated workers are restored with the database, so they have nothing to add. It is idempotent.
 */
export async function recallCalls(deps: RuntimeDeps, due: DueRecall): Promise<void> {
  const { store, clock, catalogue } = deps
  const loaded = await loadVersion(deps, due.id, due.version)
  const policy = policyOfVersion(catalogue, loaded)
  const targets = policy.writes.filter(({ isFeed }) => !isFeed)
  const hasLostMessages = due.isRestored && Boolean(triggerOf(loaded.bundle.content, catalogue)?.delivery)
  const finish = () => store.finishRecall(due, Math.max(clock.nowMs(), restoredMsOf(deps)))
  const backupMs = deps.gaps?.at(-1)?.fromMs ?? 0
  const loss = `${(await store.transferOf(due.id))?.transfer?.act.move ?? 0}/${restoredMsOf(deps)}`
  const place = (name: string) => ({ deployment: due.id, version: due.version, name: `recovered/${name}/${loss}`, atMs: clock.nowMs() })
  const openItem = (name: string, reason: string, remedy: string) =>
    store.recordRun(lostWorkRun(place(name), { code: 'state_recovered', reason, remedy }))
  async function openRestoreItem(queue?: { sinceMs: number; failures: string }) {
    const run = due.isRestored && restoreItemRun(place('messages'), loaded.bundle.content, catalogue, { backupMs, ...(queue && { queue }) })
    if (run) await store.recordRun(run)
  }
  if (!operatorsOf(loaded.terms) || (targets.length === 0 && !hasLostMessages)) return openRestoreItem().then(finish)

  try {
    // The state comes first: the run that was in flight may become part of it, and the nodes that confirm this then keep its calls.
    if (policy.state !== 'none') await catchUpState(deps, loaded)
    const { run: newestWriter } = await store.state(due.id)
    const { calls, stateWriters, sinceMs, copies } = await collectCalls(deps, loaded)
    const knownUntilMs = ((await store.deployment(due.id))?.createdMs ?? 0) <= backupMs ? backupMs : 0
    await saveCalls(deps, loaded, calls, new Set([newestWriter, ...stateWriters]), knownUntilMs)
    const { f } = quorumOfTerms(loaded.terms)
    await openRestoreItem({ sinceMs: lostSinceMs(copies, f, loaded.version.signedAct), failures: describeFailedMessages(copies, f) })
    const unknown = describeUnknownCalls(targets, sinceMs > knownUntilMs ? Math.min(sinceMs, clock.nowMs()) : null)
    if (unknown && policy.state !== 'guard') await openItem('unknown', unknown, COMPARE_REMEDY)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    const reason = `It is not known yet which calls and messages were lost before the recovery or restore. ${error.message}`
    return openItem('pending', reason, `${error.remedy} This item then closes by itself.`)
  }
  await store.withdrawOpenItem({ run: runIdOf(due.id, place('pending').name), slot: -1 })
  await finish()
}

/** Leaves out the calls that a retry or a later run has replaced, and those of runs that had ended when the backup was made. */
async function saveCalls(
  { store, clock }: RuntimeDeps,
  { deployment }: LoadedVersion,
  calls: readonly KeptCall[],
  stateWriters: ReadonlySet<string | null>,
  knownUntilMs: number,
) {
  const keys = new Set(calls.map(({ run }) => run.triggerKey))
  const targetOf = ({ chain, report }: KeptCall) => `${chain}/${report.receiver}/${report.slot}`
  const newest = new Map(calls.map((call) => [targetOf(call), call]))
  for (const call of calls) {
    const { report } = call
    if (keys.has(retryKey(report))) await store.closeRetriedItem(report, runIdOf(deployment.id, retryKey(report)), clock.nowMs())
    else if (call.kind === 'repeated' && newest.get(targetOf(call)) !== call) continue
    else if (((await store.run(report.run))?.endedMs ?? Infinity) > knownUntilMs)
      await store.saveRecoveredCall({ call, isCounted: stateWriters.has(report.run) }, Math.min(call.run.dueMs, clock.nowMs()))
  }
}

function describeUnknownCalls(targets: readonly { chain: string }[], untilMs: number | null): string | undefined {
  if (targets.some(({ chain }) => familyOf(chain) === 'substrate'))
    return 'A Substrate chain shows only its last call, so it is unknown whether the earlier calls of the lost runs were delivered.'
  if (targets.length === 0 || untilMs === null) return undefined
  return `Calls and failed messages from before ${formatTime(untilMs)} are unknown. A node keeps the last ${MAX_KEPT_CALLS.toLocaleString('en-US')} calls that it has signed.`
}
