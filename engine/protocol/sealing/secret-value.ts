import * as z from 'zod'
import { isPem, MAX_PEM_LENGTH } from '../../../bricks/kit/access/pem'

/** The values that can be a secret: one line, or PEM text. Masking in responses depends on these rules. */
export const secretValueSchema = z
  .string()
  .min(8, 'Use at least 8 characters: shorter values cannot be masked in responses.')
  .max(MAX_PEM_LENGTH, 'Use at most 4,096 characters, or 16,384 for a certificate in PEM format.')
  .refine((text) => text.length <= 4096 || isPem(text), 'Use at most 4,096 characters.')
  .refine((text) => text.isWellFormed() && !(isPem(text) ? /(?![\t\n\r])\p{Cc}/u : /\p{Cc}/u).test(text), 'Use one line of text.')
