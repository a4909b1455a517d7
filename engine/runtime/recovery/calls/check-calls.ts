// The former installation’s transactions can be mined late or reorganised, so a recovered call is followed until its delivery or its expiry
// is final. Until then, it has an open item whenever the latest block does not show it.

import { Fault } from '../../../../bricks/kit'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import type { RecoveredCall } from '../../../adapters/prisma/store'
import type { RunStatus } from '../../../interfaces'
import { signersOfReport } from '../../../protocol/attest/check-retry'
import { deliveryOfCall, type KeptCall } from '../../../protocol/attest/kept-call'
import { operatorCards } from '../../../protocol/committee/committee'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { type FailedDelivery, foldFailedDeliveries } from '../../../protocol/record/failed-deliveries'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { mapConcurrent } from '../../async/map-concurrent'
import type { RuntimeDeps } from '../../deps'
import { destinationOf } from '../../destinations'
import { loadVersion } from '../../runs/load'
import { failureOfComparison } from '../../runs/results/confirm-delivery'
import { findPaidByOthers } from '../../runs/safe/review-batches'
import { type TargetReader, targetReaderOf } from '../../runs/target-reader'
import { unknownChainFault } from '../../runs/targets'
import { askOperators } from '../ask-operators'
import { describeRecoveredCall } from './call-item'
import { recallTaskOf } from './collect-calls'
import { recordRecoveredPayments } from './record-payments'

const BATCH_SIZE = 100
const MIN_INTERVAL_MS = 3_000
const MAX_INTERVAL_MS = 60_000
/** Hundreds of calls may wait for finality, so each is checked after this fraction of its age. */
const BACKOFF = 16

/** Checks one batch of the recovered calls that are due by `dueMs` on chain. Returns whether there may be more. */
export async function checkRecoveredCalls(deps: RuntimeDeps, dueMs: number, loop?: AbortSignal): Promise<boolean> {
  const { store, clock } = deps
  const due = await store.dueRecoveredCalls(dueMs, BATCH_SIZE)
  await mapConcurrent(
    due,
    async (recovered) => {
      const { call = recovered.call, isDone } = await checkCall(deps, recovered)
      const waitMs = Math.min(Math.max((clock.nowMs() - call.run.dueMs) / BACKOFF, MIN_INTERVAL_MS), MAX_INTERVAL_MS)
      await store.saveRecoveredCall({ ...recovered, call }, isDone ? null : clock.nowMs() + Math.ceil(waitMs))
    },
    loop,
  )
  return due.length === BATCH_SIZE
}

interface CallCheck {
  /** The call, if its signatures have changed. */
  call?: KeptCall
  isDone: boolean
}

async function checkCall(deps: RuntimeDeps, recovered: RecoveredCall): Promise<CallCheck> {
  const { store } = deps
  const { report, signedAct } = recovered.call
  const [deployment, own] = await Promise.all([store.deployment(report.deployment), store.run(report.run)])
  if (!deployment || !('terms' in signedAct.act)) return { isDone: true }
  const { q } = quorumOfTerms(signedAct.act.terms)
  // A run that has its signatures here follows its own reports. One that was restored or repeated may still get them.
  if (own && (await store.attestations(own.id)).filter(({ slot }) => slot === report.slot).length >= q) return { isDone: true }
  if (own?.endedMs === null) return { isDone: false }
  if (own?.status === 'settled' || (own?.clearedMs && own.status !== 'skipped')) return { isDone: true }

  const reading = await readDelivery(deps, recovered.call, q)
  return recordDelivery(deps, recovered, reading, { version: deployment.version, status: own?.status ?? 'skipped', q })
}

/** Opens or withdraws a call’s item after a reading of its chain. `version` is the deployment’s newest, and `status` is that of the call’s run. */
export async function recordDelivery(
  deps: RuntimeDeps,
  recovered: RecoveredCall,
  { isDelivered, isFinal, problem, failure }: DeliveryReading,
  { version, status, q }: { version: number; status: RunStatus; q: number },
): Promise<CallCheck> {
  const { store, clock } = deps
  const { report } = recovered.call
  if (isDelivered) return store.withdrawOpenItem(report).then(() => ({ isDone: isFinal }))
  const { run, item } = await describeRecoveredCall(deps, recovered, { version, atMs: clock.nowMs(), problem, failure })
  if (await recordRecoveredPayments(deps, recovered.call, run, item)) await store.openRecoveredItem(run, item)
  if (
    failure &&
    !foldFailedDeliveries(await store.events(report.run, 0)).some(({ slot, code }) => slot === report.slot && code === failure.code)
  )
    await store.advance({
      run: report.run,
      from: [status],
      atMs: clock.nowMs(),
      events: [{ type: 'settlement.failed', data: failure }],
    })
  if (!isFinal || !item.canRetry || (await store.itemState(report.run, report.slot))?.closedAs !== null) return { isDone: isFinal }
  let call = withValidSignatures(deps, recovered.call)
  if (call.signatures.length < q) call = await countersign(deps, call, version)
  return { call, isDone: call.signatures.length >= q }
}

interface DeliveryReading {
  isDelivered: boolean
  isFinal: boolean
  problem?: string
  failure?: FailedDelivery | undefined
}

async function readDelivery(deps: RuntimeDeps, call: KeptCall, quorum: number): Promise<DeliveryReading> {
  const { chain, report } = call
  try {
    const reader = targetReaderOf(deps, chain)
    if (!reader) throw unknownChainFault(chain)
    const paid = await findPaidByOthers(deps, { chain, receiver: report.receiver, payload: call.payload })
    if (paid) return { isDelivered: true, isFinal: paid === 'not_due' }
    return await readReport(deps, reader, call, quorum)
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return { isDelivered: false, isFinal: false, problem: error.message }
  }
}

/** Reads whether a call’s own report was delivered. @throws {Fault} if the chain cannot be read. */
export async function readReport(deps: RuntimeDeps, reader: TargetReader, call: KeptCall, quorum: number): Promise<DeliveryReading> {
  const { chain, report } = call
  const delivery = deliveryOfCall(call)
  const isExpired = deps.clock.nowMs() > delivery.validUntilMs
  const wasDelivered = isExpired ? await reader.wasDelivered(report, delivery) : undefined
  const isFinal = wasDelivered !== undefined
  if (wasDelivered ?? (await reader.isDelivered(report, delivery))) {
    const failure = await compareRecoveredCall(reader, withValidSignatures(deps, call), quorum)
    return { isDelivered: !failure, isFinal, failure }
  }
  if (isFinal || !isExpired) return { isDelivered: false, isFinal }
  // A chain that mines on demand must be made to show the expiry.
  await destinationOf(chain).confirmExpiry(deps, report.run, delivery)
  return { isDelivered: false, isFinal: false }
}

/**
 * A node signs one payload for a run, so a quorum’s signatures identify a delivery whose transaction cannot be read. Otherwise pruned history
 * would open an item for every recovered call. On a Substrate chain, one item of the recall stands for all such calls.
 */
async function compareRecoveredCall(reader: TargetReader, call: KeptCall, quorum: number): Promise<FailedDelivery | undefined> {
  if (isKeyed(batchOf({ receiver: call.report.receiver, payload: call.payload }))) return undefined
  const comparison = await reader.compareCall(call)
  const isAccountedFor = call.signatures.length >= quorum || familyOf(call.chain) === 'substrate'
  return comparison.verdict === 'unknown' && isAccountedFor ? undefined : failureOfComparison(call, comparison)
}

/** Returns a call with one valid signature for each of its operators that has given one. */
export function withValidSignatures({ recover }: Pick<RuntimeDeps, 'recover'>, call: KeptCall): KeptCall {
  const { act } = call.signedAct
  const bySigner = new Map(call.signatures.map((one) => [signersOfReport({ ...call, signatures: [one] }, recover)[0], one]))
  const operators = ('terms' in act && operatorsOf(act.terms)) || []
  return { ...call, signatures: operators.flatMap(({ address }) => bySigner.get(address) ?? []) }
}

/** Asks the nodes for the signatures that an expired call lacks, because a signer is offline or its run was interrupted. */
async function countersign(deps: RuntimeDeps, call: KeptCall, version: number): Promise<KeptCall> {
  const loaded = await loadVersion(deps, call.report.deployment, version)
  const task = await recallTaskOf(deps, loaded)
  const { results } = await askOperators(deps.clock, operatorCards(operatorsOf(loaded.terms) ?? []), ({ address }) =>
    deps.nodes.recall({ ...task, countersign: call, worker: { address } }),
  )
  return withValidSignatures(deps, { ...call, signatures: [...call.signatures, ...results.flatMap((one) => one.countersignature ?? [])] })
}
