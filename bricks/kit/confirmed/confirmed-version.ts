import type * as z from 'zod'
import type { Brick, VersionDifference } from '../brick'
import type { ConfigIssue } from '../definition/config-issue'
import { Fault } from '../fault'
import { canonicalJson } from '../json/canonical'
import { asOptionalAs } from '../optional'
import { UNSET } from '../settings'
import { bindTzdata } from '../standards/time-zones'
import { documentText } from '../text-fields'
import type { PortValues, Value } from '../types/values'
import { describeSelection, describeTexts, fieldName, findContradiction, pathsOf } from './describe'
import { checkJoinedDigits } from './joined-digits'
import { withJsonInText } from './json-in-text'
import { stepsOf } from './path'
import { readConfirmed } from './read-confirmed'
import { hasNewerNotation } from './read-time'
import { type Confirmed, confirmedSchema, firstConfirmedSchema } from './schema'
import type { Source } from './source'

const SETTING = {
  title: 'Confirmed source',
  widget: 'source',
  description: 'What you confirmed on a real response. A run reads exactly this, and fails if the response departs from it.',
} as const

const hasNewestStep = (path: string): boolean => stepsOf(path).some((step) => typeof step === 'object' && step.newest)
const firstSchema = firstConfirmedSchema.refine(
  (confirmed) => !pathsOf(confirmed).some(hasNewestStep),
  'The step “newest” needs the newest version of this brick.',
)

/** Whether the first version of a reader accepts these settings, and can read their time. */
export const fitsFirstReaders = (confirmed: Confirmed): boolean =>
  firstSchema.safeParse(confirmed).success && !(confirmed.time && hasNewerNotation(confirmed.time))

const clockChangeRisk = ({ confirmed }: Config): string | undefined =>
  confirmed?.time?.timeZone?.includes('/')
    ? 'This version cannot tell apart the two hours that have the same local time when the clocks go back; the newest version can.'
    : undefined

interface Reader extends VersionDifference<Record<string, unknown>> {
  /** The input port of the response. */
  port: string
  open(input: Value | undefined, confirmed: Confirmed): Source
  /** Reads a source that has not been confirmed, if the new version does that differently. */
  execute?: Brick['execute']
  /** Whether all digits in a cell of a web page form its number, whatever their markup. */
  joinsDigits?: boolean
  /** Whether raised digits after a number are refused, unless they were confirmed. */
  checksRaisedDigits?: boolean
}

type Config = Record<string, unknown> & { confirmed?: Confirmed }

/**
 * Adds the two versions of a reader that have the setting `confirmed`, which replaces all other settings. Without it, they keep the
 * released settings, because a brick id without a version means the newest.
 */
export function withConfirmedSource(released: Brick, reader: Reader): Brick {
  const { earlier = [], ...last } = released
  const first = { ...confirmedVersion(last, reader, true), replaced: { differs: clockChangeRisk } }
  return { ...confirmedVersion(last, reader, false), earlier: [...earlier, { ...last, replaced: { differs: reader.differs } }, first] }
}

function confirmedVersion(last: Brick, reader: Reader, isFirstVersion: boolean): Brick {
  const schema: z.ZodObject = last.config
  const defaults = schema.parse({})
  const names = Object.keys(schema.shape)
  const { execute = last.execute, joinsDigits = false, checksRaisedDigits = false } = reader
  const digitRules = { joinsDigits, skipsRaisedDigits: !checksRaisedDigits }
  return {
    ...last,
    version: last.version + (isFirstVersion ? 1 : 2),
    config: schema.extend({ confirmed: (isFirstVersion ? firstSchema : confirmedSchema).optional().meta(SETTING) }),
    settingConditions: Object.fromEntries(
      names.map((name) => [name, [last.settingConditions?.[name] ?? {}].flat().map((rule) => ({ ...rule, confirmed: [UNSET] }))]),
    ),
    outputs(context) {
      const { confirmed }: Config = context.config
      if (!confirmed) return typeof last.outputs === 'function' ? last.outputs(context) : last.outputs
      const optional = (type: string) => (confirmed.when ? `${type}?` : asOptionalAs(context.inputs[reader.port], type))
      return { value: optional(typeOf(confirmed)), ...(confirmed.time && { time: optional('text') }) }
    },
    check(context): ConfigIssue[] {
      const config: Config = context.config
      if (!config.confirmed) return last.check?.(context) ?? []
      const other = names.find((name) => canonicalJson(config[name] ?? null) !== canonicalJson(defaults[name] ?? null))
      const message = other
        ? `The setting “${other}” has no effect on a confirmed source. Remove it, or confirm the source again.`
        : findContradiction(config.confirmed, last.data?.parsedFormat === 'CSV')
      if (message !== undefined) return [{ code: 'bad_confirmation', path: other ?? 'confirmed', message }]
      if (joinsDigits && config.confirmed.html) return checkJoinedDigits(config.confirmed)
      const { time } = config.confirmed
      if (!isFirstVersion || !time || !hasNewerNotation(time)) return []
      const warning = `This version cannot read a time like “${time.example}”, so every run would fail. Use the newest version of this brick.`
      return [{ code: 'bad_confirmation', severity: 'warning', path: 'confirmed', message: warning }]
    },
    summaryPhrase: (config: Config) =>
      config.confirmed ? `read ${describeSelection(config.confirmed)}` : (last.summaryPhrase?.(config) ?? ''),
    data: {
      ...last.data,
      ...(last.data?.rowChoice && { rowChoice: (config: Config) => (config.confirmed ? undefined : last.data?.rowChoice?.(config)) }),
      ...(last.data?.itemUse && { itemUse: (config: Config) => (config.confirmed ? undefined : last.data?.itemUse?.(config)) }),
      keepsWhole: (config: Config) => !config.confirmed && last.data?.keepsWhole?.(config) === true,
      outputName: (config: Config) => (config.confirmed ? fieldName(config.confirmed.value.path) : last.data?.outputName?.(config)),
    },
    editor: {
      ...last.editor,
      autoWireHints: { aside: ['time'] },
      subtitle: (config: Config) => (config.confirmed ? describeSelection(config.confirmed) : (last.editor?.subtitle?.(config) ?? '')),
      rows: (config: Config) => (config.confirmed ? cardRows(config.confirmed) : (last.editor?.rows?.(config) ?? [])),
    },
    execute(context): PortValues | Promise<PortValues> {
      const { confirmed }: Config = context.config
      const input = context.inputs[reader.port]
      try {
        if (!confirmed) return execute?.(context) ?? {}
        // A missing text stays missing, whereas null in JSON is a response.
        if (input === null && last.data?.parsedFormat) return { value: null, ...(confirmed.time && { time: null }) }
        const read = bindTzdata((source: Source) => {
          const { value, time, notes } = readConfirmed(source, confirmed, context.nowMs, { isFirstVersion })
          for (const note of notes) context.explain(note)
          return { value, ...(confirmed.time && { time }) }
        })
        const { html, jsonInText } = confirmed
        if (html) return import('./html/open-html').then(({ openHtml }) => read(openHtml(documentText(input), html, confirmed, digitRules)))
        const source = reader.open(input, confirmed)
        return read(jsonInText ? withJsonInText(source) : source)
      } catch (error) {
        // A reader would name the first column or field that it misses, which hides the cause.
        if (!(error instanceof Fault) || typeof input !== 'string' || input.trim() !== '') throw error
        const remedy = 'Open the source’s URL in a browser, and check whether it needs an API key or other parameters.'
        throw new Fault(error.code, 'The response is empty.', { remedy, retry: error.retry, cause: error })
      }
    },
  }
}

function typeOf({ value: { as, unit }, rows }: Confirmed): string {
  const type = as === 'decimal' && unit ? `decimal(${unit})` : as
  return rows?.take === 'all' ? `list<${type}>` : type
}

const cardRows = (confirmed: Confirmed) => [
  { label: 'Read as', value: typeOf(confirmed) },
  ...(confirmed.time ? [{ label: 'Dated by', value: confirmed.time.paths.map(fieldName).join(' ') }] : []),
  ...(confirmed.when ? [{ label: 'When', value: describeTexts(confirmed.when) }] : []),
]
