import { signedMessage, started } from '../../testing/webhook.fixture'
import { count } from '../model/ledger.fixture'
import { act, BUSY, refusedAs } from './acts.fixture'
import type { Copy } from './copy.fixture'
import { isBetweenAttempts } from './edits.fixture'
import { fieldsOf, type Job, newOrder, nextOrder, type Order } from './ledger.fixture'
import { extendList } from './pay-rounds.fixture'
import { PAYDAYS_MS } from './workflows.fixture'
import type { World } from './world.fixture'

/**
 * `repeat` sends the last message again as it was. `change` signs it again, or makes a source replace its last order even if unpaid. In a
 * list with rounds, `order` starts a round, and `repeat` adds a person to the newest one.
 */
export type CustomerMove = 'none' | 'order' | 'repeat' | 'change' | 'outage'

/** Sends an order’s message, by default with a new signature, and records the reply. Returns whether it was accepted. */
export async function sendMessage({ clock, note }: World, { engine, memory }: Copy, job: Job, order: Order, isSignedAgain = true) {
  clock.shiftWallClock(1)
  if (isSignedAgain || !order.request) order.request = signedMessage(JSON.stringify(fieldsOf(order)), clock.nowMs())
  const reply = await started(engine.api().deliver(job.deployment, order.request)).catch(refusedAs(job, 'not_running', 'webhook_expired'))
  if (!reply) return false
  const acceptance = { run: reply.run, atMs: clock.nowMs() }
  order.accepted.push(acceptance)
  memory.add(acceptance)
  note(job, `message ${order.id} is ${reply.repeated ? 'a duplicate of ' : ''}run ${reply.run.slice(0, 8)}`)
  return true
}

async function press({ clock, note }: World, { engine, memory }: Copy, job: Job, order?: Order) {
  const values =
    order && Object.entries(fieldsOf(order)).map(([name, value]) => ({ name, value, type: name === 'to' ? 'address(evm)' : 'decimal' }))
  const reply = await act(engine, job, { action: 'run', ...(values && { values }) }).catch(refusedAs(job, ...BUSY))
  if (!reply?.run) return false
  const acceptance = { run: reply.run, atMs: clock.nowMs() }
  if (order) order.accepted.push(acceptance)
  else job.presses.add(acceptance)
  memory.add(acceptance)
  note(job, `the owner starts run ${reply.run.slice(0, 8)}`)
  return true
}

async function placeOrder(world: World, copy: Copy, job: Job) {
  const { work } = job.workflow
  const order = nextOrder(job, world.clock.nowMs())
  const last = job.orders.at(-1)
  if (work === 'payday') return
  if (work === 'instalment') return void (await press(world, copy, job))
  if (work === 'form' && !(await press(world, copy, job, order))) return
  if (work === 'message' && !(await sendMessage(world, copy, job, order))) return
  // A source that shows only one order waits until that is dealt with, or no workflow could pay them all.
  if (work === 'newest' && last && !last.isWithdrawn && !last.wasListed && (await world.timesPaid(job, last)) === 0) return
  if (work === 'event') await world.emitOrder(job, order)
  job.orders.push(order)
  world.note(job, `order ${order.id} is owed`)
}

/** Makes the move of those who order a job’s payments. */
export async function playCustomer(world: World, copy: Copy, job: Job, move: CustomerMove) {
  const { work } = job.workflow
  const last = job.orders.at(-1)
  job.isSourceDown = move === 'outage'
  if (job.workflow.rounds) {
    if (move === 'order' || move === 'repeat') await extendList(world, copy, job, move === 'order' ? 'round' : 'person')
    return
  }
  if (move === 'order') await placeOrder(world, copy, job)
  if (work === 'message' && last && (move === 'repeat' || move === 'change')) await sendMessage(world, copy, job, last, move === 'change')
  if ((work === 'newest' || work === 'list') && last && move === 'change') {
    if (work === 'list' && !(await isBetweenAttempts([copy], job))) return
    last.isWithdrawn = true
    count(world.tally, 'sources that replace an order')
    await placeOrder(world, copy, job)
  }
}

/** Enters the paydays that have come. Each one’s id is its Unix time. */
export function enterPaydays({ jobs, clock }: World) {
  for (const { orders } of jobs.filter(({ workflow }) => workflow.work === 'payday'))
    for (const dueMs of PAYDAYS_MS.slice(orders.length)) if (dueMs <= clock.nowMs()) orders.push(newOrder(dueMs / 1_000, dueMs))
}
