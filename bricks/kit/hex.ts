import * as z from 'zod'

/** A 0x-prefixed hex string. */
export type Hex = `0x${string}`

/** A schema for strings that match `pattern`, typed as {@link Hex}. The pattern must require the 0x prefix. `message` is the error text. */
export const hexLike = (pattern: RegExp, message?: string) =>
  z
    .string()
    .regex(pattern, message)
    // The refinement only narrows the type. Skip it if the pattern already failed, so that the error is not reported twice.
    .refine((text): text is Hex => text.startsWith('0x'), { when: ({ issues }) => issues.length === 0 })

/** A schema for lower-case 0x-hex of exactly `bytes` bytes, or of any length if `bytes` is omitted. */
export const hexSchema = (bytes?: number, message?: string) =>
  hexLike(bytes === undefined ? /^0x(?:[0-9a-f]{2})*$/ : new RegExp(`^0x[0-9a-f]{${2 * bytes}}$`), message)
