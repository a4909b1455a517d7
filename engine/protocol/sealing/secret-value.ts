import * as z from 'zod'

/** The values that a node accepts as a secret. Masking in responses depends on these rules. */
export const secretValueSchema = z
  .string()
  .min(8, 'Use at least 8 characters: shorter values cannot be masked in responses.')
  .max(4096, 'Use at most 4,096 characters.')
  .refine((text) => text.isWellFormed() && !/\p{Cc}/u.test(text), 'Use one line of text.')
