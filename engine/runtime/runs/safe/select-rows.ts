import { type Hex, zeroHash } from 'viem'
import type { Fault } from '../../../../bricks/kit'
import type { AccountRow, RowRefusal } from '../../../../bricks/kit/definition/account'
import type { SafePayload } from '../../../../bricks/kit/safe/payload'
import type { Chain } from '../../../interfaces'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { intrinsicGas } from '../../../protocol/settle/payload/intrinsic-gas'
import { batchOf, hashCalls, isMarkedDone, stateOfItem } from '../../../protocol/settle/safe-batch/batch'
import { explainRowRevert } from '../../../protocol/settle/safe-batch/explain'
import { fitRows, type HeldRow, holdRow, type Simulate, spend } from '../../../protocol/settle/safe-batch/fit-rows'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import { paymentIdOf } from '../../../workflow/compile/payment-id'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { chainOf, type RuntimeDeps } from '../../deps'
import { isPrepared, loadRun } from '../load'
import { outcomeOf } from '../outcome'
import { failureOf, loadSlotResults, type SlotResult } from '../results/slot-results'
import { claimSpellings, findRespelled, loadKnownIds } from './known-ids'
import { type ListJob, paymentJobOf } from './list-job'
import { readBudgets } from './read-budgets'
import { type FinalRecord, readKeys } from './read-module'
import { explainReusedIds } from './reused-ids'

/** What a run does with the rows of a list. A row that is in no group is on its way in another run, which answers for it. */
export interface RowSelection {
  due: AccountRow[]
  /** Paid as listed or marked as done, in a final block. */
  paid: AccountRow[]
  held: HeldRow[]
  /** The used keys among those of the list and of the job’s unpaid payments. */
  records: ReadonlyMap<Hex, FinalRecord>
}

const CHANGED: RowRefusal = {
  code: 'safe_items_differ',
  message: 'The same id was used before with another recipient, amount or argument.',
  remedy: 'Find that payment in the deployment’s payments. List anything that is still owed under a new id.',
}

/** Whether a row’s id is paid, but the row has no calls to compare with that payment. It has an item, but does not count as unpaid. */
export const isUncompared = ({ key, calls }: AccountRow, records: RowSelection['records']): boolean =>
  calls.length === 0 && records.has(key)

const explainUncompared = ({ code, message }: RowRefusal): RowRefusal => ({
  code,
  message: `${message} Its id is already paid, but the row cannot be compared with that payment.`,
  remedy: 'Do not pay it again. Find it in the deployment’s payments, and correct the row or confirm the list in Safe calls.',
})

/** Compares a list with the chain, and chooses the unpaid rows that fit and would succeed. @throws {Fault} if the chain cannot be read. */
export async function selectRows(deps: RuntimeDeps, job: ListJob): Promise<RowSelection> {
  const { run, account } = job
  const chain = chainOf(deps, account.chain)
  // Reports in flight are loaded before the head, so that one which is mined in between is not missed.
  const signed = await loadItemsInFlight(deps, job)
  const unpaid = await deps.store.unpaidPayments(paymentJobOf(run, account))
  return selectRowsOnChain(deps, chain, job, { signed, unpaid })
}

/** The work of a job that earlier runs have left: their items in flight, and their unpaid payments. */
interface EarlierWork {
  signed: SafePayload['items']
  unpaid: readonly { key: Hex }[]
}

/** Chooses a list’s rows as of the chain’s head. @throws {Fault} if the chain cannot be read. */
export async function selectRowsOnChain(
  deps: RuntimeDeps,
  chain: Chain,
  job: ListJob,
  { signed, unpaid }: EarlierWork,
): Promise<RowSelection> {
  const { run, list, account } = job
  const head = await chain.head()
  const keys = [...list.rows, ...signed, ...unpaid].map(({ key }) => key)
  const { forwarder } = targetOf(job)
  const [records, budgets] = await Promise.all([
    readKeys(
      chain,
      account,
      [...new Set(keys)].filter((key) => key !== zeroHash),
      head,
    ),
    readBudgets(chain, account, forwarder, head, deps.clock.nowMs()),
  ])
  const inFlight = new Map(signed.flatMap(({ key, calls }) => (records.has(key) ? [] : [[key, calls] as const])))

  const hasStateIds = paymentIdOf(job.bundle.content, deps.catalogue, job.node)?.main?.origin === 'state'
  const paid: AccountRow[] = []
  const held: HeldRow[] = []
  const open: AccountRow[] = []
  for (const row of list.rows) {
    const [record, sent, { refusal }] = [records.get(row.key), inFlight.get(row.key), row]
    const state = record ? stateOfItem({ run: run.id }, row, record) : 'unused'
    const isRepeat = record && state === 'other' && !isMarkedDone(record)
    const reused = hasStateIds && isRepeat && explainReusedIds(job.bundle, deps.catalogue, job.node, [row.id ?? ''])
    // A run that a restore repeats keeps the rows that it has paid, so that it signs the same reports again.
    if (state === 'own' && !refusal) open.push(row)
    else if (reused) held.push({ ...row, refusal: reused })
    else if (state === 'own' || state === 'other') paid.push(row)
    else if (sent && !hasStateIds && hashCalls(sent) === hashCalls(row.calls)) continue
    else if (refusal) held.push({ ...row, refusal: isUncompared(row, records) ? explainUncompared(refusal) : refusal })
    else if (state === 'changed') held.push(holdRow(row, CHANGED))
    else open.push(row)
  }

  const isUnused = ({ key }: AccountRow) => !records.has(key)
  const known = await loadKnownIds(deps, job)
  const respelled = await findRespelled(chain, head, job, known, open.filter(isUnused))
  const fitted = await fitRows(without(open, respelled), {
    rowsPerReport: list.rowsPerReport,
    budgets: spend(budgets ?? [], [...inFlight.values()].flat()),
    // Without a grant no row is at fault. The reports then fail with that reason, and can be sent once the Safe has granted the job.
    simulate: budgets ? simulatorOf(deps, chain, job) : async () => undefined,
    free: new Set(records.keys()),
  })
  const overtaken = (await claimSpellings(deps, job, known, [...paid, ...fitted.due])).filter(isUnused)
  return {
    due: without(fitted.due, overtaken),
    paid: paid.filter(({ key }) => records.get(key)?.isFinal),
    held: [...held, ...respelled, ...fitted.held, ...overtaken].sort((a, b) => a.index - b.index),
    records,
  }
}

/** Holds the rows of a list whose chain cannot be read. A source that is polled keeps listing the rows that earlier runs answer for. */
export async function holdAllRows(deps: RuntimeDeps, job: ListJob, { code, remedy }: Fault): Promise<RowSelection> {
  const known = new Set(job.isPolled ? (await loadKnownIds(deps, job)).values() : [])
  const unread = { code, message: 'The chain did not show whether it is paid.', remedy }
  const held = job.list.rows
    .filter(({ id }) => id === undefined || !known.has(id))
    .map((row): HeldRow => (row.refusal ? { ...row, refusal: row.refusal } : { ...holdRow(row, unread), isUnread: true }))
  return { due: [], paid: [], held, records: new Map() }
}

function without(rows: readonly AccountRow[], others: readonly AccountRow[]): AccountRow[] {
  const positions = new Set(others.map(({ index }) => index))
  return rows.filter(({ index }) => !positions.has(index))
}

function targetOf({ run, node }: ListJob) {
  const [target] = ownEntryOf(run.prepared.targets, node) ?? []
  if (!target) throw new Error(`Run ${run.id} has no target for brick ${node}.`)
  return { ...target, forwarder: forwarderAddress({ anchor: target.anchor, deployment: run.deploymentId }) }
}

/** A report that cannot be simulated, or not in time, is signed as it is. The relayer checks it again before it is sent. */
function simulatorOf({ clock }: RuntimeDeps, chain: Chain, job: ListJob): Simulate {
  const { forwarder, receiver, deliveryMultiplier = 1 } = targetOf(job)
  return async (batch) => {
    if (clock.nowMs() > job.deadlineMs) return undefined
    const { data, deliveryGas } = job.list.encode(batch)
    const call = { from: forwarder, to: receiver, data, gas: BigInt(deliveryGas * deliveryMultiplier + intrinsicGas(data)) }
    // The latest block can be hours old on a chain without empty blocks, and so precede a refill.
    const result = await chain.tryCall(call, 'pending').catch(() => chain.tryCall(call, 'latest').catch(() => undefined))
    return !result || result.ok ? undefined : explainRowRevert(result.revert, batch, job.account)
  }
}

/** A mined report still counts as in flight for this long, because the RPC node may be behind. */
const MAX_NODE_LAG_MS = 60_000
const MAX_RUNS_IN_FLIGHT = 100

/** Returns the job’s items in the reports that other runs have signed, and that have neither failed nor expired. */
async function loadItemsInFlight(deps: RuntimeDeps, { run, account }: ListJob): Promise<SafePayload['items']> {
  const items: SafePayload['items'][number][] = []
  const sinceMs = deps.clock.nowMs() - MAX_NODE_LAG_MS
  for (const id of await deps.store.runsWithRecentWrites(run.deploymentId, sinceMs, MAX_RUNS_IN_FLIGHT, false)) {
    const other = await loadRun(deps, id, ['settling'])
    if (!other || !isPrepared(other)) continue
    items.push(...itemsInFlightOf(await loadSlotResults(deps, id, (await outcomeOf(deps, other)).reports), account))
  }
  return items
}

/** Returns a job’s keyed items in those of a run’s reports that may still be delivered. */
export function itemsInFlightOf(slots: readonly SlotResult[], account: ListJob['account']): SafePayload['items'] {
  const items = slots.flatMap((slot) => {
    const isInFlight = (slot.state === 'unsent' || slot.state === 'pending') && !failureOf(slot)
    const batch = isInFlight && batchOf(slot.report)
    return batch && jobKeyOf({ ...batch, chain: slot.report.chain }) === jobKeyOf(account) ? batch.items : []
  })
  return items.filter(({ key }) => key !== zeroHash)
}
