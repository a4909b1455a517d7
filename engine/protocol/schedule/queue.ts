import * as z from 'zod'
import type { Trigger } from './due'

/** The most messages or chain events of one deployment that may wait for their turn. */
export const MAX_QUEUE_LENGTH = 1_000

/** Whether a trigger’s runs are queued. A message or a chain event carries work that no later run would do. */
export const isQueuedTrigger = ({ delivery, watch }: Pick<Trigger, 'delivery' | 'watch'>): boolean => delivery !== null || watch !== null

/** What the coordinator fixes when a queued run starts. Members check its times, which are Unix ms, in `checkQueuedStart`. */
export const queuedStartSchema = z.object({
  /** When the run left the queue. It takes the place of the due time for the epoch and for reading feeds. */
  startedMs: z.int(),
  /** The latest time that the run’s reports may carry. See `latestReportMs`. */
  notAfterMs: z.int().exactOptional(),
})
export type QueuedStart = z.output<typeof queuedStartSchema>
