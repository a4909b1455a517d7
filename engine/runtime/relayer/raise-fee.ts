import { type Hex, parseTransaction } from 'viem'
import type { BlockRef, Chain, ChainCall, NonceRecord, SettlementRecord, TxRecord } from '../../world'
import { advance } from '../runs/advance'
import type { RuntimeWorld } from '../world'
import { getGasPrice } from './gas-price'
import { relayerEmpty, send } from './relay'
import { carriedOver, grossOf } from './withdraw'

/** A nonce that no block has taken, with the newest transaction signed for it. */
export interface Stuck {
  record: NonceRecord
  newest: TxRecord
  settlement: SettlementRecord | null
}

/** What offers so many times more than a new transaction would does not wait for its fee. */
const ample = 3n

const isExpired = ({ clock }: RuntimeWorld, { settlement }: Stuck): boolean =>
  settlement !== null && clock.nowMs() >= settlement.validUntilMs

/**
 * Whether a replacement may help. No offer can be taken back, so fees that rose for as long as a relayer was empty, or a node passed nothing on,
 * would all be paid afterwards. @throws {Fault} `fee_above_cap`, and what the chain says.
 */
export async function isWorthRaising(world: RuntimeWorld, chain: Chain, stuck: Stuck): Promise<boolean> {
  const { newest } = stuck
  if (isExpired(world, stuck) && parseTransaction(newest.raw).data !== undefined) return true
  const { balanceWei, maxFeePerGasWei } = await getGasPrice(chain)
  if (newest.gas * newest.maxFeePerGasWei >= balanceWei) return false
  // A withdrawal of more than is left is replaced by a smaller one.
  return newest.maxFeePerGasWei < ample * maxFeePerGasWei || grossOf(newest) > balanceWei
}

/** Raises the fee of a transaction that is not taken; one whose report has expired gives its nonce to a transfer to itself. */
export async function raiseFee(world: RuntimeWorld, chain: Chain, stuck: Stuck, head: BlockRef): Promise<void> {
  const { record, newest, settlement } = stuck
  const isGivenUp = isExpired(world, stuck)
  const call: ChainCall = isGivenUp ? { to: record.address, data: '0x' } : { to: record.to, data: record.data }
  // Where gas pays for bytes on a chain below, as on Arbitrum, what even a transfer needs changes by the minute.
  const simulated = await chain.simulate(call)
  const needed = simulated.ok ? BigInt(Math.ceil(Number(simulated.gas) * chain.settings.gas.estimateMultiplier)) : newest.gas
  const signed = await chain.sign(
    { ...call, gas: isGivenUp || needed > newest.gas ? needed : newest.gas, ...(await carriedOver(chain, newest)) },
    record.nonce,
    newest,
  )
  // Only the newest is sent again, so it must be one that a node takes.
  const balanceWei = await chain.balanceWei(chain.relayer)
  if (grossOf(signed) > balanceWei) throw relayerEmpty(chain, balanceWei, grossOf(signed))
  await world.store.addTransaction(
    { ...signed, chain: record.chain, address: record.address, signedAtBlock: head.number },
    world.clock.nowMs(),
  )
  await send(world, chain, signed)
  if (settlement && !isGivenUp) await markBroadcast(world, settlement, signed.hash)
}

/** Notes that a settlement’s bytes were sent, or sent again under a higher fee. */
export async function markBroadcast(world: RuntimeWorld, { run, slot }: SettlementRecord, hash: Hex) {
  await advance(world, {
    run,
    from: ['settling'],
    settlement: { slot, from: ['signed', 'broadcast'], status: 'broadcast', txHash: hash },
    events: [{ type: 'settlement.broadcast', data: { slot, hash } }],
  })
}
