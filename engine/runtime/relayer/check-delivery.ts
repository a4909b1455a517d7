import { encodeFunctionData, type Hex, hexToBigInt } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { CallBlock, Chain, ChainCall } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import { gasLimitFor, settleGas } from '../../protocol/settle/gas'
import { createLruCachePerDeps } from '../async/lru-cache'
import type { RuntimeDeps } from '../deps'
import type { PreparedRun } from '../runs/load'
import { describeFailedDelivery } from './delivery-failure'

/** Thrown instead of sending a delivery that is known to revert. */
export class DeliveryReverts extends Error {
  readonly failure: FailedDelivery
  /** For an answer: the transaction that has answered its request already. */
  readonly answeredBy: Hex | undefined

  constructor(failure: FailedDelivery, answeredBy?: Hex) {
    super(failure.message)
    this.failure = failure
    this.answeredBy = answeredBy
  }
}

/** `Status.Kept` in the v1 and v2 anchor contracts: the report is stored on chain, and the call to its receiver failed. */
const STATUS_KEPT = 2n
/** A feed that accepted a simulated write is not simulated again for this long, unless its settlement’s gas grows by over a tenth. */
const FEED_CHECK_TTL_MS = 600_000
/** How long after its observation a reverting delivery may wait for earlier runs that have not been sent. */
const EARLIER_RUN_WAIT_MS = 30_000

const checkedFeeds = createLruCachePerDeps<{ gas: bigint; deliveryGas: number; atMs: number }>(10_000)
const feedKey = ({ chain, receiver }: Pick<SlotReport, 'chain' | 'receiver'>) => `${chain}/${receiver}`

/** Makes the next write to a feed be simulated again. Call it when a delivery has failed. */
export const invalidateFeedCheck = (deps: RuntimeDeps, feed: Pick<SlotReport, 'chain' | 'receiver'>): void =>
  checkedFeeds(deps).delete(feedKey(feed))

/**
 * Checks that the receiver would accept a report, by running the relayer’s own `call` to the anchor with `eth_call`. The receiver then sees
 * the same sender, origin and gas as in the transaction. If the node cannot answer, the check passes.
 * @throws {DeliveryReverts} if the delivery is known to revert.
 * @throws {Fault} `delivery_waiting` if it reverts now, but may succeed after a transaction or block that is still to come.
 */
export async function checkDelivery(deps: RuntimeDeps, chain: Chain, loaded: PreparedRun, report: SlotReport, call: ChainCall) {
  const { deliveryGas } = report.report
  const atMs = deps.clock.monotonicMs()
  // A feed created by the factory can only fail by running out of gas, and a gas repricing already shows in the settlement’s gas estimate.
  // A group can be frozen at any time.
  const feedGas = !report.feeds && loaded.run.prepared.targets[report.node]?.[report.targetIndex]?.feed ? call.gas : undefined
  const checked = checkedFeeds(deps).get(feedKey(report))
  if (feedGas !== undefined && checked?.deliveryGas === deliveryGas && atMs - checked.atMs < FEED_CHECK_TTL_MS) {
    if (feedGas < checked.gas) checked.gas = feedGas
    if (feedGas * 10n <= checked.gas * 11n) return
  }
  invalidateFeedCheck(deps, report)
  const failsNow = await wouldFail(chain, call, 'latest')
  if (failsNow === false && feedGas !== undefined) {
    // The first estimate may include the forwarder’s creation. That would hide a repricing, so it is limited to an update’s usual gas.
    const usualGas = gasLimitFor(BigInt(settleGas(loaded.run.prepared.committee.n) + deliveryGas), chain.settings.gas.estimateMultiplier)
    checkedFeeds(deps).set(feedKey(report), { gas: !checked && feedGas > usualGas ? usualGas : feedGas, deliveryGas, atMs })
  }
  if (!failsNow) return
  await confirmRevert(
    deps,
    chain,
    loaded,
    report,
    async () => (await wouldFail(chain, call, 'pending')) ?? (await wouldFail(chain, call, 'latest')),
  )
}

/**
 * Decides on a delivery that fails in the latest block, and returns only if `failsInNextBlock` finds that it would succeed there. That
 * function may return the failure itself, which saves the simulations that look for its reason.
 * @throws {DeliveryReverts}
 * @throws {Fault} `delivery_waiting`.
 */
export async function confirmRevert(
  deps: RuntimeDeps,
  chain: Chain,
  loaded: PreparedRun,
  report: SlotReport,
  failsInNextBlock: () => Promise<FailedDelivery | boolean | null>,
): Promise<void> {
  // The reason to wait is read first, so that the deciding simulation sees everything that was mined until then.
  const waitReason = await findWaitReason(deps, chain, loaded, report)
  // Simulate in the next block, because keeper contracts often compare timestamps, and the latest block can be hours old on a chain without
  // empty blocks.
  const failure = await failsInNextBlock()
  if (!failure) return
  if (waitReason)
    throw new Fault('delivery_waiting', `The call to ${report.receiver} on ${chain.settings.name} would revert now.`, {
      remedy: `It is simulated again after ${waitReason}.`,
      retry: true,
    })
  if (failure !== true) throw new DeliveryReverts(failure)
  throw new DeliveryReverts(await describeFailedDelivery(deps, chain, loaded, report, { sent: false, blocks: ['pending', 'latest'] }))
}

/** Whether the receiver fails in a call of the anchor’s `settle` or `redeliver`. Null if the node cannot answer, or the anchor itself reverts. */
export async function wouldFail(chain: Chain, call: ChainCall, at: CallBlock): Promise<boolean | null> {
  const result = await simulateAnchorCall(chain, call, at)
  if (!result) return null
  if (!result.ok) return result.revert.reason === 'DeliveryFailed()' ? true : null
  return isStoredForRedelivery(result.data)
}

/**
 * Runs the relayer’s call to an anchor with `eth_call`. Returns null if the node cannot answer.
 * @throws {Fault} `anchor_missing` if a reorg or a reset has removed the v2 anchor contract. A transaction to it would be paid for and do
 * nothing.
 */
export async function simulateAnchorCall(chain: Chain, call: ChainCall, at: CallBlock) {
  const result = await chain.tryCall({ ...call, from: chain.relayer }, at).catch(() => null)
  if (result?.ok === false && result.revert.kind === 'no_code' && call.to === ANCHOR_ADDRESS)
    throw new Fault('anchor_missing', `${chain.settings.name} no longer has the second generation of contracts.`, {
      remedy: 'Nothing was sent. Ask an admin to deploy it from the chain’s settings.',
      retry: true,
    })
  return result
}

/**
 * Describes a pending event that could still make the call succeed: earlier deliveries being mined, or the next block. Returns null if
 * there is none.
 */
async function findWaitReason({ store, clock }: RuntimeDeps, chain: Chain, { run }: PreparedRun, { report }: SlotReport) {
  const { id, local, blockTimeMs } = chain.settings
  const observedAtMs = Number(report.observedAt)
  const ageMs = clock.nowMs() - observedAtMs
  const { unmined, unsent } = await store.earlierDeliveries(id, run)
  if (unmined || (unsent && ageMs < EARLIER_RUN_WAIT_MS)) return 'the deployment’s earlier deliveries are mined'
  // Many nodes treat `pending` as `latest`. The wait is bounded, because a chain may make no empty blocks.
  if (local || ageMs > Math.max(3 * blockTimeMs, 5_000)) return null
  return (await chain.head()).timeMs < observedAtMs ? 'the next block' : null
}

/**
 * Whether the anchor stores a report for `redeliver`, because it was settled and its receiver failed. The v2 anchor never stores a feed
 * write.
 */
export async function isKeptOnChain(chain: Chain, { anchor, report: { deployment, run, slot } }: SlotReport): Promise<boolean> {
  const data = encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'statusOf', args: [deployment, run, slot] })
  return isStoredForRedelivery((await chain.call({ to: anchor, data })) ?? '0x')
}

/** Whether an anchor’s `settle` or `statusOf` returned `Status.Kept`. */
export const isStoredForRedelivery = (data: Hex): boolean => data !== '0x' && hexToBigInt(data) === STATUS_KEPT
