// The rule of the record: once the chain has been searched, a statement has exactly the payments of the final blocks, and none of those is
// an open item. What was paid comes from the token and the payroll, never from the Safe module.

import type { StatementRow } from '../../../adapters/prisma/queries/payment-statement'
import { count } from '../model/ledger.fixture'
import { readPayments } from '../payroll.fixture'
import type { Copy } from './copy.fixture'
import { listItems } from './items.fixture'
import { isAsListed, isOfOrder, type Job, type Order, rowIdOf, TOKEN_UNIT } from './ledger.fixture'
import type { LoggedTransfer } from './token.fixture'
import type { World } from './world.fixture'

const LISTED_SALARY = /Send (\d+) /

interface FinalPayments {
  transfers: LoggedTransfer[]
  /** The ids with which the payroll was called. */
  calls: number[]
}

async function readFinalPayments(world: World, job: Job): Promise<FinalPayments> {
  const { reader } = world.chain
  const final = await reader.getBlock({ blockTag: 'finalized' })
  const calls = await readPayments(reader, job.places.payroll)
  return {
    transfers: (await world.transfersOfJob(job)).filter(({ block }) => block <= final.number),
    calls: calls.filter(({ atMs }) => atMs <= Number(final.timestamp) * 1_000).map(({ id }) => id),
  }
}

function compareLines({ faults }: Job, stated: string[], shown: string[]) {
  const missing = [...shown]
  for (const line of stated) {
    if (missing.includes(line)) missing.splice(missing.indexOf(line), 1)
    else faults.add(`The statement has a payment that no final block shows: ${line}.`)
  }
  for (const line of missing) faults.add(`The statement lacks a final payment: ${line}.`)
}

function checkPaidRows(job: Job, paid: StatementRow[], { transfers, calls }: FinalPayments) {
  const { faults, orders, workflow } = job
  compareLines(
    job,
    paid.flatMap((row) => row.transfers?.map(({ to, amount }) => `${amount} to ${to} in ${row.txHash}`) ?? []),
    transfers.map(({ to, baseUnits, transaction }) => `${baseUnits} to ${to} in ${transaction}`),
  )
  const made = workflow.transfers ? transfers.length : calls.length
  if (paid.length !== made) faults.add(`The statement has ${paid.length} paid rows, and the final blocks show ${made}.`)
  // A payment that only the chain knows has no id.
  for (const { id, transfers: stated } of workflow.transfers ? paid.filter((row) => row.id !== null) : []) {
    const [transfer] = (stated ?? []).map(({ to, amount }) => ({ to, baseUnits: BigInt(amount) }))
    const isOwn = transfer && orders.some((order) => rowIdOf(order) === id && isOfOrder(transfer, order))
    if (!isOwn) faults.add(`The statement gives the id ${id} a transfer that is not its own.`)
  }
}

/** A payday’s salary is what its source shows at each attempt, so the item says what was listed. Each call comes with one transfer. */
function isFinalAsListed({ workflow }: Job, { transfers, calls }: FinalPayments, order: Order, reason: string): boolean {
  if (workflow.transfers) return transfers.some((transfer) => isAsListed(transfer, order))
  if (!calls.includes(order.id)) return false
  const [, listed] = LISTED_SALARY.exec(reason) ?? []
  return listed === undefined || transfers[calls.indexOf(order.id)]?.baseUnits === BigInt(listed) * TOKEN_UNIT
}

async function checkItems(world: World, copy: Copy, job: Job, final: FinalPayments) {
  // A restore gives an instalment’s id to other work, whose item rightly names a paid id.
  if (job.workflow.work === 'instalment') return
  for (const { kind, run, cause, receiver, orders, named, reason } of await listItems(world, copy, job)) {
    const isAboutMessages = cause === 'write_result_unknown'
    // A report that is being sent again closes its item once the engine has seen it final, which a reorg delays by a turn.
    const isBeingSent = (await copy.engine.store.run(run))?.status === 'settling'
    if (kind !== 'own' || isAboutMessages || isBeingSent) continue
    const isFinal = (order: Order) => isFinalAsListed(job, final, order, reason)
    const isSpentReport = receiver !== null && orders.every(isFinal)
    for (const { id } of isSpentReport ? orders : named.filter(isFinal))
      job.faults.add(`Order ${id} is final as listed, and is still an open item: ${reason}`)
  }
}

/** Compares each Safe job’s statement and open items with the final blocks, which the engine must have searched. */
export async function checkStatements(world: World, copy: Copy) {
  for (const job of world.jobs.filter(({ paysFromSafe }) => paysFromSafe)) {
    const known = job.faults.size
    const [final, { paid, total }] = await Promise.all([readFinalPayments(world, job), copy.readStatement(job)])
    checkPaidRows(job, paid, final)
    const received = final.transfers.reduce((sum, { baseUnits }) => sum + baseUnits, 0n)
    if (total !== received) job.faults.add(`The statement’s total is ${total}, and the recipients have got ${received}.`)
    await checkItems(world, copy, job, final)
    if (job.faults.size > known) world.note(job, 'the record differs from the chain')
    if (paid.length > 0) count(world.tally, 'statements with payments')
  }
}
