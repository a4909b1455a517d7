// The rule: each order is paid once or is an open item, a success is reported only for what the chain shows, and calls are held only if
// the chain has one that the database lacks. Nothing is signed that its list no longer says. What is owed comes from the ledger, and what
// is paid from the token and the payrolls.

import { count } from '../model/ledger.fixture'
import type { PublicCalls } from '../model/outsider.fixture'
import { statusOf } from './acts.fixture'
import type { Copy } from './copy.fixture'
import { listItems } from './items.fixture'
import { isAsListed, isOfOrder, type Job, listedOrders, mentions, newOrder, paysValues } from './ledger.fixture'
import type { World } from './world.fixture'

/** Counts the calls on the chain whose run has a report that only another copy of the installation has had signed. */
async function countForeignCalls(world: World, { memory }: Copy, { reports }: Job): Promise<number> {
  const foreign = [...reports.values()].filter(({ redeliver }) => !memory.has(redeliver))
  return (await world.submittedRuns()).filter((id) => foreign.some(({ run }) => run === id)).length
}

/**
 * The rule has one limit. Simulated workers forget a lost report, and the fence cannot see it until it is on chain. If they have signed its
 * order again by then, and no Safe checks its id, an outsider who submits it pays that order twice. The model’s outsider does not.
 */
export async function isBeyondFence(world: World, { memory, engine }: Copy, job: Job, { run, redeliver }: PublicCalls): Promise<boolean> {
  const order = job.orders.find((one) => mentions(redeliver, one))
  if (!order || memory.has(redeliver) || !job.workflow.wires.includes('dedupe.value pay.id')) return false
  const isSignedAgain = [...job.reports.values()].some((other) => other.run !== run && mentions(other.redeliver, order))
  const wasSimulated = job.changesToOperators || !(await statusOf(engine, job)).hasNodes
  return isSignedAgain && wasSimulated && !(await world.submittedRuns()).includes(run)
}

/** Checks a report that has just been signed. An earlier one stays valid until it expires, whatever the list says by then. */
export function checkNewReport({ workflow, orders, faults }: Job, { run, redeliver }: PublicCalls) {
  if (workflow.work !== 'list') return
  for (const { id, values, formerValues, isWithdrawn } of orders) {
    const signed = `Run ${run.slice(0, 8)} signed order ${id}`
    if (isWithdrawn && paysValues(redeliver, values)) faults.add(`${signed} after it was cancelled.`)
    for (const former of formerValues.filter((one) => paysValues(redeliver, one)))
      faults.add(`${signed} with ${former.baseUnits} to ${former.to} after that was corrected.`)
  }
}

/** Each fence that a copy raises needs a further call that it has not made. */
export async function checkFence(world: World, copy: Copy, job: Job) {
  const fence = (await copy.engine.database.openItems(job.deployment)).find(({ key }) => key === 'fence')
  if (!fence) return
  const raised = copy.fences.get(job) ?? new Set()
  if (raised.has(fence.run)) return
  copy.fences.set(job, raised.add(fence.run))
  world.note(job, `fence: ${fence.reason}`)
  if (raised.size > (await countForeignCalls(world, copy, job))) job.faults.add(`Its calls were held without a cause: ${fence.reason}`)
}

/** An instalment has no number until its run gives it one, so it is checked when that run is settled without an open item. */
export async function checkInstalments(world: World, copy: Copy, job: Job) {
  for (const press of job.presses) {
    if (!copy.memory.has(press) || (await copy.engine.store.run(press.run))?.status !== 'settled') continue
    if ((await copy.engine.database.openItems(job.deployment)).some(({ run }) => run === press.run)) continue
    job.presses.delete(press)
    job.settled.push(press)
    const paid = (await world.chain.paidIds(job.places.payroll)).length
    const reported = job.settled.length
    if (paid < reported) job.faults.add(`${reported} instalments were reported as settled, and ${paid} were paid.`)
    while (job.orders.length < paid) job.orders.push(newOrder(job.orders.length + 1, press.atMs))
  }
}

/** Compares a job’s ledger with the chain, the messages and the open items. Its orders up to `untilMs` have had the time to be paid. */
export async function checkLedger(world: World, copy: Copy, job: Job, untilMs: number) {
  const { orders, faults, workflow, places } = job
  const items = await listItems(world, copy, job)
  const paidIds = await world.chain.paidIds(places.payroll)
  const isOwed = (id: number) =>
    workflow.work === 'instalment' ? id <= job.presses.size + job.settled.length : orders.some((one) => one.id === id)
  for (const id of paidIds) if (!isOwed(id)) faults.add(`Order ${id} was paid, and was never owed.`)
  for (const transfer of workflow.transfers ? await world.transfersOfJob(job) : [])
    if (!orders.some((order) => isOfOrder(transfer, order))) faults.add(`${transfer.baseUnits} to ${transfer.to} was never owed.`)
  for (const order of listedOrders(job)) {
    const isPaidOtherwise = (await world.transfersOf(order)).some((transfer) => !isAsListed(transfer, order))
    if (!isPaidOtherwise) continue
    if (items.some(({ named }) => named.includes(order))) count(world.tally, 'rows that were paid before their correction')
    else faults.add(`Order ${order.id} was paid with its former values, and is no open item.`)
  }
  for (const order of orders) {
    const { id, announcements, isWithdrawn, owedMs } = order
    const times = await world.timesPaid(job, order)
    if (times > 1) faults.add(`Order ${id} was paid ${times} times.`)
    if (announcements.size > 1) faults.add(`Order ${id} was announced as ${announcements.size} different payments.`)
    if (owedMs > untilMs) continue
    const isOpen = items.some((item) => item.orders.includes(order) || item.failed?.includes(order))
    if (times === 0 && !isOpen && !isWithdrawn) faults.add(`Order ${id} is neither paid nor an open item.`)
    const isMessageDue = times === 1 && workflow.wires.includes('pay.delivered tell.run')
    if (isMessageDue && announcements.size === 0 && !order.wasListed && !order.mayLackMessage)
      faults.add(`Order ${id} was paid, and its message is neither sent nor an open item.`)
    if (times === 1 || isOpen) count(world.tally, times === 1 ? 'orders paid once' : 'orders open')
  }
}
