import * as z from 'zod'
import { type BrickDefinition, parseType, truncate, type WireType } from '../kit'

/** Builds the settings, with the max lengths of their texts. */
export const constantConfig = (maxLength: { value: number; type: number }) =>
  z.object({
    value: z.string().max(maxLength.value).default('1').meta({
      title: 'Value',
      widget: 'text',
      exampleDefault: 'value',
      placeholder: '0.9',
      description: 'For example, 0.9 for a decimal, 2026-01-31T12:00:00Z for a time, or [1, 2] for a list.',
    }),
    type: z
      .string()
      .max(maxLength.type)
      .refine((text) => tryParseType(text) !== undefined, 'Use a type such as decimal, decimal(USD), text, bool or list<decimal>.')
      .default('decimal')
      .meta({ title: 'Type', widget: 'text', placeholder: 'decimal(USD)' }),
  })

type Schema = ReturnType<typeof constantConfig>

/** What the versions have in common. */
export const shared = {
  id: 'constant',
  kind: 'transform',
  title: 'Constant',
  summary: 'Outputs a fixed value that is the same in every run.',
  keywords: ['set', 'fixed', 'number', 'text', 'variable', 'literal', 'parameter', 'edit fields'],
  icon: 'equal',
  needs: [],
  inputs: {},
  outputs: ({ config }) => ({ value: config.type }),
  data: { settingRoles: (config) => ({ content: config }) },
  summaryPhrase: ({ value }) => `use the constant ${shorten(value)}`,
  editor: {
    subtitle: ({ value }) => shorten(value),
    rows: ({ type }) => [{ label: 'Type', value: type }],
  },
} satisfies Omit<BrickDefinition<Schema, never>, 'version' | 'config'>

/** Returns the type of a constant whose settings have passed the schema. */
export const typeOf = ({ type }: z.output<Schema>): WireType => tryParseType(type) ?? { kind: 'text' }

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
