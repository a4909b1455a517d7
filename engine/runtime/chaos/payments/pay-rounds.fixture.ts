// A list without ids is paid in named rounds, which are months here. They have nothing to do with the rounds of a sequence.

import { count } from '../model/ledger.fixture'
import { act, BUSY, refusedAs } from './acts.fixture'
import type { Copy } from './copy.fixture'
import { listItems } from './items.fixture'
import { addressOf, isAsListed, type Job, listedOrders, nextOrder, rowIdOf } from './ledger.fixture'
import type { World } from './world.fixture'

const STAFF_SIZE = 2

/** Has the owner sign a round’s name. `fillList` changes the list once that is accepted, which is before the run reads it. */
async function signRound({ clock, note }: World, { engine, memory }: Copy, job: Job, name: string, fillList?: () => void) {
  const values = [{ name: 'round', type: 'text', value: name }]
  const reply = await act(engine, job, { action: 'run', values }).catch(refusedAs(job, ...BUSY))
  if (!reply?.run) return false
  fillList?.()
  const acceptance = { run: reply.run, atMs: clock.nowMs() }
  for (const order of listedOrders(job)) order.accepted.push(acceptance)
  memory.add(acceptance)
  job.hasUnreadEdit = false
  note(job, `the owner signs “${name}” as run ${reply.run.slice(0, 8)}`)
  return true
}

/** Has the owner continue the newest round of a Form, with another spelling of its name. Returns whether that was accepted. */
export async function continueRound(world: World, copy: Copy, job: Job): Promise<boolean> {
  const round = job.orders.at(-1)?.round
  if (!round || !(await signRound(world, copy, job, round.toUpperCase()))) return false
  count(world.tally, 'rounds that are continued')
  return true
}

/** A Form’s list shows one round, so it is replaced only when each row is paid as listed, or paid otherwise and an open item. */
async function canReplaceList(world: World, copy: Copy, job: Job): Promise<boolean> {
  const items = await listItems(world, copy, job)
  for (const order of listedOrders(job)) {
    const [transfer] = await world.transfersOf(order)
    if (!transfer) return false
    if (!isAsListed(transfer, order) && !items.some(({ named }) => named.includes(order))) return false
  }
  // A run that has not read the list yet would take the new rows for those of its own round, which the manual warns of.
  const runs = await copy.engine.store.runs({ deployment: job.deployment, limit: 1_000 })
  return runs.every(({ status, endedMs }) => endedMs !== null || status === 'settling')
}

/** Starts a round that pays the same staff other amounts, or adds a new person to the newest round. */
export async function extendList(world: World, copy: Copy, job: Job, addition: 'round' | 'person') {
  const isNamedByForm = job.workflow.rounds === 'form'
  const rounds = [...new Set(job.orders.map(({ round }) => round))]
  const newest = rounds.at(-1)
  const startsRound = !newest || (addition === 'round' && (!isNamedByForm || (await canReplaceList(world, copy, job))))
  const round = startsRound ? `month ${rounds.length + 1} of 2027` : newest
  const staff = Array.from({ length: STAFF_SIZE }, (_, at) => ({ to: addressOf(BigInt(job.firstId + at)) }))
  function fillList() {
    for (const person of startsRound ? staff : [{}]) {
      const order = nextOrder(job, world.clock.nowMs(), { ...person, round })
      job.orders.push(order)
      world.note(job, `order ${order.id} is owed as ${rowIdOf(order)}`)
    }
    if (startsRound && newest) count(world.tally, 'rounds that pay the same staff again')
  }
  if (isNamedByForm) await signRound(world, copy, job, round, fillList)
  else fillList()
}
