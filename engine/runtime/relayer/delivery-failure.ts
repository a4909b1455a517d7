import { isAddressEqual } from 'viem'
import { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import type { CallBlock, Chain } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import { explainAnswerRevert } from '../../protocol/settle/answers/explain-answer'
import { isContractSenderError, OTHER_SENDER } from '../../protocol/settle/contract-sender'
import { forwarderAddress } from '../../protocol/settle/encode'
import { explainFeedWriter } from '../../protocol/settle/explain-feed-writer'
import { explainRevert } from '../../protocol/settle/explain-revert'
import { MAX_TRANSACTION_GAS } from '../../protocol/settle/gas'
import type { Revert } from '../../protocol/settle/revert'
import { OUT_OF_GAS_REASON } from '../../protocol/settle/revert'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import { explainBatchRevert } from '../../protocol/settle/safe-batch/explain'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from '../runs/load'
import { loadBatchNames } from '../runs/safe/batch-names'
import { explainGroupRefusal } from './feed-group'
import { discardGroupGas } from './group-gas'
import { measureFeedWrite } from './measure-feed-write'
import { readFeedWriter, writesMovableFeed } from './movable-feed'
import { type Delivery, simulateDelivery } from './simulate-delivery'

const UNKNOWN: Revert = { kind: 'unknown', reason: 'reverted for an unknown reason', data: '0x' }
const MOVABLE_FEED_GAS = MAX_TRANSACTION_GAS / 2
const RESEND_WITH_MORE_GAS = 'To complete this run’s call with more gas, choose Send again on the run’s page.'
const OUT_OF_GAS: Revert = { kind: 'out_of_gas', reason: OUT_OF_GAS_REASON, data: '0x' }

/**
 * Describes a delivery that is known to fail. The forwarder copies no return data, so the reason comes from simulating the receiver’s call
 * at each of `blocks` in turn, until it reverts. A node that cannot answer only leaves the reason unknown.
 */
export async function describeFailedDelivery(
  deps: RuntimeDeps,
  chain: Chain,
  loaded: PreparedRun,
  slotReport: SlotReport,
  { sent, blocks }: { sent: boolean; blocks: readonly CallBlock[] },
): Promise<FailedDelivery> {
  const { run, bundle, terms } = loaded
  const { slot, node, targetIndex, anchor, receiver, payload, report, feeds } = slotReport
  const { deployment } = report
  const isMovableFeed = await writesMovableFeed(chain, run.prepared, slotReport).catch(() => false)
  // For a feed write, the v2 anchor contract ignores the gas limit in the signed report.
  const deliveryGas = isMovableFeed ? MOVABLE_FEED_GAS : report.deliveryGas
  const delivery = { forwarder: forwarderAddress({ anchor, deployment }), receiver, payload, deliveryGas }
  const target = run.prepared.targets[node]?.[targetIndex]
  const revert = await findRevert(chain, delivery, blocks, target?.feed === true && !isMovableFeed && !feeds)
  const failure = { slot, chain: chain.settings.id, receiver, sent, revert }
  const batch = batchOf(slotReport)
  if (batch) return { ...failure, ...explainBatchRevert(revert, batch, await loadBatchNames(deps, loaded, slot), chain.settings.name) }
  const refusal = feeds && (await explainGroupRefusal(chain, terms, slotReport).catch(() => null))
  if (refusal) return { ...failure, ...refusal }
  if (target?.gasPerFeed && (revert.kind === 'out_of_gas' || revert.kind === 'unknown')) discardGroupGas(chain)
  if (target?.gasPerFeed && revert.kind === 'out_of_gas')
    return {
      ...failure,
      code: 'delivery_out_of_gas',
      message: `The feed group ${receiver} needs more gas than was measured on ${chain.settings.name}.`,
      remedy: 'The next run reserves more. If this keeps happening, deploy a new version with a higher deliveryMultiplier in its terms.',
    }
  if (isMovableFeed) {
    // The writer is read even if the revert is unknown, because some nodes cannot simulate a call from the forwarder.
    const [feed, head] = await Promise.all([readFeedWriter(chain, receiver), chain.head()]).catch(() => [null, null] as const)
    const isOwnFeed = ownEntryOf(terms.targets, node)?.[targetIndex]?.contract === 'feed'
    const context = { ...delivery, chainName: chain.settings.name, isOwnFeed }
    if (feed && !isAddressEqual(feed.writer, delivery.forwarder))
      return { ...failure, ...explainFeedWriter(feed, { ...context, nowMs: head.timeMs }) }
  }
  const isAnswer = bundle.content.settlements.some((point) => point.node === node && point.answer)
  const answerExplanation = isAnswer && explainAnswerRevert(revert, { ...delivery, sent })
  if (answerExplanation) return { ...failure, ...answerExplanation }
  const explanation = explainRevert(revert, {
    ...delivery,
    chainName: chain.settings.name,
    deliveryMultiplier: target?.deliveryMultiplier ?? 1,
    isFeed: bundle.content.settlements.some((point) => point.node === node && point.feed),
    isGroup: feeds !== undefined,
    isMultiplierSigned: anchor === ANCHOR_ADDRESS,
  })
  // The v2 anchor contract stores a failed call that was mined, and its `redeliver` may provide more gas than the report specifies.
  const canGetMoreGas = sent && anchor === ANCHOR_ADDRESS && !isMovableFeed && revert.kind === 'out_of_gas'
  return { ...failure, ...explanation, ...(canGetMoreGas ? { remedy: `${explanation.remedy} ${RESEND_WITH_MORE_GAS}` } : {}) }
}

/** Finds why a delivery fails. Its kind is `unknown` if no simulation from the forwarder reproduces the failure. */
export async function findRevert(
  chain: Pick<Chain, 'relayer' | 'tryCall'>,
  delivery: Delivery,
  blocks: readonly CallBlock[],
  isFactoryFeed: boolean,
): Promise<Revert> {
  let isSenderRejected = false
  async function firstRevert(forwarder: Delivery['forwarder']): Promise<Revert | null> {
    for (const block of blocks) {
      const result = await simulateDelivery(chain, { ...delivery, forwarder }, block).catch((error: unknown) => {
        isSenderRejected ||= isContractSenderError(error)
      })
      if (result && !result.ok) return result.revert
    }
    return null
  }
  const revert = await firstRevert(delivery.forwarder)
  if (revert) return revert
  if (isFactoryFeed) {
    const shortfall = await measureFeedWrite(chain, delivery.deliveryGas).catch(() => null)
    return shortfall ? { ...OUT_OF_GAS, gasNeeded: shortfall.gasNeeded } : UNKNOWN
  }
  const other = isSenderRejected ? await firstRevert(OTHER_SENDER) : null
  if (!other) return UNKNOWN
  // Any other failure may be the contract’s access check, which the forwarder would pass.
  return other.kind === 'no_code' || other.kind === 'out_of_gas' ? other : { ...UNKNOWN, otherSenderReason: other.reason }
}

/** Describes a delivery whose gas limit is more than a transaction can provide, so that `settle` reverts with `UnderGassed`. */
export function describeGasAboveCap(
  { settings: { id, name } }: Chain,
  { slot, anchor, receiver, report, feeds }: SlotReport,
  isMovableFeed: boolean,
): FailedDelivery {
  const [gas, cap] = [report.deliveryGas, MAX_TRANSACTION_GAS].map((amount) => amount.toLocaleString('en-US'))
  const failure = { slot, chain: id, receiver, sent: false, code: 'delivery_out_of_gas', revert: OUT_OF_GAS }
  if (isMovableFeed)
    return {
      ...failure,
      message: `The write to the feed ${receiver} ran out of gas with every gas limit that was simulated on ${name}.`,
      remedy: 'Ask an admin to use an RPC node that allows more gas in a simulation. No setting limits this write.',
    }
  const lowerMultiplierHint =
    anchor === ANCHOR_ADDRESS
      ? `or deliveryMultiplier for ${name} in the terms, and deploy the new version`
      : `or ask an admin to lower “Gas multiplier” in the settings of ${name}`
  return {
    ...failure,
    message: `The call to ${receiver} must be given ${gas} gas, which is more than a transaction on ${name} can provide.`,
    remedy: feeds
      ? `Deploy a new version with fewer feeds, or a lower deliveryMultiplier for ${name} in its terms.`
      : `Lower “Gas limit” of ${receiver === SAFE_CALLS_ADDRESS ? 'the calls or their number' : 'Contract write'}, ${lowerMultiplierHint}. On Ethereum their product must stay below ${cap} (EIP-7825).`,
  }
}
