/** The parts that CSV, XML and JSON select share for their setting `confirmed`, which replaces all their other settings. */
import type * as z from 'zod'
import type { Brick } from '../brick'
import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import { canonicalJson } from '../json/canonical'
import { asOptionalAs } from '../optional'
import { UNSET } from '../settings'
import type { WireType } from '../types/types'
import type { PortValues, Value } from '../types/values'
import { describeTexts, fieldName, findContradiction } from './describe'
import { withJsonInText } from './json-in-text'
import { readConfirmed } from './read-confirmed'
import { type Confirmed, confirmedSchema } from './schema'
import type { Source } from './source'

type Conditions = NonNullable<Brick['settingConditions']>

export const confirmedSetting = () =>
  confirmedSchema.optional().meta({
    title: 'Confirmed source',
    widget: 'source',
    description: 'What you confirmed on a real response. A run reads exactly this, and fails if the response departs from it.',
  })

/** Returns the `settingConditions` that show the `manual` settings only while no source is confirmed, and their own conditions hold. */
export const unlessConfirmed = (manual: z.ZodObject, conditions: Conditions): Conditions =>
  Object.fromEntries(
    Object.keys(manual.shape).map((name) => [name, [conditions[name] ?? {}].flat().map((rule) => ({ ...rule, confirmed: [UNSET] }))]),
  )

/** Returns the output types of a confirmed source. `input` is the type of the response. */
export function confirmedOutputs(confirmed: Confirmed, input: WireType | undefined, valueType = typeOf(confirmed)): Record<string, string> {
  const optional = (type: string) => (confirmed.when ? `${type}?` : asOptionalAs(input, type))
  return { value: optional(valueType), ...(confirmed.time && { time: optional('text') }) }
}

/** Reports a confirmation that contradicts itself, and a `manual` setting that is set beside it. */
export function checkConfirmed(
  confirmed: Confirmed,
  config: Readonly<Record<string, unknown>>,
  manual: z.ZodObject,
  { isCsv = false } = {},
): ConfigIssue[] {
  const defaults = manual.parse({})
  const other = Object.keys(manual.shape).find((name) => canonicalJson(config[name] ?? null) !== canonicalJson(defaults[name] ?? null))
  const message = other
    ? `The setting “${other}” has no effect on a confirmed source. Remove it, or confirm the source again.`
    : findContradiction(confirmed, isCsv)
  return message === undefined ? [] : [{ code: 'bad_confirmation', path: other ?? 'confirmed', message }]
}

/** Returns the rows of a confirmed source’s card in the editor. */
export const confirmedCardRows = (confirmed: Confirmed, valueType = typeOf(confirmed)) => [
  { label: 'Read as', value: valueType },
  ...(confirmed.time ? [{ label: 'Dated by', value: confirmed.time.paths.map(fieldName).join(' ') }] : []),
  ...(confirmed.when ? [{ label: 'When', value: describeTexts(confirmed.when) }] : []),
]

interface Run {
  nowMs: number
  explain(reason: string): void
}

/** Returns a function that reads an opened source, and gives the brick’s outputs. */
export const confirmedReader =
  (confirmed: Confirmed, run: Run) =>
  (source: Source): PortValues => {
    const hasJsonInText = confirmed.jsonInText && !confirmed.html
    const { value, time, notes } = readConfirmed(hasJsonInText ? withJsonInText(source) : source, confirmed, run.nowMs)
    for (const note of notes) run.explain(note)
    return { value, ...(confirmed.time && { time }) }
  }

/** Runs `read`, and says so if it fails on an empty response. The first column or field that is missing would hide that cause. */
export function namingEmptyResponse<Outputs>(response: Value | undefined, read: () => Outputs): Outputs {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof Fault) || !isEmptyResponse(response)) throw error
    const remedy = 'Open the source’s URL in a browser, and check whether it needs an API key or other parameters.'
    throw new Fault(error.code, 'The response is empty.', { remedy, retry: error.retry, cause: error })
  }
}

export const isEmptyResponse = (response: Value | undefined): boolean => typeof response === 'string' && response.trim() === ''

function typeOf({ value: { as, unit }, rows }: Confirmed): string {
  const type = as === 'decimal' && unit ? `decimal(${unit})` : as
  return rows?.take === 'all' ? `list<${type}>` : type
}
