import { decodeFunctionResult, encodeFunctionData, getAbiItem, type Hex, pad, toEventSelector, zeroAddress } from 'viem'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef, Chain } from '../../../interfaces'
import { isUsedByRun, type KeyRecord, stateOfItem } from '../../../protocol/settle/safe-batch/batch'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'

type ModuleReader = Pick<Chain, 'call' | 'head' | 'final'>

type Job = Pick<SafePayload, 'safe' | 'job'>

/** The record of a key, and whether its block is final. */
export type FinalRecord = KeyRecord & { isFinal: boolean }

const UNUSED: FinalRecord = { atS: 0, run: '0x', callsHash: '0x', isFinal: false }
/** One request for this many keys takes about 2,000,000 gas, and its response has 96 kB. */
const KEYS_PER_CALL = 500
const ITEM_DONE = toEventSelector(getAbiItem({ abi, name: 'ItemDone' }))

/** Reads the records of those keys that are used as of a block. */
export async function readRecords(
  chain: ModuleReader,
  { safe, job }: Job,
  keys: readonly Hex[],
  at: BlockRef,
): Promise<Map<Hex, KeyRecord>> {
  const used = new Map<Hex, KeyRecord>()
  for (let start = 0; start < keys.length; start += KEYS_PER_CALL) {
    const part = keys.slice(start, start + KEYS_PER_CALL)
    const data = await chain.call(
      { to: SAFE_CALLS_ADDRESS, data: encodeFunctionData({ abi, functionName: 'doneBy', args: [safe, job, part] }) },
      at,
    )
    const records = data === null || data === '0x' ? [] : decodeFunctionResult({ abi, functionName: 'doneBy', data })
    for (const [index, key] of part.entries()) {
      const record = records[index]
      if (record?.atS) used.set(key, record)
    }
  }
  return used
}

/**
 * Reads the records of those keys that are used as of `head`. A record has its block’s time, so its finality shows without the state of the
 * final block, which a node may have pruned.
 */
export async function readKeys(chain: ModuleReader, job: Job, keys: readonly Hex[], head: BlockRef): Promise<Map<Hex, FinalRecord>> {
  const records = [...(await readRecords(chain, job, keys, head))]
  if (records.length === 0) return new Map()
  const final = await chain.final(head)
  const finalS = Math.floor(final.timeMs / 1000)
  // Several blocks can have the final block’s time. Without its state, such a record waits for the next final block.
  const unclear = records.flatMap(([key, { atS }]) => (atS === finalS ? key : []))
  const atFinal = await readRecords(chain, job, unclear, final).catch(() => undefined)
  return new Map(
    records.map(([key, record]) => [key, { ...record, isFinal: record.atS < finalS || atFinal?.get(key)?.atS === record.atS }]),
  )
}

/** Reads which of a job’s keys a transaction has paid. There are none if the node lacks its receipt. */
export async function readKeysPaidIn(chain: Pick<Chain, 'receipt'>, { safe, job }: Job, hash: Hex): Promise<Hex[]> {
  const logs = (await chain.receipt(hash))?.logs ?? []
  return logs.flatMap(({ address, topics: [selector, loggedSafe, loggedJob, key] }) => {
    const isPayment = address.toLowerCase() === SAFE_CALLS_ADDRESS && selector === ITEM_DONE
    return isPayment && loggedSafe === pad(safe) && loggedJob === job && key ? [key] : []
  })
}

/** The items of a batch as the module records them. */
export type ItemReading = Awaited<ReturnType<typeof readItems>>

/** Reads what has become of each item of a keyed batch, as of the head. */
export async function readItems(chain: ModuleReader, batch: SafePayload) {
  const head = await chain.head()
  const records = await readKeys(
    chain,
    batch,
    batch.items.map(({ key }) => key),
    head,
  )
  const items = batch.items.map((item) => {
    const { isFinal, ...record } = records.get(item.key) ?? UNUSED
    const isByOthers = record.atS !== 0 && !isUsedByRun(batch, record)
    return { key: item.key, state: stateOfItem(batch, item, record), record, isByOthers, isFinal }
  })
  return { head, items }
}

/** Reads a job’s forwarder, in lower case, and the hash of its rules. Returns undefined unless the job is granted. */
export async function readGrant(chain: Pick<Chain, 'call'>, { safe, job }: Job, at?: BlockRef) {
  const query = encodeFunctionData({ abi, functionName: 'grantOf', args: [safe, job] })
  const data = await chain.call({ to: SAFE_CALLS_ADDRESS, data: query }, at)
  if (data === null || data === '0x') return undefined
  const [forwarder, rulesHash] = decodeFunctionResult({ abi, functionName: 'grantOf', data })
  return forwarder === zeroAddress ? undefined : { forwarder: forwarder.toLowerCase(), rulesHash }
}

/** Whether a Safe’s job is granted with other rules than a batch carries, so that the batch cannot succeed until that changes. */
export async function hasOtherRules(chain: Pick<Chain, 'call'>, batch: SafePayload): Promise<boolean> {
  const grant = await readGrant(chain, batch)
  return grant !== undefined && grant.rulesHash !== rulesHashOf(batch)
}
