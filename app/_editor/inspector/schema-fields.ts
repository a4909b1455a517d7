import * as z from 'zod'
import { type AbiUse, type Brick, type CodeLanguage, settingApplies, type Widget } from '@/bricks/kit'
import { settingsSchema } from '@/bricks/kit/settings-schema'
import type { Json } from '@/engine/core'

/** The parts of a JSON Schema that the form reads. */
export interface FieldSchema {
  type?: string | undefined
  maxLength?: number | undefined
  title?: string | undefined
  description?: string | undefined
  widget?: Widget | undefined
  unit?: string | undefined
  placeholder?: string | undefined
  advanced?: boolean | undefined
  language?: CodeLanguage | undefined
  variables?: readonly string[] | undefined
  values?: 'types' | undefined
  suggest?: 'time-zones' | undefined
  abi?: AbiUse | undefined
  kinds?: z.GlobalMeta['kinds']
  default?: unknown
  examples?: readonly unknown[] | undefined
  exampleDefault?: string | undefined
  isGuessed?: boolean | undefined
  enum?: readonly string[] | undefined
  names?: Readonly<Record<string, string>> | undefined
  items?: FieldSchema | undefined
  properties?: Readonly<Record<string, FieldSchema>> | undefined
  additionalProperties?: FieldSchema | undefined
  /** The variants of a discriminated union, each of which has a property with a `const`. */
  oneOf?: readonly FieldSchema[] | undefined
  const?: unknown
}

const fieldSchema: z.ZodType<FieldSchema> = z.lazy(() =>
  z.object({
    type: z.string().optional(),
    maxLength: z.number().optional(),
    title: z.string().optional(),
    description: z.string().optional(),
    widget: z.custom<Widget>((value) => typeof value === 'string').optional(),
    unit: z.string().optional(),
    placeholder: z.string().optional(),
    advanced: z.boolean().optional(),
    language: z.enum(['javascript', 'json', 'template', 'graphql']).optional().catch(undefined),
    variables: z.array(z.string()).optional().catch(undefined),
    values: z.literal('types').optional().catch(undefined),
    suggest: z.literal('time-zones').optional().catch(undefined),
    abi: z.enum(['read', 'write', 'event']).optional().catch(undefined),
    kinds: z
      .array(z.enum(['storage', 'constant', 'api', 'event', 'call']))
      .optional()
      .catch(undefined),
    default: z.unknown().optional(),
    examples: z.array(z.unknown()).optional().catch(undefined),
    exampleDefault: z.string().optional(),
    isGuessed: z.boolean().optional(),
    enum: z.array(z.string()).optional().catch(undefined),
    names: z.record(z.string(), z.string()).optional().catch(undefined),
    items: fieldSchema.optional().catch(undefined),
    properties: z.record(z.string(), fieldSchema).optional().catch(undefined),
    additionalProperties: fieldSchema.optional().catch(undefined),
    oneOf: z.array(fieldSchema).optional().catch(undefined),
    const: z.unknown().optional(),
  }),
)

/** One field of a brick’s form. */
export interface FormField {
  /** The options that a select lists, if not all of them apply. */
  offered?: readonly string[] | undefined
  name: string
  schema: FieldSchema
  widget: Widget
}

const fieldCache = new WeakMap<Brick, FormField[]>()

/** The fields of a brick’s settings in the order of its schema, except that the URL of a source comes first. */
export function formFields(brick: Brick): FormField[] {
  const before = fieldCache.get(brick)
  if (before) return before
  const { origin, setting } = brick.editor?.document ?? {}
  const isUrl = ({ name }: FormField) => origin === 'request' && name === setting
  const fields = fieldsOf(fieldSchema.parse(settingsSchema(brick)))
    .map(withExampleAsPlaceholder)
    .toSorted((a, b) => Number(isUrl(b)) - Number(isUrl(a)))
  fieldCache.set(brick, fields)
  return fields
}

/** Shows a default that is only an example as the placeholder, so that the field looks as empty as it is. */
function withExampleAsPlaceholder(field: FormField): FormField {
  const { default: preset, ...schema } = field.schema
  if (schema.exampleDefault === undefined) return field
  const example = preset ?? schema.examples?.[0]
  return { ...field, schema: { ...schema, placeholder: schema.placeholder ?? (typeof example === 'string' ? example : undefined) } }
}

/** Whether a field has no real default, and the user has not filled it in. */
export const isUnentered = ({ name, schema }: FormField, config: Readonly<Record<string, unknown>>): boolean =>
  config[name] === null || (config[name] === undefined && schema.exampleDefault !== undefined)

const knownDefaults = new WeakMap<Brick, Readonly<Record<string, unknown>>>()

/** Returns the default of each setting of a brick. The result is the same object on every call. */
export function defaultsOf(brick: Brick): Readonly<Record<string, unknown>> {
  const defaults = knownDefaults.get(brick) ?? Object.fromEntries(formFields(brick).map(({ name, schema }) => [name, schema.default]))
  knownDefaults.set(brick, defaults)
  return defaults
}

/** Returns a field’s default, if it has one. */
export const defaultOf = ({ schema }: FormField): Json | undefined => z.json().safeParse(schema.default).data

/** Whether a field is relevant, given the values of the other settings. */
export const isFieldRelevant = (brick: Brick, config: Readonly<Record<string, unknown>>, name: string): boolean =>
  settingApplies(brick, { ...defaultsOf(brick), ...config }, name)

/** An empty number field shows the value that then applies as its placeholder. */
const hasRealDefault = (schema: FieldSchema): boolean =>
  schema.exampleDefault === undefined && (schema.default !== undefined || (schema.widget === 'number' && schema.placeholder !== undefined))

/** Whether only the first field needs an answer, because all others have real defaults. The guide then folds the others. */
export const asksOnlyFirst = ([first, ...others]: readonly FormField[]): boolean =>
  first?.schema.exampleDefault !== undefined && others.every(({ schema }) => schema.advanced || hasRealDefault(schema))

/** The fields of an object schema. */
export function fieldsOf(schema: FieldSchema): FormField[] {
  return Object.entries(schema.properties ?? {}).map(([name, field]) => ({ name, schema: field, widget: field.widget ?? widgetFor(field) }))
}

/** Returns the default widget for a field whose schema does not name one. */
export function widgetFor(schema: FieldSchema): Widget {
  if (schema.enum) return 'select'
  if (schema.type === 'boolean') return 'toggle'
  if (schema.type === 'integer' || schema.type === 'number') return 'number'
  if (schema.type === 'array') return 'list'
  if (schema.type === 'object') return 'map'
  return 'text'
}

/** Widgets that need the full width. The others are laid out two per row. */
const WIDE = new Set<Widget>([
  'text',
  'url',
  'pair',
  'cron',
  'code',
  'formula',
  'path',
  'chain',
  'contract',
  'abi-function',
  'substrate-chain',
  'substrate-entry',
  'substrate-arguments',
  'substrate-amounts',
  'headers',
  'secret',
  'source',
  'sources',
  'calls',
  'toggle',
  'list',
  'map',
])

/** A field with a longer help text gets the full width, because in half a row the text would wrap too often. */
const LONGEST_HALF_HELP = 44

/** Whether a field takes a whole row. */
export const isWide = ({ widget, schema }: FormField): boolean =>
  WIDE.has(widget) ||
  (schema.description?.length ?? 0) > LONGEST_HALF_HELP ||
  (widget === 'select' && ((schema.enum ?? []).join('').length > 14 || Object.values(schema.names ?? {}).join('').length > 20))
