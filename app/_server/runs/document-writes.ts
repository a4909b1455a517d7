import { type Hex, isAddressEqual } from 'viem'
import { type DocumentWrite, evmAddress, hex32, settlementStatusSchema } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { familyOf } from '@/bricks/kit/chains/chain-id'
import type { StoredDocument } from '@/bricks/kit/storage/upload-request'
import { type Chain, decodeDelivery, readDeliveryEvent } from '@/engine/server'
import type { Settlement } from '@/prisma/client/client'
import { database } from '../database'
import type { Call } from '../http/use-case'
import { installation } from '../installation'
import { findDocument } from './find-document'

/** Each check makes three requests to a chain’s node, and a read-only link can start it. */
export const MAX_CHECKED_WRITES = 16

type Verdict = Pick<DocumentWrite, 'state' | 'block' | 'reason'>

/** Lists the writes of a run that name a stored document, each checked against its chain. @throws {Fault} `document_unknown`. */
export async function checkDocumentWrites({ params: { id, step } }: Call<'checkDocumentWrites'>): Promise<{ writes: DocumentWrite[] }> {
  const document = await findDocument(id, step)
  const rows = await database().settlement.findMany({ where: { runId: id }, orderBy: { slot: 'asc' } })
  const matchingWrites = rows.flatMap((row) => {
    const form = referenceFormIn(row.payload, document)
    return form ? [{ row, form }] : []
  })
  const writes = matchingWrites.map(async ({ row, form }, index) => ({
    slot: row.slot,
    chain: row.chain,
    txHash: hex32.nullable().parse(row.txHash),
    form,
    ...(await checkWrite(row, index)),
  }))
  return { writes: await Promise.all(writes) }
}

/** Returns how a payload names a document. ABI and SCALE both keep the bytes of a text or a hash unchanged, at any depth. */
function referenceFormIn(payload: string, { uri, sha256 }: StoredDocument): DocumentWrite['form'] | undefined {
  const bytes = Buffer.from(payload.slice(2), 'hex')
  const hash = sha256.slice(2)
  if (bytes.includes(uri)) return 'uri'
  if (uri.startsWith('ipfs://') && bytes.includes(uri.slice('ipfs://'.length))) return 'cid'
  return bytes.includes(Buffer.from(hash, 'hex')) || bytes.toString('latin1').toLowerCase().includes(hash) ? 'hash' : undefined
}

const unchecked = (reason: string): Verdict => ({ state: 'unchecked', reason })

async function checkWrite(row: Settlement, index: number): Promise<Verdict> {
  const status = settlementStatusSchema.parse(row.status)
  if (status === 'abandoned' || status === 'reverted') return { state: status }
  if (status === 'signed' || status === 'broadcast' || row.txHash === null) return { state: 'pending' }
  if (familyOf(row.chain) === 'substrate')
    return row.delivered ? unchecked('The run recorded its delivery, but Substrate calls are not read back.') : { state: 'reverted' }
  if (index >= MAX_CHECKED_WRITES) return unchecked(`Only the first ${MAX_CHECKED_WRITES} writes are read back.`)
  const chain = installation().chains.get(row.chain)
  if (!chain) return unchecked('The chain is no longer set up in this installation.')
  try {
    return await verifyOnChain(chain, row, hex32.parse(row.txHash))
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    // The fault’s message may name the node’s host, which not every caller may see.
    return unchecked('The chain’s node did not respond.')
  }
}

/** Compares a settlement with the transaction that the chain’s node returns for it. */
async function verifyOnChain(chain: Chain, row: Settlement, hash: Hex): Promise<Verdict> {
  const [receipt, call] = await Promise.all([chain.receipt(hash), chain.transaction(hash)])
  // Some nodes still return the receipt of a block that a reorg has replaced.
  if (!receipt || !call || (await chain.block(receipt.blockNumber))?.hash !== receipt.blockHash) return { state: 'missing' }
  const block = Number(receipt.blockNumber)
  if (receipt.status === 'reverted') return { state: 'reverted', block }
  const anchor = evmAddress.parse(row.anchor)
  const matchesRow = ({ run, slot, receiver }: { run: Hex; slot: number; receiver: Hex }) =>
    run === row.runId && slot === row.slot && receiver.toLowerCase() === row.receiver.toLowerCase()
  const sent = call.to !== null && isAddressEqual(call.to, anchor) ? decodeDelivery(call.data) : null
  if (!sent || !matchesRow(sent) || sent.payload !== row.payload.toLowerCase()) return { state: 'differs', block }
  const events = receipt.logs
    .flatMap((log) => (isAddressEqual(log.address, anchor) ? (readDeliveryEvent(log) ?? []) : []))
    .filter(matchesRow)
  // The anchor emits nothing for a report that it has already received.
  if (events.length === 0) return unchecked('Another transaction sent this report first, so this one delivered nothing.')
  return { state: events.some(({ delivered }) => delivered) ? 'delivered' : 'reverted', block }
}
