import type { RunRecord } from '../../../interfaces'
import { count } from '../model/ledger.fixture'
import type { Copy } from './copy.fixture'
import { addressOf, type Job, listedOrders, nextOrder, type Order, paysValues, TOKEN_UNIT } from './ledger.fixture'
import { ROUND_MS } from './workflows.fixture'
import type { World } from './world.fixture'

/** What a customer corrects in one row of a list. */
export type RowEdit = 'none' | 'recipient' | 'amount' | 'cancel'

/** These steps take a corrected value out of the range of all first ones. */
const RECIPIENT_STEP = 2n ** 40n
const AMOUNT_STEP = 100n * TOKEN_UNIT

/** Whether no run is between reading a job’s source and signing. Such a run cannot know of an edit. */
export async function isBetweenAttempts(copies: Copy[], { deployment }: Job): Promise<boolean> {
  const runs = await Promise.all(copies.map(({ engine }) => engine.store.runs({ deployment, limit: 1_000 })))
  const nowMs = copies[0]?.engine.clock.nowMs() ?? 0
  // A run that a kill has left due may have been observed already, and its members then repeat what they have seen.
  const mayHaveRead = ({ status, createdMs }: RunRecord) =>
    status === 'observing' || status === 'attesting' || (status === 'due' && createdMs < nowMs - (nowMs % ROUND_MS))
  return !runs.flat().some(mayHaveRead)
}

/** Chooses the oldest unpaid row, which is the likeliest to have a failed report, or else the newest paid one. */
async function chooseRow(world: World, job: Job): Promise<Order | undefined> {
  const rows = listedOrders(job)
  for (const order of rows) if ((await world.timesPaid(job, order)) === 0) return order
  return rows.at(-1)
}

/** Edits a row of a job’s list, whatever has been signed for it. */
export async function editRow(world: World, job: Job, edit: RowEdit) {
  const order = edit === 'none' ? undefined : await chooseRow(world, job)
  if (!order) return
  const { to, baseUnits } = order.values
  const correctedTo = addressOf(BigInt(to) + RECIPIENT_STEP)
  // In a round, the recipient is the id, so correcting it cancels one row and adds another.
  const replacesRow = edit === 'recipient' && order.round !== undefined
  if (replacesRow) job.orders.push(nextOrder(job, world.clock.nowMs(), { to: correctedTo, round: order.round }))
  if (replacesRow || edit === 'cancel') order.isWithdrawn = true
  else {
    order.formerValues.push(order.values)
    order.values = edit === 'recipient' ? { to: correctedTo, baseUnits } : { to, baseUnits: baseUnits + AMOUNT_STEP }
  }
  job.hasUnreadEdit = true
  world.note(job, edit === 'cancel' ? `order ${order.id} is cancelled` : `the ${edit} of order ${order.id} is corrected`)
  const isSigned = [...job.reports.keys()].some((calldata) => paysValues(calldata, { to, baseUnits }))
  if (isSigned && (await world.timesPaid(job, order)) === 0) count(world.tally, 'edits of rows that are signed and unpaid')
}
