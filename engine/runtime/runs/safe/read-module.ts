import { decodeFunctionResult, encodeFunctionData, zeroAddress } from 'viem'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef, Chain } from '../../../interfaces'
import { isUsedByRun, type KeyRecord, stateOfItem } from '../../../protocol/settle/safe-batch/batch'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'

type ModuleReader = Pick<Chain, 'call' | 'head' | 'final'>

const UNUSED: KeyRecord = { atS: 0, run: '0x', callsHash: '0x' }

async function readRecords(chain: ModuleReader, { safe, job, items }: SafePayload, at: BlockRef): Promise<readonly KeyRecord[]> {
  const data = encodeFunctionData({ abi, functionName: 'doneBy', args: [safe, job, items.map(({ key }) => key)] })
  const result = await chain.call({ to: SAFE_CALLS_ADDRESS, data }, at)
  return result === null || result === '0x' ? [] : decodeFunctionResult({ abi, functionName: 'doneBy', data: result })
}

/** The items of a batch as the module records them. */
export type ItemReading = Awaited<ReturnType<typeof readItems>>

/**
 * Reads what has become of each item of a keyed batch, as of the head. A record has its block’s time, so its finality shows without the
 * state of the final block, which a node may have pruned.
 */
export async function readItems(chain: ModuleReader, batch: SafePayload) {
  const head = await chain.head()
  const [records, final] = await Promise.all([readRecords(chain, batch, head), chain.final(head)])
  const finalS = Math.floor(final.timeMs / 1000)
  // Several blocks can have the final block’s time. Without its state, such a record waits for the next final block.
  const atFinal = records.some(({ atS }) => atS === finalS) ? await readRecords(chain, batch, final).catch(() => []) : []
  const items = batch.items.map((item, index) => {
    const record = records[index] ?? UNUSED
    const isFinal = record.atS !== 0 && (record.atS < finalS || atFinal[index]?.atS === record.atS)
    return { key: item.key, state: stateOfItem(batch, item, record), isByOthers: record.atS !== 0 && !isUsedByRun(batch, record), isFinal }
  })
  return { head, items }
}

/** Whether a Safe’s job is granted with other rules than a batch carries, so that the batch cannot succeed until that changes. */
export async function hasOtherRules(chain: Pick<Chain, 'call'>, batch: SafePayload): Promise<boolean> {
  const query = encodeFunctionData({ abi, functionName: 'grantOf', args: [batch.safe, batch.job] })
  const data = await chain.call({ to: SAFE_CALLS_ADDRESS, data: query })
  if (data === null || data === '0x') return false
  const [forwarder, rulesHash] = decodeFunctionResult({ abi, functionName: 'grantOf', data })
  return forwarder !== zeroAddress && rulesHash !== rulesHashOf(batch)
}
