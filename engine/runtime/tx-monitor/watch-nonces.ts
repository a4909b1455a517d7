import type { Hex } from 'viem'
import { decodeEventLog, decodeFunctionResult, encodeFunctionData } from 'viem'
import { Fault } from '../../../bricks/kit'
import { oracleAnchorAbi } from '../../contracts/abi.gen'
import type { BlockRef, Chain, NonceRecord, Receipt, SettlementRecord, TxRecord } from '../../world'
import { isWorthRaising, markBroadcast, raiseFee, type Stuck } from '../relayer/raise-fee'
import { lower, noteSent, send } from '../relayer/relay'
import { advance } from '../runs/advance'
import type { RuntimeWorld } from '../world'
import { tellRun, whenRecovered } from './chain-incidents'

/** When a transaction is sent again that no block has taken: a node may have forgotten it. */
const sendAgainFor = ({ settings: { local, blockTimeMs } }: Chain): number => (local ? 3_000 : Math.max(3 * blockTimeMs, 15_000))
/** A nonce can be counted before its receipt can be read; only after this is it taken for another’s. */
const foreignAfterFor = ({ settings: { local } }: Chain): number => (local ? 15_000 : 120_000)

/** A transaction that waits for longer is shown as sent; most are mined sooner. */
const shownAfterMs = 500

const missingSince = new Map<string, number>()

/** What waits for a chain. */
export interface Open {
  nonces: readonly NonceRecord[]
  /** Settlements that are not final, those of all these nonces among them. */
  settlements: readonly SettlementRecord[]
}

/** Looks for the receipts of open nonces, sends again what is not known, and raises fees that are too low. Returns how many stay open. */
export async function watchNonces(world: RuntimeWorld, chain: Chain, head: BlockRef, { nonces: open, settlements }: Open): Promise<number> {
  const { id } = chain.settings
  const address = lower(chain.relayer)
  if (open.length === 0 || !mayHaveMoved(chain, head)) return open.length
  const [mined, transactions] = await Promise.all([
    chain.nonce(address, 'latest'),
    world.store.transactions(
      id,
      address,
      open.map(({ nonce }) => nonce),
    ),
  ])
  const awaitedBlocks = awaitedFor(chain, mined, head)
  const judge = async (record: NonceRecord): Promise<boolean> => {
    const sent = transactions.filter(({ nonce }) => nonce === record.nonce)
    const settlement = settlements.find(({ account, nonce }) => account === address && nonce === record.nonce) ?? null
    const landed = record.nonce < mined ? await findReceipt(chain, sent) : null
    if (landed) {
      missingSince.delete(keyOf(record))
      await land(world, chain, record, settlement, landed)
    } else if (record.nonce < mined) await suspectForeign(world, chain, record, settlement)
    else await push(world, chain, record, settlement, sent, { head, awaitedBlocks: record.nonce === mined ? awaitedBlocks : 0n })
    return landed === null
  }
  const stays = await Promise.all(
    open.map((record) =>
      // Trouble with one holds up no other.
      judge(record).catch(async (error: unknown) => {
        const fault = Fault.from(error)
        world.log(`Nonce ${record.nonce} on ${id}: ${fault.message}`, { chain: id })
        const settlement = settlements.find(({ account, nonce }) => account === address && nonce === record.nonce)
        if (settlement) await tellRun(world, settlement.run, fault)
        return true
      }),
    ),
  )
  return stays.filter(Boolean).length
}

const looked = new WeakMap<Chain, { hash: Hex; atMs: number }>()

/** Nothing is mined without a new block: until there is one, a chain that is not local is left alone, though not for good. */
function mayHaveMoved(chain: Chain, { hash }: BlockRef): boolean {
  const atMs = performance.now()
  const last = looked.get(chain)
  if (!chain.settings.local && last?.hash === hash && atMs - last.atMs < sendAgainFor(chain)) return false
  looked.set(chain, { hash, atMs })
  return true
}

async function findReceipt(chain: Chain, sent: readonly TxRecord[]): Promise<Receipt | null> {
  for (const { hash } of sent.toReversed()) {
    const receipt = await chain.receipt(hash)
    if (receipt) return receipt
  }
  return null
}

async function land(world: RuntimeWorld, chain: Chain, record: NonceRecord, settlement: SettlementRecord | null, receipt: Receipt) {
  const delivered = settlement && receipt.status === 'success' ? await deliveryOf(chain, settlement, receipt) : null
  if (settlement && (await landSettlement(world, settlement, receipt, delivered))) return
  const { hash: txHash, blockNumber, blockHash, gasUsed, effectiveGasPriceWei } = receipt
  // What a settlement that succeeded cost stands with it; the transfer that took its place is counted here.
  const isCounted = record.purpose === 'settlement' && (settlement ? delivered !== null : receipt.status === 'success')
  const feeWei = isCounted ? null : gasUsed * effectiveGasPriceWei
  await world.store.markNonce({ ...record, status: statusOf(receipt), txHash, blockNumber, blockHash, feeWei })
}

const statusOf = ({ status }: Receipt) => (status === 'success' ? 'mined' : 'reverted')

/** True when the settlement’s nonce was marked with it. */
async function landSettlement(
  world: RuntimeWorld,
  settlement: SettlementRecord,
  receipt: Receipt,
  delivered: boolean | null,
): Promise<boolean> {
  const { run, slot, status } = settlement
  if (delivered === null) {
    // Mined without the report: reverted, or the self-transfer that took an expired report’s place.
    const expired = world.clock.nowMs() > settlement.validUntilMs
    await advance(world, {
      run,
      from: ['settling'],
      settlement: { slot, from: ['signed', 'broadcast'], status: expired ? 'abandoned' : 'reverted' },
      wakeMs: world.clock.nowMs() + 1_000,
    })
    return false
  }
  const { hash, blockNumber, blockHash, gasUsed, effectiveGasPriceWei } = receipt
  return advance(world, {
    run,
    from: ['settling'],
    ...whenRecovered(world, run),
    settlement: {
      slot,
      from: ['signed', 'broadcast'],
      status: 'included',
      txHash: hash,
      blockNumber: String(blockNumber),
      blockHash,
      gasUsed: String(gasUsed),
      gasPriceWei: String(effectiveGasPriceWei),
      delivered,
      nonceStatus: statusOf(receipt),
    },
    events: [
      // Mined before it was worth a line of its own.
      ...(status === 'signed' ? [{ type: 'settlement.broadcast', data: { slot, hash } } as const] : []),
      {
        type: 'settlement.included',
        data: {
          slot,
          hash,
          block: Number(blockNumber),
          blockHash,
          gasUsed: Number(gasUsed),
          gasPriceWei: String(effectiveGasPriceWei),
          delivered,
        },
      },
    ],
  })
}

/** Whether the receiver took the report, from the anchor’s event or, when somebody else relayed it first, from its status; null when it has not settled. */
async function deliveryOf(chain: Chain, { anchor, report, run, slot }: SettlementRecord, { logs }: Receipt): Promise<boolean | null> {
  for (const { address, topics, data } of logs) {
    const [signature, ...rest] = topics
    if (lower(address) !== anchor || signature === undefined) continue
    const event = decodeEventLog({ abi: oracleAnchorAbi, topics: [signature, ...rest], data, strict: false })
    if (event.eventName === 'Settled' && event.args.run === run && event.args.slot === slot) return event.args.delivered ?? false
  }
  const call = { abi: oracleAnchorAbi, functionName: 'statusOf', args: [report.deployment, run, slot] } as const
  const answer = await chain.call({ to: anchor, data: encodeFunctionData(call) })
  const status = answer === null ? 0 : decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'statusOf', data: answer })
  return status === 0 ? null : status === 1
}

const keyOf = ({ chain, address, nonce }: NonceRecord): string => `${chain}/${address}/${nonce}`

async function suspectForeign(world: RuntimeWorld, chain: Chain, record: NonceRecord, settlement: SettlementRecord | null) {
  const key = keyOf(record)
  const since = missingSince.get(key) ?? performance.now()
  missingSince.set(key, since)
  if (performance.now() - since < foreignAfterFor(chain)) return
  world.log(
    `Nonce ${record.nonce} of ${record.address} on ${record.chain} was spent by a transaction that is not ours. Use this key nowhere else.`,
  )
  missingSince.delete(key)
  if (settlement) {
    const { run, slot } = settlement
    const change = { settlement: { slot, from: ['signed', 'broadcast'], status: 'reverted' }, wakeMs: world.clock.nowMs() } as const
    await advance(world, { run, from: ['settling'], ...change })
  }
  await world.store.markNonce({ ...record, status: 'abandoned' })
}

interface Position {
  head: BlockRef
  /** For how many blocks the chain has waited for this nonce before any later one; 0 while it does not. */
  awaitedBlocks: bigint
}

const awaited = new WeakMap<Chain, { nonce: number; since: bigint }>()

/** Blocks since a nonce was first seen to be next: those before went by while others were mined. */
function awaitedFor(chain: Chain, next: number, head: BlockRef): bigint {
  const known = awaited.get(chain)
  if (known?.nonce === next && known.since <= head.number) return head.number - known.since
  awaited.set(chain, { nonce: next, since: head.number })
  return 0n
}

async function push(
  world: RuntimeWorld,
  chain: Chain,
  record: NonceRecord,
  settlement: SettlementRecord | null,
  sent: readonly TxRecord[],
  position: Position,
) {
  const newest = sent.at(-1)
  if (!newest) return
  const nowMs = performance.now()
  const sentMs = world.sent.get(newest.hash)
  const isUnseen = settlement?.status === 'signed'
  const sendAgainMs = sendAgainFor(chain)
  // Another process may be about to send it; a second later it is ours to do.
  if (sentMs === undefined) return noteSent(world, newest.hash, isUnseen ? nowMs - sendAgainMs + 1_000 : nowMs)
  if (nowMs - sentMs > sendAgainMs && (await sendOrRaise(world, chain, { record, newest, settlement }, position)) === 'raised') return
  if (isUnseen && nowMs - sentMs > shownAfterMs) await markBroadcast(world, settlement, newest.hash)
}

async function sendOrRaise(world: RuntimeWorld, chain: Chain, stuck: Stuck, { head, awaitedBlocks }: Position): Promise<'sent' | 'raised'> {
  const bumpAfter = BigInt(world.timeouts.bumpAfterBlocks)
  const isLate = awaitedBlocks > bumpAfter && head.number - stuck.newest.signedAtBlock > bumpAfter
  try {
    if (isLate && (await isWorthRaising(world, chain, stuck))) return await raiseFee(world, chain, stuck, head).then(() => 'raised')
  } catch (error) {
    // What cannot be raised, as at the cap, a node must not forget: every later nonce waits for it.
    await send(world, chain, stuck.newest)
    throw error
  }
  await send(world, chain, stuck.newest)
  return 'sent'
}
