import { type Hex, hexToBigInt } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import type { BlockRef, Chain } from '../../../interfaces'
import { isPrunedHistoryError } from '../../../protocol/chain-watch/pruned-history'
import type { DoneCall, DoneId } from '../../../protocol/payments/apply-done'
import type { KeyRecord } from '../../../protocol/settle/safe-batch/batch'
import type { RuntimeDeps } from '../../deps'
import { readKeys } from '../../runs/safe/read-module'
import { recordDone } from '../../runs/safe/record-done'
import { attributeEvents, type LoggedPayment } from './attribute-events'
import type { ChainPass } from './chain-pass'
import { withIds } from './find-ids'
import type { FollowedJob } from './followed-jobs'
import { isEventOf, type ModuleEvent, readModuleEvent } from './module-events'
import { readReceiptFacts } from './receipt-facts'

/** A node that lacks the receipt of a block as young as this is behind. It has not pruned the receipt. */
const RECEIPT_DELAY_MS = 300_000

type Logs = Awaited<ReturnType<Chain['logs']>>

interface Transaction {
  hash: Hex
  block: bigint
  events: ModuleEvent[]
}

/** Records a job’s payments among the module’s logs of final blocks. It can be repeated. @throws if the chain cannot be read. */
export async function recordEvents(deps: RuntimeDeps, pass: ChainPass, job: FollowedJob, logs: Logs): Promise<void> {
  const transactions = groupByTransaction(logs.filter((log) => isEventOf(job, log)))
  if (transactions.length === 0) return
  const keys = [...new Set(transactions.flatMap(({ events }) => events.flatMap((event) => ('key' in event ? event.key : []))))]
  const records = await readKeys(pass.chain, job, keys, pass.head)
  const stored = new Map((await deps.store.paymentNames(job, keys)).map((row) => [row.key, row]))
  const findRun = createRunFinder(deps, job)
  function usedId(key: Hex): DoneId {
    const record = records.get(key)
    if (!record) throw new Error(`The RPC node has no record of the id ${key}, although a final block has used it.`)
    return { key, record, id: stored.get(key)?.id ?? undefined }
  }

  const ids: DoneId[] = []
  const calls: DoneCall[] = []
  for (const transaction of transactions) {
    const txHash = transaction.hash
    const { payments, block } = await readPayments(deps, pass, job, transaction, records)
    for (const { key, index, run, transfers } of payments) {
      // The module names the run that first signed an id. A stored run may be the later one that has signed it again.
      const found = key && stored.get(key)?.hasPayingRun ? undefined : await findRun(run)
      if (key) ids.push({ ...usedId(key), transfers, txHash, run: found })
      else if (block) calls.push({ txHash, logIndex: index, doneMs: block.timeMs, transfers, run: found })
    }
    for (const marked of transaction.events.flatMap((event) => (event.kind === 'marked' ? usedId(event.key) : []))) {
      const wasPaidBefore = hexToBigInt(marked.record.run) !== 0n
      ids.push(wasPaidBefore ? marked : { ...marked, txHash })
    }
  }
  await recordDone(deps, job, [...(await withIds(deps, job, ids)), ...calls])
  await wakeItems(deps, job, calls)
}

/** The item of a payday, or of a call without an id, closes only by a check of its own, which may be minutes away. */
async function wakeItems({ store, clock }: RuntimeDeps, { deployment }: FollowedJob, calls: readonly DoneCall[]): Promise<void> {
  await store.wakePaydays(deployment)
  const atMs = clock.nowMs()
  for (const run of new Set(calls.flatMap((call) => call.run?.id ?? [])))
    await store.advance({ run, from: ['failed', 'partly_settled'], wakeMs: atMs, atMs })
}

function groupByTransaction(logs: Logs): Transaction[] {
  const transactions = new Map<Hex, Transaction>()
  for (const log of logs) {
    const transaction = transactions.get(log.hash) ?? { hash: log.hash, block: log.block, events: [] }
    transaction.events.push(readModuleEvent(log))
    transactions.set(log.hash, transaction)
  }
  return [...transactions.values()]
}

/** Plain payments with ids need no further request. For any other transaction, its block and its receipt are read. */
async function readPayments(
  { clock }: RuntimeDeps,
  pass: ChainPass,
  job: FollowedJob,
  { hash, block: number, events }: Transaction,
  records: ReadonlyMap<Hex, KeyRecord>,
): Promise<{ payments: LoggedPayment[]; block?: BlockRef }> {
  const { chain } = pass
  const payments = attributeEvents(job, events, records)
  if (payments.every(({ key, transfers }) => key && transfers)) return { payments }
  pass.requestsLeft -= 2
  const block = await chain.block(number)
  if (!block) throw new Error(`The RPC node lacks block ${number}, although it has its events.`)
  const receipt = await chain.receipt(hash).catch((error: unknown) => {
    if (isPrunedHistoryError(Fault.from(error))) return null
    throw error
  })
  const facts = readReceiptFacts(job, receipt?.logs ?? [], [ANCHOR_ADDRESS, chain.settings.anchor.toLowerCase()])
  if (facts.length === events.length) return { payments: attributeEvents(job, events, records, facts), block }
  if (clock.nowMs() < block.timeMs + RECEIPT_DELAY_MS) throw new Error(`The RPC node has no receipt of the transaction ${hash} yet.`)
  return { payments, block }
}

/** A moved job also has the payments of another deployment’s runs, which its record must not name. */
function createRunFinder({ store }: RuntimeDeps, { deployment }: FollowedJob) {
  const found = new Map<Hex, DoneId['run']>()
  return async (id: Hex | undefined): Promise<DoneId['run']> => {
    if (id && !found.has(id)) {
      const run = await store.run(id)
      found.set(id, run?.deploymentId === deployment ? { id, number: run.number } : undefined)
    }
    return id && found.get(id)
  }
}
