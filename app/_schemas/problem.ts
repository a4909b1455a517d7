import * as z from 'zod'

/** An RFC 9457 problem document, with the stable code and the remedy that every error of this product carries. */
export const problemSchema = z.looseObject({
  /** The page that explains the code. */
  type: z.string(),
  title: z.string(),
  status: z.int().min(400).max(599),
  detail: z.string(),
  code: z.string(),
  /** A more specific code, if `code` covers several causes. With `address_unsupported`, it is that of the guard, such as `feed_stale`. */
  causeCode: z.string().optional(),
  /** What to do, in one sentence. */
  remedy: z.string(),
  /** Whether the same request may succeed later. */
  retry: z.boolean().default(false),
  /** Which fields of the request were wrong. */
  errors: z.array(z.object({ path: z.string(), message: z.string() })).optional(),
})

export type Problem = z.output<typeof problemSchema>
