// The sentences of unpaid payments. Nothing reads them back.

import { truncate } from '../../../bricks/kit'
import { inOneLine } from '../../../bricks/kit/in-one-line'
import { markDoneCall } from '../settle/safe-batch/explain'
import type { Hold, Payment, PaymentJob } from './payment'

/** The cause of a payment whose run has ended before it was signed. */
export const RUN_ENDED = 'run_ended'

/** Adds what is owed to a reason, because the source may drop the row. The reason may quote an id, so it is kept to one line. */
export const withDescription = (reason: string, description: string): string =>
  inOneLine(description === '' ? reason : `${reason} Not carried out: ${description}.`)

/** Names a payment in front of a sentence about it. */
export function reasonOf({ id, description }: Pick<Payment, 'id' | 'description'>, message: string): string {
  return withDescription(id === null ? message : `Item “${truncate(id, 70)}”: ${message}`, description)
}

/** Replaces the outdated reason of an open row that a run is about to pay. The row keeps its cause until it is paid or held again. */
export const beingPaid = (row: Payment): Omit<Hold, 'cause'> => ({
  reason: reasonOf(row, `Run ${row.runNumber} has found that it can be paid, but no final block shows the payment yet.`),
  remedy: 'This item closes once the payment is final. If that run fails, the next run that lists the id tries again.',
})

export const runEnded = (row: Payment, run: { number: number; reason: string }): Hold => ({
  cause: RUN_ENDED,
  reason: reasonOf(row, `Run ${run.number} ended without paying it. ${run.reason}`.trim()),
  remedy: 'A later run pays it if it has the same id. Otherwise, have it paid another way, and dismiss this item.',
})

export const ROW_DROPPED = 'row_dropped'

/** The cause of a row that may have left its list under a release up to 0.5.0. The alert about its former cause has announced it. */
export const DROPPED_BEFORE_UPGRADE = 'row_dropped_before_upgrade'

export const rowDropped = (row: Payment): Hold => ({
  cause: ROW_DROPPED,
  reason: reasonOf(row, 'The row has left the list unpaid.'),
  remedy: 'Only a run that finds the row in the list pays it. List it again if it is still owed, or else dismiss this item.',
})

export const jobRemoved = (row: Payment): Hold => ({
  cause: 'job_removed',
  reason: reasonOf(row, 'It was not paid under its job, which the newest version no longer has.'),
  remedy: 'Check whether another job has paid it. List it there if it is still owed, and then dismiss this item.',
})

/** Explains an unpaid request whose id a final block shows as paid with other calls. */
export const paidOtherwise = (job: PaymentJob, row: Payment): Hold => ({
  cause: 'safe_items_differ',
  reason: reasonOf(row, 'The same id was paid with another recipient, amount or argument.'),
  remedy: `Find that payment in the deployment’s payments. List anything that is still owed under a new id. ${usedIdAdvice(job, row.key)}`,
})

/** Says how the item of a used id closes. */
export const usedIdAdvice = (job: Pick<PaymentJob, 'job'>, key: Payment['key']): string =>
  `Then dismiss this item. If the old id stays in the list, ${markDoneCall(job, [key])}.`
