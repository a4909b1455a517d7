import type { ConfigIssue } from '../definition/config-issue'
import type { Confirmed } from './schema'

/**
 * An entry of `html.digitsIn` for a confirmed cell that also has digits outside its number. No element has this name, so runs ignore it, and
 * the nodes of 0.5.0 accept it. It stays in a stored copy of the settings, and keeps that copy from the versions that join all digits.
 */
export const NOT_IN_FOOTNOTES = '(not in footnotes)'

/** An entry of `html.digitsIn` for raised digits after the number, which the user has confirmed as a footnote mark. */
export const RAISED_DIGITS = '(raised)'

/** How a version of a brick reads the digits in a cell of a web page, if that differs from the newest version. */
export interface DigitRules {
  /** It joins all digits, including those of a footnote link, as CSV 4 and Sources 1 do. */
  joinsDigits?: boolean | undefined
  /** It leaves out raised digits even if the confirmed number had none, as versions up to CSV 5 and Sources 2 do. */
  skipsRaisedDigits?: boolean | undefined
}

/** Removes an entry of `html.digitsIn` that a version does not need. */
export function withoutMarkup(confirmed: Confirmed, entry: string): Confirmed {
  if (!Array.isArray(confirmed.html?.digitsIn) || !confirmed.html.digitsIn.includes(entry)) return confirmed
  const { digitsIn: marked, ...html } = confirmed.html
  const digitsIn = marked.filter((name) => name !== entry)
  return { ...confirmed, html: digitsIn.length > 0 ? { ...html, digitsIn } : html }
}

/** Reports settings that a version which joins all digits of a cell is known to misread. */
export function checkJoinedDigits({ html }: Confirmed): ConfigIssue[] {
  if (!html?.digitsIn?.includes(NOT_IN_FOOTNOTES)) return []
  const message =
    'The confirmed cell has a footnote mark or other digits beside its number, which this version would read as part of it. Use the newest version of this brick.'
  return [{ code: 'bad_confirmation', path: 'confirmed', message }]
}
