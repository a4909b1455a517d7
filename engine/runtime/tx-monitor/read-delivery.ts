import { decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { feedAbi, oracleAnchorAbi } from '../../contracts/abi.gen'
import type { BlockRef, Chain, Receipt, SettlementRecord } from '../../interfaces'
import { decodeGroupWrite } from '../../protocol/attest/group-call'
import type { FailedDelivery } from '../../protocol/record/failed-deliveries'
import type { UnwrittenFeed } from '../../protocol/record/unwritten-feed'
import { readDeliveryEvent } from '../../protocol/settle/delivery-event'
import type { RuntimeDeps } from '../deps'
import { findEarlierAnswer } from '../relayer/check-answer'
import { invalidateFeedCheck } from '../relayer/check-delivery'
import { describeFailedDelivery } from '../relayer/delivery-failure'
import { FEED_WRITE_SELECTOR, writesMovableFeed } from '../relayer/movable-feed'
import { lowerAddress } from '../relayer/relay'
import { isDeliveredBy, readAtOrAfter } from '../runs/evm-delivery'
import { isPrepared, loadRun } from '../runs/load'
import { outcomeOf } from '../runs/outcome'
import { confirmDelivery, type FoundDelivery, needsComparison } from '../runs/results/confirm-delivery'
import { findUnwrittenFeeds } from './read-group-writes'

/** What a mined transaction did with its report. */
export interface MinedDelivery {
  delivered: boolean
  /** The feed accepted the call and ignored its value, because the feed holds a value that was observed later. */
  superseded?: true
  /** The feeds of a group that did not take their values. If none took its value, the report is `superseded` too. */
  unwritten?: UnwrittenFeed[]
  failure?: FailedDelivery | undefined
  /** For a failed answer: the transaction that answered its request first. */
  answeredBy?: Hex
}

/** Reads from a receipt whether the receiver accepted the report, and finds the reason if it did not. Null if the report was not settled. */
export async function readDelivery(
  deps: RuntimeDeps,
  chain: Chain,
  settlement: SettlementRecord,
  receipt: Receipt,
): Promise<MinedDelivery | null> {
  if (receipt.status !== 'success') return null
  const logged = loggedDelivery(settlement, receipt)
  const delivered = logged ?? (await storedDelivery(chain, settlement, receipt))
  if (delivered === null) return null
  if (!delivered) {
    const failure = await explainMinedFailure(deps, chain, settlement, receipt)
    const found = failure?.code === 'request_closed' ? await loadReport(deps, settlement) : null
    const answeredBy = found && (await findEarlierAnswer(chain, found.loaded, found.report, receipt.blockNumber))
    return { delivered, failure, ...(answeredBy && { answeredBy }) }
  }
  if (decodeGroupWrite(settlement.payload)) return { delivered, ...(await readGroupWrites(deps, chain, settlement, receipt)) }
  if (!logged) return compareEarlierDelivery(deps, settlement)
  return (await isIgnoredByFeed(deps, chain, settlement, receipt)) ? { delivered, superseded: true } : { delivered }
}

/** The anchor has ignored the transaction, because another one had delivered its run and slot. */
async function compareEarlierDelivery(deps: RuntimeDeps, settlement: SettlementRecord): Promise<MinedDelivery> {
  const found = await loadReport(deps, settlement)
  if (!found || !needsComparison(found.loaded, found.report)) return { delivered: true }
  return judgeIgnoredTransaction(await confirmDelivery(deps, found.loaded, found.report))
}

/** A transaction that the anchor has ignored counts as delivered only if the earlier delivery has made the same call. */
export const judgeIgnoredTransaction = ({ failure }: FoundDelivery): MinedDelivery =>
  failure ? { delivered: false, failure: { ...failure, sent: true } } : { delivered: true }

async function readGroupWrites(
  deps: RuntimeDeps,
  chain: Chain,
  settlement: SettlementRecord,
  receipt: Receipt,
): Promise<Pick<MinedDelivery, 'superseded' | 'unwritten'>> {
  const found = await loadReport(deps, settlement)
  const unwritten = found ? await findUnwrittenFeeds(chain, found.loaded.terms, found.report, receipt) : []
  if (unwritten.length === 0) return {}
  return unwritten.length === found?.report.feeds?.length ? { unwritten, superseded: true } : { unwritten }
}

/**
 * Returns the failure of a `redeliver` transaction, which reverts as a whole if the receiver fails. Without a recorded failure it would be
 * sent and paid for again. Undefined for any other transaction, and if someone else has redelivered the report.
 */
export async function readFailedRedelivery(deps: RuntimeDeps, chain: Chain, settlement: SettlementRecord, receipt: Receipt) {
  // After a reorg has dropped a failed `settle`, the anchor no longer stores the report, so it is sent again.
  if (receipt.status !== 'reverted' || (await readStatus(chain, settlement, receipt)).value !== false) return undefined
  return explainMinedFailure(deps, chain, settlement, receipt)
}

async function explainMinedFailure(deps: RuntimeDeps, chain: Chain, settlement: SettlementRecord, { blockNumber, blockHash }: Receipt) {
  invalidateFeedCheck(deps, settlement)
  const found = await loadReport(deps, settlement)
  if (!found) return undefined
  // The call ran between the end of the previous block and the end of its own, and either state may hold the cause.
  const previous = await chain.block(blockNumber - 1n).catch(() => null)
  const blocks = [{ hash: blockHash }, ...(previous ? [previous] : []), 'latest' as const]
  return describeFailedDelivery(deps, chain, found.loaded, found.report, { sent: true, blocks })
}

/**
 * Whether a feed ignored a write. The v1 and v2 feed contracts emit an event for every value that they store, which other contracts may
 * not.
 */
async function isIgnoredByFeed(
  deps: RuntimeDeps,
  chain: Chain,
  settlement: SettlementRecord,
  { logs, blockHash, blockNumber }: Receipt,
): Promise<boolean> {
  const { payload, receiver } = settlement
  if (!payload.startsWith(FEED_WRITE_SELECTOR) || logs.some(({ address }) => lowerAddress(address) === receiver)) return false
  const found = await loadReport(deps, settlement)
  if (!found) return false
  const { prepared } = found.loaded.run
  // The v2 anchor contract delivers a feed write again if someone else relayed it first. The feed then ignores a value that it already has.
  if (await writesMovableFeed(chain, prepared, found.report))
    return !(await holdsValue(chain, settlement, { hash: blockHash, number: blockNumber }))
  return prepared.targets[found.report.node]?.[found.report.targetIndex]?.feed === true
}

/** Whether a settlement’s value is the latest in its v2 feed contract at the end of a block, or now if the node lacks that state. */
async function holdsValue(
  chain: Chain,
  { receiver, payload }: SettlementRecord,
  block: Pick<BlockRef, 'hash' | 'number'>,
): Promise<boolean> {
  async function read(functionName: 'latestAnswer' | 'latestObservedAtMs') {
    const call = { from: chain.relayer, to: receiver, data: encodeFunctionData({ abi: feedAbi, functionName }) }
    const { value: result } = await readAtOrAfter(chain, block, (at) => chain.tryCall(call, at))
    return result.ok ? result.data.slice(2) : ''
  }
  const words = await Promise.all([read('latestAnswer'), read('latestObservedAtMs')])
  return payload === `${FEED_WRITE_SELECTOR}${words.join('')}`
}

async function loadReport(deps: RuntimeDeps, { run, slot }: SettlementRecord) {
  const loaded = await loadRun(deps, run, ['settling'])
  if (!loaded || !isPrepared(loaded)) return null
  const report = (await outcomeOf(deps, loaded)).reports.find((one) => one.slot === slot)
  return report ? { loaded, report } : null
}

/**
 * Reads the anchor’s `Settled` or `Redelivered` event. There is none if someone else relayed the report first, except for a write to a v2
 * feed. All installations share the v2 anchor contract, so the deployment must match too.
 */
function loggedDelivery({ anchor, run, slot, report }: SettlementRecord, { logs }: Receipt): boolean | null {
  const events = logs.filter(({ address }) => lowerAddress(address) === anchor).map(readDeliveryEvent)
  return events.find((event) => event?.deployment === report.deployment && event.run === run && event.slot === slot)?.delivered ?? null
}

/** Reads whether the anchor has delivered a report (true), keeps it (false) or does not know it (null), in a receipt’s block or later. */
function readStatus(chain: Chain, { anchor, report, run, slot }: SettlementRecord, { blockNumber, blockHash }: Receipt) {
  const data = encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'statusOf', args: [report.deployment, run, slot] })
  return readAtOrAfter(chain, { hash: blockHash, number: blockNumber }, async (at) => {
    const answer = await chain.call({ to: anchor, data }, at)
    const status = answer === null ? 0 : decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'statusOf', data: answer })
    return status === 0 ? null : status === 1
  })
}

/**
 * Reads the anchor’s status of a report at the end of a receipt’s block, because only that block’s finality is awaited. If the node has
 * pruned that state, a delivery counts once it is known to precede the end of that block, or to be final.
 * @throws {Fault} `chain_behind` until then.
 */
async function storedDelivery(chain: Chain, settlement: SettlementRecord, receipt: Receipt): Promise<boolean | null> {
  const { value, isLater } = await readStatus(chain, settlement, receipt)
  if (!value || !isLater) return value
  const { report, run } = settlement
  const final = await chain.final()
  const block = final.number < receipt.blockNumber ? await chain.block(receipt.blockNumber) : final
  const delivery = { ...settlement, isFeed: false, observedAtMs: Number(report.observedAt) }
  if (block && (await isDeliveredBy(chain, { deployment: report.deployment, run }, delivery, block))) return true
  throw new Fault('chain_behind', `Another transaction has delivered the report on ${chain.settings.name}, and may not be final yet.`, {
    remedy: 'No action is needed. The run continues at the latest when a block after the report’s expiry is final.',
    retry: true,
  })
}
