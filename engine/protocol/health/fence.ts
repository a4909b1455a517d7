import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { formatTime } from '../deploy/format-time'

/** A call that the chain shows, and that no run of this database had made. The model `UnknownCall` explains its fields. */
export const unknownCallSchema = z.object({
  chain: z.string(),
  runId: hexSchema(32),
  slot: z.int(),
  receiver: z.string(),
  hash: z.string(),
  timeMs: z.coerce.number(),
  delivered: z.boolean(),
  work: z.string().nullable(),
  summary: z.string(),
  hasKnownIds: z.boolean(),
  status: z.enum(['open', 'seen', 'recalled', 'matched']),
  updatedMs: z.coerce.number(),
  matchedBy: z.string().nullable(),
})
export type UnknownCall = z.output<typeof unknownCallSchema>

/** The fence’s item spells out this many calls. */
export const MAX_LISTED_CALLS = 5

/** Says when and where an unknown call was made. */
export const describeTimeOfCall = ({ timeMs, hash }: UnknownCall): string => `at ${formatTime(timeMs)}${hash && ` in transaction ${hash}`}`

/** Returns the texts of the fence’s item, given the `newest` of `count` unknown calls, and the chains that cannot be searched. */
export function describeFence(newest: readonly UnknownCall[], count: number, unsearchable: readonly string[]) {
  const listed = newest.map(({ summary, timeMs, delivered }) => `${summary} at ${formatTime(timeMs)}${delivered ? '' : ', which reverted'}`)
  if (count > newest.length) listed.push(`and ${(count - newest.length).toLocaleString('en-US')} more`)
  const calls = count === 1 ? 'a call' : `${count.toLocaleString('en-US')} calls`
  const reason = [
    'Calls are on hold.',
    count > 0 && `The chain shows ${calls} that this installation has no record of: ${listed.join('; ')}.`,
    unsearchable.length > 0 &&
      `No RPC node of ${unsearchable.join(' or ')} can be searched for calls that this installation has no record of.`,
  ]
  const remedy = [
    count > 0 && 'This happens after a restore or a recovery, or if another copy of the installation is running. Stop any such copy.',
    unsearchable.length > 0 && 'Add an RPC node that keeps this history, or look the calls up in a block explorer.',
    'Then check the next call, and resume calls.',
  ]
  return { code: 'calls_held', reason: reason.filter(Boolean).join(' '), remedy: remedy.filter(Boolean).join(' ') }
}
