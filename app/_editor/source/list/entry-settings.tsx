'use client'
import { type ComponentType, useState } from 'react'
import { Button } from '@/app/_ui/controls/button'
import { cx } from '@/app/_ui/cx'
import { formatUtc } from '@/app/_ui/format'
import { accessConditions } from '@/bricks/kit/access/conditions'
import { settingApplies } from '@/bricks/kit/example-defaults'
import { fetchConditions } from '@/bricks/kit/fetch/conditions'
import { standardHours } from '@/bricks/kit/hours/standard-hours'
import { isRecord } from '@/bricks/kit/json/is-record'
import { listedSourceSchema } from '@/bricks/kit/sources/schema'
import { type Diagnostic, type Json, valueAt, visible } from '@/engine/core'
import { type FieldSchema, type FormField, fieldsOf, isWide } from '../../inspector/schema-fields'
import { textOf, type WidgetProps } from '../../inspector/widgets/widget'
import { editorTexts } from '../../texts'
import { ConfirmedSentences } from '../confirmed-sentences'
import { hasPriceKind, PRICE_GUARDS, readPriceEntry } from './price-entry'
import { sourceListTexts } from './texts'

/** The props of the list’s widget. `Inner` renders any other widget. */
export type ListProps = WidgetProps & { Inner: ComponentType<WidgetProps> }

const texts = sourceListTexts.guards
const MAX_AGE: FormField = { name: 'maxAgeMs', widget: 'duration', schema: { title: texts.maxAgeMs } }
const HOURS: FormField = { name: 'openingHours', widget: 'text', schema: { title: texts.openingHours, placeholder: texts.always } }
const POSITIVE: FormField = { name: 'positive', widget: 'toggle', schema: { title: sourceListTexts.positive } }
const INVERT: FormField = { name: 'invert', widget: 'toggle', schema: { title: sourceListTexts.invert } }
const LIMITS = (['min', 'max'] as const).map(
  (name): FormField => ({ name, widget: 'number', schema: { type: 'string', title: texts[name], placeholder: texts.noLimit } }),
)
const settingConditions = { ...fetchConditions, ...accessConditions(listedSourceSchema.shape.request.shape.auth.unwrap().options) }
const GRID = 'mt-2 grid grid-cols-2 gap-x-3 gap-y-1 border-line border-t pt-2'
const USUAL_SETTINGS = ['url', 'timeoutMs', 'retries']

/** Returns the schema of an entry’s kind. */
function schemaOf({ items = {} }: FieldSchema, entry: Json): FieldSchema {
  return items.oneOf?.find(({ properties }) => properties?.kind?.const === (valueAt(entry, ['kind']) ?? 'url')) ?? items
}

const quoteField = (description: string, placeholder?: string): FormField => ({
  name: 'quote',
  widget: 'text',
  schema: { title: sourceListTexts.quote.title, description, placeholder },
})

/** The guards and the request settings of one source. They need no response, so they can be changed while the source is down. */
export function EntrySettings({
  list,
  entry,
  at,
  problems,
}: {
  list: ListProps
  entry: Json
  at: number
  problems: readonly Diagnostic[]
}) {
  const { Inner, node, onChange } = list
  const [showsAll, setShowsAll] = useState(false)
  const schema = schemaOf(list.field.schema, entry)
  const stored = valueAt(entry, ['request'])
  const request = isRecord(stored) ? stored : {}
  // Another URL gives another response, so in the editor it is changed by confirming the source again.
  const requestFields = fieldsOf(schema.properties?.request ?? {}).filter(
    ({ name }) => (name !== 'url' || !list.onConfirmSource) && (name in request || settingApplies({ settingConditions }, request, name)),
  )
  const isUsual = ({ name }: FormField) => USUAL_SETTINGS.includes(name)
  function render(parent: readonly string[], field: FormField, change?: WidgetProps['onChange']) {
    const path = [...parent, field.name]
    const problem = problems.find((one) => one.severity === 'error' && `${one.path}.`.includes(`.${at}.${path.join('.')}.`))
    const isOptional = field.schema.default === undefined
    return (
      <div key={field.name} className={cx('min-w-0', (isWide(field) || field.widget === 'duration') && 'col-span-2')}>
        <Inner
          field={field}
          node={{ ...node, config: request }}
          value={valueAt(entry, path)}
          error={problem?.message.replace(`“${path.join('.')}”: `, '')}
          onChange={(value, sub = []) =>
            change ? change(value) : onChange(value === '' && isOptional && sub.length === 0 ? undefined : value, [at, ...path, ...sub])
          }
        />
      </div>
    )
  }
  const renderQuote = (field: FormField) =>
    render([], field, (value) => onChange(textOf(value).trim().toUpperCase() || undefined, [at, 'quote']))
  if (hasPriceKind(entry)) {
    const price = readPriceEntry(entry)?.entry
    const symbol = price && 'quoteToken' in price ? visible(price.quoteToken.symbol) : undefined
    const guardFields = PRICE_GUARDS.flatMap((name) => fieldsOf(schema).filter((field) => field.name === name))
    return (
      <div className={GRID}>
        {price?.kind === 'rate' && (
          <p className="col-span-2 mb-2 text-ink-2 wrap-anywhere">
            {sourceListTexts.confirmedRate(price.confirmed.rate, price.call, formatUtc(price.confirmed.atMs).slice(0, 10))}
          </p>
        )}
        {guardFields.map((field) =>
          render([], field.name === 'minDepth' ? { ...field, schema: { ...field.schema, unit: symbol } } : field),
        )}
        {schema.properties?.quote && renderQuote(quoteField(symbol ? sourceListTexts.quote.pool(symbol) : sourceListTexts.quote.rate))}
        {schema.properties?.invert && render([], INVERT)}
      </div>
    )
  }
  const storedGuards = valueAt(entry, ['guards'])
  const { proposedRange, ...guards } = isRecord(storedGuards) ? storedGuards : {}
  const proposed = !guards.range && isRecord(proposedRange) ? proposedRange : undefined
  const kind = proposed ? 'proposedRange' : 'range'
  const hasRange = LIMITS.some(({ name }) => valueAt(entry, ['guards', kind, name]))
  const fixRange =
    (end: string) =>
    (value: Json = '') =>
      onChange({ ...guards, range: { ...proposed, [end]: value } }, [at, 'guards'])
  function respellHours() {
    const typed = textOf(guards.openingHours)
    if (standardHours(typed) !== typed) onChange(standardHours(typed), [at, 'guards', 'openingHours'])
  }
  const canBePositive = schema.properties?.guards?.properties?.positive !== undefined
  const hasAge = valueAt(entry, ['confirmed', 'time']) !== undefined || valueAt(entry, ['guards', 'maxAgeMs']) !== undefined
  return (
    <div className={GRID}>
      <div className="col-span-2 mb-2 text-ink-2">
        <ConfirmedSentences setting={valueAt(entry, ['confirmed'])} />
      </div>
      {hasAge && render(['guards'], MAX_AGE)}
      {LIMITS.map((field) => render(['guards', kind], field, proposed && fixRange(field.name)))}
      {hasRange && <p className="col-span-2 mb-2 text-2xs text-ink-2">{sourceListTexts.ranges[kind]}</p>}
      {canBePositive && (!hasRange || guards.positive !== undefined) && render(['guards'], POSITIVE)}
      {/* The hours are respelled only when the field is left, because a half-typed 1200 would become 0120. */}
      <fieldset className="contents" onBlur={respellHours}>
        {render(['guards'], HOURS)}
      </fieldset>
      {schema.properties?.invert && render([], INVERT)}
      {schema.properties?.quote && renderQuote(quoteField(sourceListTexts.quote.url, textOf(node.config.pair).split('/')[1]))}
      {requestFields.filter(isUsual).map((field) => render(['request'], field))}
      <Button
        size="sm"
        variant="ghost"
        aria-expanded={showsAll}
        className="col-span-2 justify-self-start"
        onClick={() => setShowsAll(!showsAll)}
      >
        {showsAll ? editorTexts.inspector.fewerSettings : editorTexts.inspector.moreSettings}
      </Button>
      {showsAll && requestFields.filter((field) => !isUsual(field)).map((field) => render(['request'], field))}
    </div>
  )
}
