import { formatCount, type InputTypes, isPrice, type PortValues } from '../kit'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import { timesAsDates } from '../kit/time/times-as-dates'
import type { NotifyConfig } from './config'
import { ESCAPES, fillTemplate } from './template'

/** A notification that is ready to send. Only an e-mail has a `subject`. */
export interface Message {
  text: string
  subject: string
  /** What a run shows before the message is sent. */
  preview: string
  /** A sentence on what was cut, if anything was. */
  cutNotice?: string | undefined
}

interface Context {
  config: NotifyConfig
  inputs: PortValues
  inputTypes?: InputTypes | undefined
}

/** A maximum length in Unicode code points, which is how Discord and Telegram count. */
interface LengthLimit {
  label: string
  max: number
}

const TEXT_LIMITS: Partial<Record<NotifyConfig['channel'], LengthLimit>> = {
  discord: { label: 'A Discord message', max: 2000 },
  telegram: { label: 'A Telegram message', max: 4096 },
  slack: { label: 'A Slack message', max: 40_000 },
}

/** RFC 5322 allows 998 characters in a line, including “Subject: ”. */
const SUBJECT_LIMIT: LengthLimit = { label: 'An e-mail subject', max: 989 }

/** Fills in the templates of a notification. It prints times as dates, and cuts only what exceeds the channel’s own limit. */
export function compose({ config: { channel, message, subject }, inputs, inputTypes }: Context): Message {
  // A price by itself is printed as its amount and pair, without its time.
  const values = Object.fromEntries(
    Object.entries(inputs).map(([port, value]) => [
      port,
      isPrice(value) ? value : timesAsDates(inputTypes?.[port], withPlainNumbers(value)),
    ]),
  )
  const body = truncate(fillTemplate(message, values, ESCAPES[channel]), TEXT_LIMITS[channel])
  const heading = truncate(channel === 'email' ? fillTemplate(subject, values).replace(/\s+/g, ' ') : '', SUBJECT_LIMIT)
  const cutNotice = body.cutNotice ?? heading.cutNotice
  const preview = [`“${fillTemplate(message, values)}”`, heading.text && `(subject “${heading.text}”)`, cutNotice].filter(Boolean).join(' ')
  return { text: body.text, subject: heading.text, preview, cutNotice }
}

function truncate(whole: string, limit: LengthLimit | undefined): { text: string; cutNotice?: string } {
  const text = whole.toWellFormed()
  if (!limit) return { text }
  const codePoints = [...text]
  if (codePoints.length <= limit.max) return { text }
  // The cut leaves room for the ellipsis. It moves back to the start of a grapheme, so that a flag or an accented letter stays whole.
  const end = codePoints.slice(0, limit.max - 1).join('').length
  // biome-ignore lint/style/noRestrictedGlobals: One member sends the message, and no signed value depends on where it is cut.
  const kept = text.slice(0, new Intl.Segmenter('en').segment(text).containing(end)?.index || end)
  return {
    // Half of a Slack entity or a Discord escape would show as stray characters.
    text: `${kept.replace(/&[a-z]{0,3}$|\\$/, '')}…`,
    cutNotice: `${limit.label} can have at most ${formatCount(limit.max)} characters, so this one of ${formatCount(codePoints.length)} is cut at the end.`,
  }
}
