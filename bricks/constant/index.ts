import * as z from 'zod'
import { defineBrick, parseType, truncate, type WireType } from '../kit'
import { checkTypedText, MAX_CONSTANT_LENGTH, readTypedText } from '../kit/typed-text'
import { migrate } from './migrate'

const constantConfig = z.object({
  value: z.string().max(MAX_CONSTANT_LENGTH).default('1').meta({
    title: 'Value',
    widget: 'text',
    exampleDefault: 'value',
    placeholder: '0.9',
    description: 'For example, 0.9 for a decimal, 2026-01-31T12:00:00Z for a time, or [1, 2] for a list.',
  }),
  type: z
    .string()
    .max(4000)
    .refine((text) => tryParseType(text) !== undefined, 'Use a type such as decimal, decimal(USD), text, bool or list<decimal>.')
    .default('decimal')
    .meta({ title: 'Type', widget: 'text', placeholder: 'decimal(USD)' }),
})

export default defineBrick({
  id: 'constant',
  version: 2,
  kind: 'transform',
  title: 'Constant',
  summary: 'Outputs a fixed value that is the same in every run.',
  keywords: ['set', 'fixed', 'number', 'text', 'variable', 'literal', 'parameter', 'edit fields'],
  icon: 'equal',
  needs: [],
  config: constantConfig,
  inputs: {},
  outputs: ({ config }) => ({ value: config.type }),
  check: ({ config }) => checkTypedText('value', typeOf(config), config.value).map((issue) => ({ ...issue, wants: config.type })),
  data: { settingRoles: (config) => ({ content: config }) },
  summaryPhrase: ({ value }) => `use the constant ${shorten(value)}`,
  editor: {
    subtitle: ({ value }) => shorten(value),
    rows: ({ type }) => [{ label: 'Type', value: type }],
  },
  migrate,
  execute: ({ config }) => ({ value: readTypedText(typeOf(config), config.value) }),
})

/** Returns the type of a constant whose settings have passed the schema. */
const typeOf = ({ type }: { type: string }): WireType => tryParseType(type) ?? { kind: 'text' }

const shorten = (text: string): string => (text.length > 40 ? `${truncate(text, 39)}…` : text)

/** Parses a constant’s type. Returns undefined for an invalid type, for a signal, and for a price, which needs a time. */
function tryParseType(text: string): WireType | undefined {
  try {
    const type = parseType(text)
    return type.kind === 'signal' || type.kind === 'price' ? undefined : type
  } catch {
    return undefined
  }
}
