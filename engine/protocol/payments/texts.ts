// The sentences of unpaid payments. Nothing reads them back.

import { truncate } from '../../../bricks/kit'
import { markDoneCall } from '../settle/safe-batch/explain'
import type { Payment, PaymentJob } from './payment'

type Texts = Pick<Payment, 'cause' | 'reason' | 'remedy'>

/** Adds what is owed to a reason, because the source may drop the row. */
export const withDescription = (reason: string, description: string): string =>
  description === '' ? reason : `${reason} Not carried out: ${description}.`

/** Names a payment in front of a sentence about it. */
export function reasonOf({ id, description }: Pick<Payment, 'id' | 'description'>, message: string): string {
  return withDescription(id === null ? message : `Item “${truncate(id, 70)}”: ${message}`, description)
}

export const rowDropped = (row: Payment): Texts => ({
  cause: 'row_dropped',
  reason: reasonOf(row, 'The row has left the list unpaid.'),
  remedy: 'Only a run that finds the row in the list pays it. List it again if it is still owed, or else dismiss this item.',
})

export const jobRemoved = (row: Payment): Texts => ({
  cause: 'job_removed',
  reason: reasonOf(row, 'It was not paid under its job, which the newest version no longer has.'),
  remedy: 'Check whether another job has paid it. List it there if it is still owed, and then dismiss this item.',
})

/** Explains an unpaid request whose id a final block shows as paid with other calls. */
export const paidOtherwise = (job: PaymentJob, row: Payment): Texts => ({
  cause: 'safe_items_differ',
  reason: reasonOf(row, 'The same id was paid with another recipient, amount or argument.'),
  remedy: `Find that payment in the deployment’s payments. List anything that is still owed under a new id. ${usedIdAdvice(job, row.key)}`,
})

/** Says how the item of a used id closes. */
export const usedIdAdvice = (job: Pick<PaymentJob, 'job'>, key: Payment['key']): string =>
  `Then dismiss this item. If the old id stays in the list, ${markDoneCall(job, [key])}.`
