// On Ethereum, a receiver can use only the gas that it is given, so the anchor survives its failure. On pallet-revive, that gas can be worth
// more weight than a whole transaction has, and the caller keeps no 1/64. A receiver that burns it makes `settle` itself run out of gas.

import { type Hex, slice } from 'viem'
import { sightingSchema } from '../../../bricks/kit'
import type { CallBlock, Chain, ChainCall, Clock } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import { isChainTimeout } from '../../protocol/settle/chain-timeout'
import { forwarderAddress } from '../../protocol/settle/encode'
import { decodeRevert, OUT_OF_GAS_REASON } from '../../protocol/settle/revert'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from '../runs/load'
import { answerProtocolOf } from './check-answer'
import { confirmRevert, isKeptOnChain, isStoredForRedelivery } from './check-delivery'
import { TIMED_OUT } from './relay'

/** Runtime code that accepts every call. */
const STOP = '0x00'
/** A node that takes this long for a report without its receiver is slow itself, so its timeouts prove nothing. */
const SLOW_NODE_MS = 5_000

/** What a receiver does to its transaction. With `reverts`, the anchor survives, as on Ethereum. */
type ReceiverFault = 'burns' | 'hangs' | 'reverts'

/** Whether a report’s receiver may be why its estimate failed with `reason`. Our own feeds and groups have no unbounded work. */
export async function mayBeExhausted(chain: Chain, { run }: PreparedRun, report: SlotReport, reason: string | undefined): Promise<boolean> {
  const isFeed = report.feeds || run.prepared.targets[report.node]?.[report.targetIndex]?.feed
  return (reason === OUT_OF_GAS_REASON || reason === TIMED_OUT) && !isFeed && chain.isRevive()
}

/**
 * Decides on a `call` to the anchor whose estimate ran out of gas or time. It returns unless the receiver is shown to be the cause.
 * @throws {DeliveryReverts}
 * @throws {Fault} `delivery_waiting`.
 */
export function checkExhaustion(deps: RuntimeDeps, chain: Chain, loaded: PreparedRun, report: SlotReport, call: ChainCall): Promise<void> {
  return confirmRevert(deps, chain, loaded, report, async () => {
    const findAt = (at: CallBlock) => findReceiverFault(deps.clock, chain, report, call, at)
    const fault = await findAt('pending').catch(() => findAt('latest'))
    return fault && (fault === 'reverts' || describeExhaustion(chain, loaded, report, fault))
  })
}

/**
 * Compares a call to the anchor with a control, in which a state override replaces the receiver’s code. Returns null if the call succeeds,
 * or if the node or the report may be the cause.
 */
export async function findReceiverFault(
  clock: Pick<Clock, 'monotonicMs'>,
  chain: Chain,
  report: SlotReport,
  call: ChainCall,
  at: CallBlock,
): Promise<ReceiverFault | null> {
  const settle = { ...call, from: chain.relayer }
  async function runControl() {
    const startMs = clock.monotonicMs()
    const result = await chain.tryCall({ ...settle, codes: { [report.receiver]: STOP } }, at).catch(() => null)
    return !result?.ok ? 'failed' : clock.monotonicMs() - startMs < SLOW_NODE_MS ? 'fast' : 'slow'
  }
  const control = await runControl()
  const result = await chain.tryCall(settle, at).catch((error: unknown) => (isChainTimeout(error) ? null : Promise.reject(error)))
  if (!result) return control === 'fast' && (await runControl()) === 'fast' ? 'hangs' : null
  if (result.ok) return isStoredForRedelivery(result.data) ? 'reverts' : null
  if (result.revert.kind !== 'out_of_gas') return result.revert.reason === 'DeliveryFailed()' ? 'reverts' : null
  return control !== 'failed' || (await burnsAlone(chain, report, at)) ? 'burns' : null
}

/** For a node without state overrides: whether the receiver also uses up a transaction of its own, while other calls succeed. */
async function burnsAlone(chain: Chain, slotReport: SlotReport, at: CallBlock): Promise<boolean> {
  const { anchor, receiver, payload, report } = slotReport
  const result = await chain.tryCall({ from: forwarderAddress({ anchor, deployment: report.deployment }), to: receiver, data: payload }, at)
  if (result.ok || (result.revert.kind !== 'out_of_gas' && result.revert.reason !== 'invalid opcode')) return false
  return (await isKeptOnChain(chain, slotReport).catch(() => null)) !== null
}

function describeExhaustion({ settings }: Chain, loaded: PreparedRun, report: SlotReport, fault: 'burns' | 'hangs'): FailedDelivery {
  const { slot, receiver } = report
  const consumer = consumerOf(loaded, report)
  const subject = `${consumer ? `The callback of ${consumer}` : `The call to ${receiver}`} on ${settings.name}`
  const effect =
    fault === 'burns'
      ? 'uses up all the gas of its transaction'
      : 'uses more gas than the RPC node can simulate in time, although the node simulates the rest of the report at once'
  return {
    slot,
    chain: settings.id,
    receiver,
    sent: false,
    revert: decodeRevert(null, 'out of gas'),
    code: consumer ? 'callback_out_of_gas' : 'delivery_out_of_gas',
    message: `${subject} ${effect}.${consumer ? ' The request remains open.' : ''}`,
    remedy:
      'Check the contract for an unbounded loop, or an invalid opcode such as a failed assert before Solidity 0.8. A higher gas limit does not help.',
  }
}

/** Returns the contract that an answer calls back. It is the third argument of an Operator’s answer, and a topic of other requests. */
function consumerOf(loaded: PreparedRun, report: SlotReport): Hex | undefined {
  const protocol = answerProtocolOf(loaded, report)
  const sighting = sightingSchema.safeParse(loaded.run.input).data
  if (!protocol || sighting?.kind !== 'event') return undefined
  const word = protocol === 'any-api' ? slice(report.payload, 68, 100) : sighting.log.topics[2]
  return word ? `0x${word.slice(-40)}` : undefined
}
