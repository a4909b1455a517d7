import * as z from 'zod'
import type { RunEvent } from './events'
import { isSlotTaken } from './failed-deliveries'
import { foldWriteResults } from './fold-write-results'

/** How far a write has come, for a webhook’s caller who has got no response. */
export const writeProgressSchema = z.object({
  state: z.enum(['waiting', 'sent', 'mined', 'reverting', 'delivered', 'failed', 'nothing_due', 'not_signed', 'unknown']).meta({
    description:
      'The first four can still change. `nothing_due`: other runs have done the work. `not_signed`: the run failed, or did not reach the write. `unknown`: the call may have been made, so do not send a new message.',
  }),
  transaction: z.string().optional(),
  reason: z.string().optional(),
})
export type WriteProgress = z.output<typeof writeProgressSchema>

/** Folds a run’s events into the progress of one write. `write` is undefined if the committee has not signed it. */
export function writeProgressOf(
  write: { node: string; slot: number } | undefined,
  events: readonly RunEvent[],
  run: { isAttested: boolean; reason: string },
): WriteProgress {
  if (events.some((event) => event.type === 'run.ended' && event.data.code === 'already_handled'))
    return { state: 'unknown', reason: run.reason }
  if (!write)
    return run.isAttested || events.some(({ type }) => type === 'run.ended')
      ? { state: 'not_signed', reason: run.reason }
      : { state: 'waiting' }
  const result = foldWriteResults(events).find(({ node }) => node === write.node)?.result
  if (result?.kind === 'delivered') return { state: 'delivered', ...(result.transaction && { transaction: result.transaction }) }
  if (result) return { state: result.kind, reason: result.reason }
  // The engine has given up on the result, unless the owner has asked it to check again.
  const last = events.findLast(
    (event) => (event.type === 'effect.failed' || event.type === 'effect.resent') && event.data.node === write.node,
  )
  if (last?.type === 'effect.failed') return { state: 'unknown', reason: last.data.message }
  let progress: WriteProgress = { state: 'waiting' }
  for (const { type, data } of events) {
    if (!('slot' in data) || Math.floor(data.slot / 256) !== write.slot) continue
    if (type === 'settlement.broadcast' || type === 'settlement.reorged') progress = { state: 'sent', transaction: data.hash }
    else if (type === 'settlement.included' && data.delivered) progress = { state: 'mined', transaction: data.hash }
    else if (type === 'settlement.failed') progress = { state: isSlotTaken(data) ? 'unknown' : 'reverting', reason: data.message }
  }
  return progress
}
