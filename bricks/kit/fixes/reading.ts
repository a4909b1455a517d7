import type { z } from 'zod'

/** One thing that may have been meant by what was written. */
export interface Reading {
  value: z.core.util.JSONType
  /** What people call it, where that is not how it is written: `5 min` for 300000. */
  said?: string
}

/** Attempts to read what was written, the likeliest first. An attempt with several readings says that only the owner knows which. */
export type Attempts = readonly (readonly Reading[])[]

/** One attempt with one reading each; what is written already, or nothing, is none. */
export const oneByOne = (written: unknown, readings: readonly (string | undefined)[]): Reading[][] =>
  [...new Set(readings)].flatMap((value) => (value === undefined || value === '' || value === written ? [] : [[{ value }]]))

/** Text without what copying brings along: spaces around it, full-width signs, curly quotes. */
export const tidy = (text: string): string =>
  text
    .replace(/[\uff01-\uff5e]/g, (sign) => String.fromCharCode(sign.charCodeAt(0) - 0xfee0))
    .replace(/[“”„‟]/g, '"')
    .replace(/[‘’‚‛]/g, "'")
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g, ' ')
    .replace(/[\u200b-\u200d\u2060\ufeff]/g, '')
    .trim()

/** Text without the quotes in which a message or a document showed it whole. */
export const unquoted = (text: string): string | undefined => /^(["'`])((?:(?!\1).)+)\1$/s.exec(tidy(text))?.[2]?.trim()
