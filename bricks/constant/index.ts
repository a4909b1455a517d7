import * as z from 'zod'
import { type ConfigIssue, defineBrick, type Fault, parseType, truncate, type Value, type WireType } from '../kit'
import { readValueWithAccounts } from '../kit/chains/accounts'

const config = z.object({
  value: z.string().max(20_000).default('1').meta({
    title: 'Value',
    widget: 'text',
    exampleDefault: 'value',
    placeholder: '0.9',
    description: 'For example, 0.9 for a decimal, 2026-01-31T12:00:00Z for a time, or JSON for a list or record.',
  }),
  type: z
    .string()
    .max(500)
    .refine((text) => typeOf(text) !== undefined, 'Use a type such as decimal, decimal(USD), text, bool or list<decimal>.')
    .default('decimal')
    .meta({ title: 'Type', widget: 'text', placeholder: 'decimal(USD)' }),
})

type Config = z.output<typeof config>

export default defineBrick({
  id: 'constant',
  version: 1,
  kind: 'transform',
  title: 'Constant',
  summary: 'Outputs a fixed value that is the same in every run.',
  keywords: ['fixed', 'number', 'text', 'variable', 'literal', 'parameter'],
  icon: 'equal',
  needs: [],
  config,
  inputs: {},
  outputs: ({ config }) => ({ value: config.type }),
  check: ({ config }) => checkValue(config),
  summaryPhrase: ({ value }) => `use the constant ${shorten(value)}`,
  editor: {
    subtitle: ({ value }) => shorten(value),
    rows: ({ value, type }) => [
      { label: 'Value', value: shorten(value) },
      { label: 'Type', value: type },
    ],
  },
  execute: ({ config }) => ({ value: read(config) }),
})

/** @throws {Fault} `bad_value`. */
const read = ({ value, type }: Config): Value => readValueWithAccounts(typeOf(type) ?? { kind: 'text' }, value, 0)

function checkValue(config: Config): ConfigIssue[] {
  try {
    read(config)
    return []
  } catch (error) {
    const { code, message } = error as Fault
    return [{ code, path: 'value', message, wants: config.type }]
  }
}

const shorten = (text: string): string => (text.length > 40 ? `${truncate(text, 39)}…` : text)

/** Parses a constant’s type. Returns undefined for an invalid type, for a signal, and for a price, which needs a time. */
function typeOf(text: string): WireType | undefined {
  try {
    const type = parseType(text)
    return type.kind === 'signal' || type.kind === 'price' ? undefined : type
  } catch {
    return undefined
  }
}
