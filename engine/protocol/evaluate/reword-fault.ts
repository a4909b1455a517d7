import { formatDuration } from '../../../bricks/kit'
import { pathName } from '../../../bricks/kit/json/path-name'

/** A JSONPath. Its brackets may hold quoted names. An amount such as “$5” is not a path. */
const PATH = String.raw`\$(?!\w)(?:\.[\w@#-]+|~|\[(?:[^\]'"]|'[^']*'|"[^"]*")*\])*`
const SENTENCE_START = String.raw`(?<=^|\n|[.:] )`
const QUOTED = '“[^”]*”'
const FIELDS = `(?:${QUOTED}|…)(?:, (?:${QUOTED}|…))*`

/** Matching takes quadratic time on some texts, and a node or a source can choose them. A longer text is shown as it is. */
const MAX_LENGTH = 3_000

const placeOf = (path: string): string => (path === '$' ? 'the response' : `the field “${pathName(path)}”`)
const subjectOf = (path: string): string => placeOf(path).replace('t', 'T')

/** Says that the last step of the path `wanted` leads nowhere from its `parent`. */
function lacks(parent: string, wanted: string): string {
  const step = wanted.startsWith(parent) ? wanted.slice(parent.length) : wanted
  const name = /^(?:\.|\[['"])(.*?)(?:['"]\])?$/.exec(step)?.[1]
  return `${subjectOf(parent)} has no ${name === undefined ? `item ${step}` : `field “${name}”`}.`
}

const REWORDINGS: [pattern: string, reword: (...groups: string[]) => string][] = [
  [
    `There is no (${PATH}), because (${PATH}) is (?:an object with (${FIELDS}|no fields))?`,
    (wanted, parent, fields) => `${lacks(parent, wanted)} It ${fields ? `has ${fields}` : 'is '}`,
  ],
  [`Nothing matches ${QUOTED}: there is no (${PATH})`, (path) => `The response has no field “${pathName(path)}”`],
  [`${SENTENCE_START}(${PATH})(?= (?:is|has) )`, subjectOf],
  [`(?<=items of |entries of |An entry of )(${PATH})`, placeOf],
  [`(?<=There is no timestamp )at “(${PATH})”`, (path) => `in ${placeOf(path)}`],
  [String.raw`(?<=old \()“(${PATH})”(?= is )`, placeOf],
  [`${SENTENCE_START}0 values match “(${PATH})”`, (path) => `The response has no field “${pathName(path)}”`],
  [String.raw`(?<=The price is )(\d{4,9}) s(?= old)`, (seconds) => formatDuration(Math.round(Number(seconds) / 60) * 60_000)],
  [String.raw`(?<=: )No message \(undefined\)\.?`, () => 'The reply has no price.'],
  [String.raw`${SENTENCE_START}Error: (?=.*\(line \d+, column \d+\))`, () => ''],
  [String.raw`\.(?=; (?:used )?value\d)`, () => ''],
]

/** Each pattern also matches any other quoted text, which comes from a user or a source and must stay as it is, even if it was cut. */
const RULES = REWORDINGS.map(([pattern, reword]) => ({ pattern: new RegExp(`(${pattern})|${QUOTED}?`, 'g'), reword }))

/**
 * Rewords the fault messages in a text for display. It works on the text, so it also applies to stored runs. On failure outputs
 * the original message, and workers sign that value. Never apply it to a value or a trace that a brick can read.
 *
 * @example
 * rewordFault('There is no $.price, because $ is an object with “last”.') // => 'The response has no field “price”. It has “last”.'
 */
export const rewordFault = (text: string): string =>
  (text.length > MAX_LENGTH ? [] : RULES).reduce(
    (reworded, { pattern, reword }) =>
      reworded.replace(pattern, (match, own: string | undefined, ...groups: string[]) => (own === undefined ? match : reword(...groups))),
    text,
  )
