import { Fault } from '../../../bricks/kit'
import type { BlockRef, Chain, NonceRecord, SettlementRecord, TxRecord } from '../../world'
import { openAccount } from '../relayer/open-account'
import { markBroadcast } from '../relayer/raise-fee'
import { lower, send } from '../relayer/relay'
import { advance } from '../runs/advance'
import { forgetSeals } from '../signer-sets/epoch'
import { forgetReady } from '../signer-sets/ready-target'
import type { RuntimeWorld } from '../world'
import { isFinalAtOnce } from './watch-pace'

const batch = 20

/** Whether a block that a node lacks may well be on the chain: behind a public address stand many nodes, and some are behind. */
export const mayLag = ({ settings }: Chain): boolean => !settings.local && !isFinalAtOnce(settings)

/**
 * Compares what the database holds as mined with the chain, newest first, back to one whose block is still there; what fell out is sent again
 * in the order of its nonces. Returns the newest block it knows of, which a node that is behind, or on a shorter branch, has yet to reach.
 */
export async function checkChainForReorg(world: RuntimeWorld, chain: Chain): Promise<BlockRef> {
  const head = await chain.head()
  await openAccount(world, chain)
  const lost = await findLost(world, chain, head)
  if (lost.length > 0) {
    forgetReady(world)
    forgetSeals(world)
    world.log(`${chain.settings.name} went back in time: ${lost.length} transactions are sent again.`)
    for (const record of lost) await reopen(world, record)
  }
  const address = lower(chain.relayer)
  const open = await world.store.openNonces(chain.settings.id, address)
  const sent = await world.store.transactions(
    chain.settings.id,
    address,
    open.map(({ nonce }) => nonce),
  )
  for (const record of open) {
    const newest = sent.filter((tx) => tx.nonce === record.nonce).at(-1)
    if (newest)
      await sendAgain(world, chain, record, newest).catch((error: unknown) =>
        world.log(`Nonce ${record.nonce}: ${Fault.from(error).message}`),
      )
  }
  const [last] = await world.store.minedNonces(chain.settings.id, address, 1)
  const { blockNumber: number, blockHash: hash } = last ?? {}
  return number && hash && number > head.number ? { ...head, number, hash } : head
}

async function sendAgain(world: RuntimeWorld, chain: Chain, { purpose, address, nonce }: NonceRecord, tx: TxRecord) {
  await send(world, chain, tx)
  const settlement = purpose === 'settlement' ? await world.store.settlementByNonce(chain.settings.id, address, nonce) : null
  // Its process died between storing and sending.
  if (settlement?.status === 'signed') await markBroadcast(world, settlement, tx.hash)
}

async function findLost(world: RuntimeWorld, chain: Chain, head: BlockRef): Promise<NonceRecord[]> {
  const lost: NonceRecord[] = []
  let below: number | undefined
  for (;;) {
    const mined = await world.store.minedNonces(chain.settings.id, lower(chain.relayer), batch, below)
    for (const record of mined) {
      if (record.blockNumber === null || (record.blockNumber > head.number && mayLag(chain))) continue
      const standing = await chain.block(record.blockNumber)
      // A node that lacks a block below its newest keeps only so many.
      if (standing ? standing.hash === record.blockHash : record.blockNumber <= head.number) return lost.reverse()
      lost.push(record)
    }
    below = mined.at(-1)?.nonce
    if (below === undefined || mined.length < batch) return lost.reverse()
  }
}

/** Has a settlement looked for again whose block is not the chain’s: its receipt came from a node on another branch. */
export async function recheckSettlement(world: RuntimeWorld, { chain, account, nonce }: SettlementRecord): Promise<void> {
  const [record] = await world.store.minedNonces(chain, account, 1, nonce + 1)
  if (record?.nonce === nonce) await reopen(world, record)
}

async function reopen(world: RuntimeWorld, record: NonceRecord) {
  if (record.purpose === 'settlement') {
    const settlement = await world.store.settlementByNonce(record.chain, record.address, record.nonce)
    if (settlement) await reopenSettlement(world, settlement)
  }
  await world.store.markNonce({ ...record, status: 'open', txHash: null, blockNumber: null, blockHash: null })
}

async function reopenSettlement(world: RuntimeWorld, { run, slot, txHash, blockNumber }: SettlementRecord) {
  // Without its details it could not end anew; its transaction is sent again all the same.
  if (((await world.store.run(run))?.clearedMs ?? null) !== null) return
  await advance(world, {
    run,
    from: ['settling', 'settled', 'partly_settled', 'failed'],
    to: 'settling',
    endedMs: null,
    settlement: { slot, from: ['included', 'final'], status: 'broadcast', blockNumber: null, blockHash: null },
    events: [{ type: 'settlement.reorged', data: { slot, hash: txHash ?? '0x', block: Number(blockNumber ?? 0n) } }],
  })
}

/** Picks up runs whose process died between their last settlement and their end. */
export async function resumeSettling(world: RuntimeWorld): Promise<void> {
  await world.store.wakeSettling(world.clock.nowMs())
}
