import { unicodePattern } from '../standards/unicode/pattern'
import { DATE_ORDERS, type DateOrder } from '../time/date-text'

/** The step `[*]`, which stands for the row that is being read. */
export const ROW = Symbol('row')
/** The step `~` after `[*]` or the newest entry, which gives its key instead of its content. */
export const ROW_KEY = Symbol('row key')

/** The step `[?newest(@.date)]`, which selects the entry with the latest time at `field`. In `[?newest(@)]`, the keys are the times. */
export interface Newest {
  field: readonly string[]
  order: DateOrder | undefined
}

/** A field name, a list index (negative from the end), the texts that the fields of exactly one list item have, or the newest entry with such texts. */
export type Step =
  | string
  | number
  | { where: readonly (readonly [field: string, text: string])[]; newest?: Newest }
  | typeof ROW
  | typeof ROW_KEY

const QUOTED = String.raw`"(?:[^"\\\0-\x1f]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"`
const NAME = String.raw`\.[\p{L}_][\p{L}\d_]*|\[${QUOTED}\]`
const CONDITION = `@(${NAME})==(${QUOTED})`
const NEWEST = String.raw`\?newest\(@(?:${NAME})*(?:,(?:dmy|mdy|ymd))?\)(?:&&${CONDITION})*`
const STEP = unicodePattern(
  new RegExp(String.raw`${NAME}|\[(?:-?\d{1,9}|\*|${NEWEST}|\?${CONDITION}(?:&&${CONDITION})*)\]|(?<=[*)]\])~$`, 'guy'),
)

const readName = (token: string): string => (token.startsWith('.') ? token.slice(1) : JSON.parse(token.slice(1, -1)))
const formatName = (name: string): string =>
  unicodePattern(/^[\p{L}_][\p{L}\d_]*$/u).test(name) ? `.${name}` : `[${JSON.stringify(name)}]`

/**
 * Parses a path in a subset of JSONPath, with at most one `[*]`. Returns undefined for any other text.
 *
 * @example
 * parsePath('$.rates[?@.code=="USD"].history[*]["mid price"]')
 */
export function parsePath(path: string): Step[] | undefined {
  const tokens = path.slice(1).match(STEP.for(path)) ?? []
  if (`$${tokens.join('')}` !== path) return undefined
  const steps = tokens.map((token): Step => {
    if (token === '[*]') return ROW
    if (token === '~') return ROW_KEY
    if (token.startsWith('[?')) {
      const conditions = [...token.matchAll(unicodePattern(new RegExp(CONDITION, 'gu')).for(token))]
      const where = conditions.map(([, name = '', text = '']): [string, string] => [readName(name), JSON.parse(text)])
      if (!token.startsWith('[?newest')) return { where }
      const call = token.slice(0, conditions[0] ? conditions[0].index - '&&'.length : -1)
      const names: string[] = call.match(unicodePattern(new RegExp(NAME, 'gu')).for(call)) ?? []
      return { where, newest: { field: names.map(readName), order: DATE_ORDERS.find((order) => call.endsWith(`,${order})`)) } }
    }
    return /^\[-?\d/.test(token) ? Number(token.slice(1, -1)) : readName(token)
  })
  return steps.indexOf(ROW) === steps.lastIndexOf(ROW) ? steps : undefined
}

/** Parses a path that the schema has accepted. */
export const stepsOf = (path: string): Step[] => parsePath(path) ?? []

/** The inverse of {@link parsePath}. */
export const formatPath = (steps: readonly Step[]): string => `$${steps.map(formatStep).join('')}`

function formatStep(step: Step): string {
  if (step === ROW) return '[*]'
  if (step === ROW_KEY) return '~'
  if (typeof step === 'object') {
    const { where, newest } = step
    const call = newest ? [`newest(@${newest.field.map(formatName).join('')}${newest.order ? `,${newest.order}` : ''})`] : []
    return `[?${[...call, ...where.map(([field, text]) => `@${formatName(field)}==${JSON.stringify(text)}`)].join('&&')}]`
  }
  return typeof step === 'number' ? `[${step}]` : formatName(step)
}
