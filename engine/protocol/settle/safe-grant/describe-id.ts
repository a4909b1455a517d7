import { describeIdSource } from '../../../../bricks/kit/safe/id-texts'
import type { StepAccount } from './jobs'

/** Says what a job’s id is, for the deploy sheet. */
export function describeId({ ids, paymentId }: StepAccount): string {
  // An id without a wire is the scheduled time, which the owner has declared as owed.
  if (!paymentId) return ids ? 'The scheduled time, each of which is owed' : 'None, so every run makes the calls'
  const { main, sources } = paymentId
  if (ids?.field !== undefined) {
    const own = ids.field === '' ? 'Each item of the list' : `The field “${ids.field}” of each item`
    return ids.round ? `${own}, and its round` : own
  }
  const parts = [main, ...sources.filter(({ origin }) => origin !== 'constant')].map(describeIdSource)
  return `From ${[...new Set(parts)].join(' and ')}`
}
