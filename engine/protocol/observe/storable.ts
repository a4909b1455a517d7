import * as z from 'zod'

/** Accepts any JSON. The schema is created once, because that costs more than most validations. */
export const anyJson = z.json()

/** Matches the JSON escapes of NUL and of lone surrogates, which Postgres cannot store. */
const UNSTORABLE_ESCAPE = /\\u(?:0000|d[89a-f][0-9a-f]{2})/
/** Matches every escape, so that an escaped backslash is not mistaken for the start of another one. */
const ESCAPES = /\\(?:u[0-9a-f]{4}|.)/g

/** Whether a plain JSON value can be stored and read back unchanged. */
export function isStorable(value: unknown): boolean {
  if (typeof value === 'string') return value.isWellFormed() && !value.includes('\0')
  if (typeof value !== 'object' || value === null) return true
  if (Array.isArray(value)) return value.every(isStorable)
  return Object.keys(value).every(isStorable) && Object.values(value).every(isStorable)
}

/**
 * Serialises a value for Postgres, with “�” in place of the characters that it rejects. Use it for display data only, never for signed
 * data.
 */
export function toStorableJson(value: unknown): string {
  const text = JSON.stringify(value)
  return UNSTORABLE_ESCAPE.test(text) ? text.replace(ESCAPES, (one) => (UNSTORABLE_ESCAPE.test(one) ? '\ufffd' : one)) : text
}
