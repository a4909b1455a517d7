import * as z from 'zod'
import { parseType, unitSetting, type WireType } from '../kit'

/** CEL’s reserved words, and the ports that every brick has. */
const RESERVED = new Set([
  'run',
  'true',
  'false',
  'null',
  'in',
  'as',
  'break',
  'const',
  'continue',
  'else',
  'for',
  'function',
  'if',
  'import',
  'let',
  'loop',
  'package',
  'namespace',
  'return',
  'var',
  'void',
  'while',
])

/** The types a formula can read. */
function isInputType(text: string): boolean {
  try {
    return readable(parseType(text))
  } catch {
    return false
  }
}

const readable = (type: WireType): boolean =>
  type.kind === 'list' ? type.of.kind !== 'list' && readable(type.of) : ['decimal', 'price', 'time', 'text', 'bool'].includes(type.kind)

const inputName = z
  .string()
  .regex(/^[a-z][A-Za-z0-9_]{0,31}$/, 'Start with a lower-case letter, followed by letters, digits or “_”.')
  .refine((name) => !RESERVED.has(name), 'This word is reserved. Use another name.')

export const formulaConfig = z.object({
  expression: z.string().min(1).max(2000).default('value').meta({
    title: 'Formula',
    widget: 'formula',
    placeholder: 'price * 1.02',
    description:
      'Exact decimals; + − * / %, comparisons, && || !, a ? b : c, min, max, mean([a, b]), median([a, b, c]), abs, round, floor, ceil, pow(10, -8).',
  }),
  inputs: z
    .record(inputName, z.string().refine(isInputType, 'Use decimal, text, bool, time, price, or a list of one, such as list<decimal>.'))
    .refine((inputs) => Object.keys(inputs).length <= 16, 'At most 16 inputs.')
    .default({ value: 'decimal' })
    .meta({
      title: 'Inputs',
      widget: 'map',
      values: 'types',
      description: 'Each name becomes an input port of the given type: decimal, text, bool, time or list<decimal>.',
    }),
  unit: unitSetting().meta({ title: 'Result unit', widget: 'text', placeholder: 'USD' }),
})

export type FormulaConfig = z.output<typeof formulaConfig>
