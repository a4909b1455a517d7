import type { Hex } from 'viem'
import { readCallPayload } from '../../../bricks/kit/substrate/call-payload'
import type { SettlementChange, SettlementRecord, SubstrateBlock } from '../../interfaces'
import type { Inclusion } from '../../protocol/polkadot/records'
import type { NewRunEvent } from '../../protocol/record/events'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import type { RuntimeDeps } from '../deps'
import { advanceRun } from '../runs/advance'
import { isPrepared, loadRun } from '../runs/load'
import { confirmDelivery } from '../runs/results/confirm-delivery'
import { isComparableCall } from './comparable-call'

/** Why a delivery failed. */
export type Failure = Pick<FailedDelivery, 'code' | 'message' | 'remedy'>

/** The extrinsic that executed a delivery, and what all its approvals cost, in planck. */
export interface Execution {
  hash: Hex
  inclusion: Inclusion
  fee: bigint
  isFinal: boolean
}

/** Applies a change to a settlement if it still has the status that was read. A settlement that ends wakes its run, which then finishes. */
async function change(deps: RuntimeDeps, row: SettlementRecord, to: Omit<SettlementChange, 'slot' | 'from'>, events: NewRunEvent[]) {
  const hasEnded = to.status !== 'broadcast' && to.status !== 'included'
  const settlement = { ...to, slot: row.slot, from: [row.status] }
  const effect = hasEnded ? { wakeMs: deps.clock.nowMs() } : { waitsFor: null, reason: '' }
  await advanceRun(deps, { run: row.run, from: ['settling'], settlement, events, ...effect })
}

const signedEvents = ({ slot, chain, receiver, nonce, status }: SettlementRecord, hash: Hex): NewRunEvent[] =>
  status === 'signed'
    ? [
        { type: 'settlement.signed', data: { slot, chain, receiver, nonce, hash } },
        { type: 'settlement.broadcast', data: { slot, hash } },
      ]
    : []

const failedEvent = ({ slot, chain, receiver }: SettlementRecord, failure: Failure, sent: boolean): NewRunEvent => ({
  type: 'settlement.failed',
  data: { slot, chain, receiver, sent, ...failure },
})

/** Records that a delivery’s approvals are being collected: for the first time, or again after a reorg removed its execution. */
export async function markBroadcast(deps: RuntimeDeps, rows: readonly SettlementRecord[], callHash: Hex): Promise<void> {
  for (const row of rows.filter(({ status }) => status !== 'broadcast')) {
    const { slot, txHash, blockNumber } = row
    const reorged = { type: 'settlement.reorged', data: { slot, hash: txHash ?? callHash, block: Number(blockNumber) } } as const
    const to = { status: 'broadcast', txHash: callHash, blockNumber: null, blockHash: null, delivered: null } as const
    await change(deps, row, to, row.status === 'included' ? [reorged] : signedEvents(row, callHash))
  }
}

/**
 * Records a delivery’s execution. `all` are the payloads of its slots, and `rows` those that have not ended. A failed batch changed nothing,
 * so it is `reverted` and can be sent again. A failed call for another account did not undo the batch, so it is `final`.
 */
export async function markExecuted(
  deps: RuntimeDeps,
  rows: readonly SettlementRecord[],
  all: readonly Pick<SettlementRecord, 'slot' | 'payload'>[],
  { hash, inclusion, fee, isFinal }: Execution,
): Promise<void> {
  const { number: block, hash: blockHash, result } = inclusion
  const { error, nested = [] } = result.execution ?? {}
  const proxied = all.filter(({ payload }) => readCallPayload(payload)?.onBehalfOf).map(({ slot }) => slot)
  for (const row of rows) {
    const { slot } = row
    const isNew = row.status !== 'included' || row.blockHash !== blockHash
    if (!isNew && !isFinal) continue
    const failure = error ? batchFailure(error) : proxied.includes(slot) ? nestedFailure(nested[proxied.indexOf(slot)]) : undefined
    const count = BigInt(all.length)
    const gasPriceWei = String(fee / count + (slot === all[0]?.slot ? fee % count : 0n))
    const delivered = failure === undefined
    const events = signedEvents(row, hash)
    if (isNew) events.push({ type: 'settlement.included', data: { slot, hash, block, blockHash, gasUsed: 1, gasPriceWei, delivered } })
    if (isNew && failure) events.push(failedEvent(row, failure, true))
    if (isFinal) events.push({ type: 'settlement.final', data: { slot, hash, block } })
    const status = !isFinal ? 'included' : error ? 'reverted' : 'final'
    await change(deps, row, { status, txHash: hash, blockNumber: String(block), blockHash, gasUsed: '1', gasPriceWei, delivered }, events)
  }
}

/**
 * Ends the settlements of a run that none of the stored extrinsics has delivered: a member sent its own, or a restore or a pruned block lost
 * the record. A call for another account is not compared, because its result is unknown without that extrinsic’s events.
 */
export async function recordMarkedRun(deps: RuntimeDeps, rows: readonly SettlementRecord[], final: SubstrateBlock): Promise<void> {
  const inclusion = { number: final.number, hash: final.hash, index: 0, result: { feePlanck: '0' } }
  for (const row of rows) {
    const loaded = await loadRun(deps, row.run, ['settling'])
    if (!loaded || !isPrepared(loaded)) return
    const failure = isComparableCall(row.payload) && (await confirmDelivery(deps, loaded, row)).failure
    if (failure) await abandon(deps, [row], failure)
    else await markExecuted(deps, [row], rows, { hash: row.txHash ?? row.run, inclusion, fee: 0n, isFinal: true })
  }
}

/** Ends settlements that will not be sent. Without a failure, they count as expired. */
export async function abandon(deps: RuntimeDeps, rows: readonly SettlementRecord[], failure?: Failure): Promise<void> {
  for (const row of rows) await change(deps, row, { status: 'abandoned' }, failure ? [failedEvent(row, failure, false)] : [])
}

const batchFailure = (error: string): Failure => ({
  code: 'extrinsic_failed',
  message: `The chain rejected the update with ${error}, so none of this run’s writes took effect there.`,
  remedy: error.includes('.FeesNotMet')
    ? 'The deployment’s account pays the XCM delivery fee, so fund it. The deployment’s page shows its address.'
    : 'Check the call’s arguments, and the balance and permissions of the deployment’s account.',
})

/** `error` is null for a call that succeeded, and undefined if its events are not available. */
function nestedFailure(error: string | null | undefined): Failure | undefined {
  if (error === null) return undefined
  return error
    ? {
        code: 'proxy_call_failed',
        message: `The call for your account failed with ${error}.`,
        remedy: 'Check its arguments, your account’s balance, and that the proxy type allows the call. Then start a new run.',
      }
    : {
        code: 'proxy_call_failed',
        message: 'The chain carried this run, but the events that say whether the call for your account succeeded were not found.',
        remedy: 'Look your account up in a block explorer before you repeat the call.',
      }
}
