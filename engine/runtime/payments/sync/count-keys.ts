// The module counts a job’s used ids, which shows without any search whether the record has them all.

import { decodeFunctionResult, encodeFunctionData, type Hex, zeroHash } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef } from '../../../interfaces'
import { isPrunedHistoryError } from '../../../protocol/chain-watch/pruned-history'
import type { PaymentJob } from '../../../protocol/payments/payment'
import type { RuntimeDeps } from '../../deps'
import { readKeys } from '../../runs/safe/read-module'
import { recordDone } from '../../runs/safe/record-done'
import { type ChainPass, canContinue, readPage } from './chain-pass'
import { keyOfId, withIds } from './find-ids'
import type { JobScan } from './followed-jobs'
import { readModuleEvent } from './module-events'

/** Reads whether a job has ever been granted, and how many ids it has used. A revoked job keeps the hash of its rules. */
export async function readUsage(pass: ChainPass, { safe, job }: PaymentJob, at: BlockRef) {
  pass.requestsLeft--
  const query = encodeFunctionData({ abi, functionName: 'grantOf', args: [safe, job] })
  const data = await pass.chain.call({ to: SAFE_CALLS_ADDRESS, data: query }, at)
  if (data === null || data === '0x') return { wasGranted: false, keysUsed: 0 }
  const [, rulesHash, keysUsed] = decodeFunctionResult({ abi, functionName: 'grantOf', data })
  return { wasGranted: rulesHash !== zeroHash, keysUsed: Number(keysUsed) }
}

/** Whether every payment of a job has an id, so that the module counts it. */
export const hasOnlyIds = ({ accounts }: JobScan): boolean => accounts.every(({ ids }) => ids)

/** Whether the record has each of a job’s payments with its amount and transaction, so that a search could add nothing. */
export async function isFullyRecorded({ store }: RuntimeDeps, pass: ChainPass, scan: JobScan): Promise<boolean> {
  if (!hasOnlyIds(scan)) return false
  const { keysUsed } = await readUsage(pass, scan, pass.head)
  return (await store.countDoneIds(scan)) >= keysUsed && !(await store.lacksPaymentDetails(scan))
}

/**
 * Compares the record’s ids with the module’s count. If some may be missing, it first asks the module about every id that the database
 * knows, which needs no logs.
 */
export async function checkIds(deps: RuntimeDeps, pass: ChainPass, scan: JobScan): Promise<'complete' | 'missing' | 'unknown'> {
  const { keysUsed } = await readUsage(pass, scan, pass.head)
  if ((await deps.store.countDoneIds(scan)) >= keysUsed) return 'complete'
  await recordStoredIds(deps, pass, scan)
  const recorded = await deps.store.countDoneIds(scan)
  if (recorded >= keysUsed) return 'complete'
  // The ids of the blocks after the cursor are not expected in the record.
  const atCursor = scan.cursor.block === pass.final.number ? await readFinalUsage(pass, scan) : null
  if (atCursor) return recorded >= atCursor.keysUsed ? 'complete' : 'missing'
  const newer = await findNewerKeys(pass, scan)
  if (!newer) return 'unknown'
  return (await deps.store.countDoneIds(scan, newer)) + newer.length >= keysUsed ? 'complete' : 'missing'
}

/** Returns null if the node has pruned the state of the final block. */
function readFinalUsage(pass: ChainPass, job: PaymentJob) {
  return readUsage(pass, job, pass.final).catch((error: unknown) => {
    if (isPrunedHistoryError(Fault.from(error))) return null
    throw error
  })
}

/** Returns the keys that the blocks after the cursor have used, or undefined if this pass cannot search them all. */
async function findNewerKeys(pass: ChainPass, scan: JobScan): Promise<Hex[] | undefined> {
  const keys = new Set<Hex>()
  for (let last = pass.head.number; last > scan.cursor.block; ) {
    const page = canContinue(pass) ? await readPage(pass, [scan], scan.cursor.block + 1n, last) : null
    if (!page) return undefined
    for (const event of page.logs.map(readModuleEvent)) if (event.kind !== 'spent') keys.add(event.key)
    last = page.from - 1n
  }
  return [...keys]
}

async function recordStoredIds(deps: RuntimeDeps, pass: ChainPass, scan: JobScan): Promise<void> {
  const listed = new Map((await deps.store.listKnownIds(scan)).map((id) => [keyOfId(id), id]))
  const ids = new Map<Hex, string | undefined>(listed)
  const unpaid = await deps.store.unpaidPayments(scan)
  for (const { key } of await deps.store.paymentNames(scan, [...listed.keys()])) ids.delete(key)
  for (const { key, id } of unpaid) if (key !== zeroHash) ids.set(key, id ?? undefined)
  if (ids.size === 0) return
  pass.requestsLeft -= 2
  const records = await readKeys(pass.chain, scan, [...ids.keys()], pass.head)
  const done = [...records].flatMap(([key, { isFinal, ...record }]) => (isFinal ? { key, record, id: ids.get(key) } : []))
  if (done.length > 0) await recordDone(deps, scan, await withIds(deps, scan, done))
}
