// These checks compare the canonical blocks and what the nodes were sent with what the API shows. They know nothing of the relayer’s design.

import { formatEther, type Hex, parseEventLogs, parseGwei } from 'viem'
import { anchorAbi } from '../../../contracts/abi.gen'
import { account } from '../model/accounting.fixture'
import { MAX_FEE_GWEI, MAX_LAG_BLOCKS, type Sequence, SUGGESTED_TIP_GWEI } from './sequences.fixture'
import type { Stage } from './stage.fixture'

/** However long a fault lasts, the relayer signs at most this many transactions for one nonce. */
const MAX_TRANSACTIONS_PER_NONCE = 16
/** The manual lets a fee rise while it is below three times that of a new transaction. The last raise may double it. */
const MAX_FEE_FACTOR = 6n
/** A message can need a feed, a signer set and a report. */
const TRANSACTIONS_PER_MESSAGE = 3

/** Returns the transactions in which the anchor has delivered a run’s report. Both generations have the same events. */
export function deliveriesOf({ world, startBlock }: Stage, run: Hex): Hex[] {
  const logs = world.chain.minedAfter(startBlock).flatMap(({ receipt }) => receipt.logs.filter(({ topics }) => topics[2] === run))
  return parseEventLogs({ abi: anchorAbi, eventName: ['Settled', 'Redelivered'], logs })
    .filter(({ args }) => !('delivered' in args) || args.delivered)
    .map(({ transactionHash }) => transactionHash)
}

/** Returns the runs that have not ended, and the nonces that the store or the chain has not closed. */
export async function findUnfinished(stage: Stage): Promise<string[]> {
  const { world, messages, network } = stage
  const runs = await Promise.all(messages.map(({ run }) => world.model.engine.store.run(run)))
  const unmined = [...network.received.values()].map(({ nonce }) => nonce).filter((nonce) => nonce >= world.chain.head().nonce)
  return [
    ...runs.flatMap((run) => (run?.endedMs === null ? `Run ${run.id.slice(0, 8)} is still ${run.status}: ${run.reason}` : [])),
    ...(await stage.openNonces()).map(({ nonce, purpose }) => `Nonce ${nonce} (${purpose}) is still open.`),
    ...[...new Set(unmined)].map((nonce) => `Nonce ${nonce} was sent to a node, and is not mined.`),
  ]
}

/**
 * Checks that no call was delivered twice, and that the API and the chain agree on which reports were delivered. A run may show a later
 * transaction than the one that delivered, which only confirmed the delivery. An anchor may repeat a feed’s write, which the feed ignores.
 */
async function checkRuns(stage: Stage): Promise<string[]> {
  const mined = stage.world.chain.minedAfter(stage.startBlock).map(({ transaction }) => transaction.hash)
  const checks = stage.messages.map(async ({ run: id, subject }) => {
    const { run, settlements } = await stage.world.model.engine.api().getRun(id)
    const { length } = deliveriesOf(stage, id)
    const name = `Run ${id.slice(0, 8)} (${run.status}: ${run.reason})`
    if (length > 1 && !subject.workflow.isFeed) return `${name} was delivered ${length} times.`
    if ((run.status === 'settled') !== length > 0) return `${name} has ${length} deliveries on chain.`
    const wrong = settlements.find(({ delivered, txHash }) => delivered && (length === 0 || !mined.includes(txHash ?? '0x')))
    return wrong ? `${name} shows a delivery in ${wrong.txHash}, which the chain does not have.` : []
  })
  return (await Promise.all(checks)).flat()
}

/** Checks at the receivers that each message was paid or written at most once, and is otherwise superseded or an open item. */
async function checkReceivers({ world: { model }, messages }: Stage): Promise<string[]> {
  const subjects = [...new Set(messages.map(({ subject }) => subject))]
  const checks = subjects.map(async (subject) => account(model.chain, subject, await model.owner.listItems(subject), {}))
  return (await Promise.all(checks)).flat()
}

const highest = (amounts: readonly bigint[]) => amounts.reduce((max, one) => (one > max ? one : max), 0n)

/** Returns the max fee of a new transaction at the highest base fee that a node could show, with the highest tip or fee that any node asks for. */
function highestOfferWei({ world, startBlock }: Stage, sequence: Sequence): bigint {
  const faults = 'steps' in sequence ? sequence.steps.flatMap(({ nodes, victim }) => [...nodes, victim?.fault]) : [sequence.blockade.fault]
  const rules = [...sequence.rules, ...faults.flatMap((fault) => (fault && 'rules' in fault ? fault.rules : []))]
  const named = faults.flatMap((fault) => (fault && 'error' in fault ? [fault.error.minTipWei ?? 0n, fault.error.minFeeWei ?? 0n] : []))
  const tipGwei = Math.max(SUGGESTED_TIP_GWEI, ...rules.map(({ minTipGwei = 0 }) => minTipGwei))
  const baseFees = world.chain.blocksAfter(startBlock - MAX_LAG_BLOCKS).map(({ header }) => BigInt(header.baseFeePerGas ?? 0))
  return 2n * highest(baseFees) + parseGwei(`${tipGwei}`) + highest(named)
}

/** Checks that faults make the relayer neither sign nor pay without bound. */
function checkSpending(stage: Stage, sequence: Sequence, minutes: number): string[] {
  const { world, network, messages, startBlock } = stage
  const signed = [...network.received.values()]
  const faults: string[] = []
  for (const nonce of new Set(signed.map((tx) => tx.nonce))) {
    const { length } = signed.filter((tx) => tx.nonce === nonce)
    if (length > MAX_TRANSACTIONS_PER_NONCE) faults.push(`Nonce ${nonce} has ${length} transactions.`)
  }
  const limitsWei = [MAX_FEE_FACTOR * highestOfferWei(stage, sequence), parseGwei(`${MAX_FEE_GWEI}`)]
  for (const { nonce, maxFeeWei } of signed)
    if (limitsWei.some((wei) => maxFeeWei > wei)) faults.push(`Nonce ${nonce} offers ${maxFeeWei} wei for a unit of gas.`)
  // A call is voided at most once a minute, and only an empty transfer is paid for then.
  const mined = world.chain.minedAfter(startBlock)
  const calls = mined.filter(({ transaction }) => transaction.data !== '0x')
  const paid = formatEther((world.chain.blockAt(startBlock)?.balanceWei ?? 0n) - world.chain.head().balanceWei)
  if (calls.length > TRANSACTIONS_PER_MESSAGE * messages.length || mined.length - calls.length > messages.length * Math.ceil(minutes))
    faults.push(`The relayer paid ${paid} for ${mined.length} transactions, of which ${calls.length} are calls.`)
  return faults
}

/** Checks that what left the relayer equals what deployments and the installation were charged. */
async function checkCharges({ world: { chain }, startBlock, chargedWei }: Stage): Promise<string[]> {
  const paid = (chain.blockAt(startBlock)?.balanceWei ?? 0n) - chain.head().balanceWei
  const charged = await chargedWei()
  return paid === charged ? [] : [`The relayer paid ${formatEther(paid)}, but ${formatEther(charged)} was charged.`]
}

/** Returns what is wrong at the end of a sequence that took `minutes`. */
export async function findViolations(stage: Stage, sequence: Sequence, minutes: number): Promise<string[]> {
  return [
    ...(await checkRuns(stage)),
    ...(await checkReceivers(stage)),
    ...checkSpending(stage, sequence, minutes),
    ...(await checkCharges(stage)),
  ]
}
