import * as z from 'zod'

/** A feed that did not take its value from a delivered report. Without a `failure`, it ignored the value because it had a newer one. */
export const unwrittenFeedSchema = z.object({
  feed: z.string(),
  failure: z.object({ code: z.string(), message: z.string(), remedy: z.string() }).optional(),
})

export type UnwrittenFeed = z.output<typeof unwrittenFeedSchema>
