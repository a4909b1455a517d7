import type { Run } from '@/app/_schemas'
import { summarizeItems } from '@/bricks/kit/safe/summary'
import { repeatsResult } from '../reason-text'

/** Returns a run’s reason without the sentences that its result and its table of payments already show. */
export function leadReasonOf({ reason, result, payments = [] }: Pick<Run, 'reason' | 'result' | 'payments'>): string {
  if (repeatsResult(reason, result)) return ''
  const paidIds = payments.flatMap(({ id, state }) => (state === 'done' ? (id ?? []) : []))
  const shown = payments.flatMap(({ note }) => note ?? [])
  if (paidIds.length > 0) shown.push(summarizeItems(paidIds, []).summary)
  return shown.reduce((rest, sentence) => rest.replace(` ${sentence}`, ''), ` ${reason}`).trim()
}
