// A `Spent` event names no id. It belongs to the `ItemDone` before it only if both are of one report, and anybody can deliver several
// reports in one transaction.

import { encodeFunctionData, erc20Abi, type Hex, zeroAddress } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import type { Transfer } from '../../../protocol/payments/payment'
import { transfersOf } from '../../../protocol/payments/transfers'
import { hashCalls, type KeyRecord } from '../../../protocol/settle/safe-batch/batch'
import type { ModuleEvent, PaidEvent, SpentEvent } from './module-events'
import type { EventFacts } from './receipt-facts'

interface Job {
  deployment: Hex
  accounts: readonly Pick<SettleAccount, 'calls' | 'allowances'>[]
}

/** `index` is the event’s position among the job’s events in its transaction. */
type Placed<Event> = Event & EventFacts & { index: number }
type Spend = Placed<SpentEvent>

/** A payment that a transaction has made. Without `key`, it has no id. Without `transfers`, the events do not show them. */
export interface LoggedPayment {
  key?: Hex
  index: number
  run: Hex | undefined
  transfers: Transfer[] | undefined
}

/**
 * Divides a job’s events of one transaction into payments. `facts` come from the receipt. Without them, only the transfers that hash to an
 * id’s record, and coins without an id, are known.
 */
export function attributeEvents(
  job: Job,
  events: readonly ModuleEvent[],
  records: ReadonlyMap<Hex, KeyRecord>,
  facts: readonly EventFacts[] = [],
): LoggedPayment[] {
  const groups: { paid?: Placed<PaidEvent>; spends: Spend[] }[] = [{ spends: [] }]
  for (const [index, event] of events.entries()) {
    if (event.kind === 'paid') groups.push({ paid: { ...event, ...facts[index], index }, spends: [] })
    if (event.kind === 'spent') groups.at(-1)?.spends.push({ ...event, ...facts[index], index })
  }
  return groups.flatMap(({ paid, spends }) => {
    if (!paid) return paymentsWithoutId(job, spends)
    const { count, transfers } = claimSpends(job, paid, spends, records.get(paid.key))
    return [{ key: paid.key, index: paid.index, run: paid.run, transfers }, ...paymentsWithoutId(job, spends.slice(count))]
  })
}

/** Finds how many of the events after an `ItemDone` are its own. The record’s hash proves that for plain payments, and else the receipt. */
function claimSpends(job: Job, paid: Placed<PaidEvent>, spends: readonly Spend[], record: KeyRecord | undefined) {
  const calls = spends.map((spend) => callOf(spend, kindOf(job, spend) ?? 'transfer'))
  const provenCount = calls.findIndex((_, last) => hashCalls(calls.slice(0, last + 1)) === record?.callsHash) + 1
  if (provenCount > 0 || spends.length === 0)
    return { count: provenCount, transfers: transfersOf(calls.slice(0, provenCount), allowancesOf(job)) }
  const own = spends.filter(({ delivery }) => delivery === paid.delivery)
  return { count: own.length, transfers: paid.delivery && knownTransfers(job, own) }
}

/** Each report is one payment. One that only approves tokens is none. */
function paymentsWithoutId(job: Job, spends: readonly Spend[]): LoggedPayment[] {
  const firsts = spends.filter(({ delivery }, at) => at === 0 || delivery !== spends[at - 1]?.delivery)
  return firsts.flatMap(({ delivery, index }) => {
    const ofReport = spends.filter((spend) => spend.delivery === delivery)
    const transfers = knownTransfers(job, ofReport)
    return transfers?.length === 0 ? [] : [{ index, run: delivery?.run, transfers }]
  })
}

const allowancesOf = ({ accounts }: Job) => accounts.flatMap(({ allowances }) => allowances)

function knownTransfers(job: Job, spends: readonly Spend[]): Transfer[] | undefined {
  const calls = spends.flatMap((spend) => {
    const kind = kindOf(job, spend)
    return kind ? [callOf(spend, kind)] : []
  })
  return calls.length === spends.length ? transfersOf(calls, allowancesOf(job)) : undefined
}

/** Tells a transfer from an approval. For a token that logs neither, the deployment’s own rules decide if they permit only one of them. */
function kindOf(job: Job, { asset, to, tokenEvent, delivery }: Spend): EventFacts['tokenEvent'] {
  if (asset === zeroAddress) return 'transfer'
  if (tokenEvent || delivery?.deployment !== job.deployment) return tokenEvent
  const permitted = job.accounts.flatMap(({ calls }) => calls).filter((call) => call.asset === asset)
  const mayApprove = permitted.some(({ spender }) => spender === to)
  const mayTransfer = permitted.some(({ spender, recipient = to }) => spender === undefined && recipient === to)
  if (mayApprove === mayTransfer) return undefined
  return mayApprove ? 'approval' : 'transfer'
}

function callOf({ asset, to, amount }: Spend, kind: 'transfer' | 'approval'): { to: Hex; value: bigint; data: Hex } {
  if (asset === zeroAddress) return { to, value: amount, data: '0x' }
  const functionName = kind === 'approval' ? 'approve' : 'transfer'
  return { to: asset, value: 0n, data: encodeFunctionData({ abi: erc20Abi, functionName, args: [to, amount] }) }
}
