import * as z from 'zod'
import {
  type ConfigIssue,
  defineBrick,
  Fault,
  type InputPort,
  type InputTypes,
  parseType,
  unitSetting,
  type WireType,
  withoutOption,
} from '../kit'
import { type CompiledFormula, checkTimeUnits, compileFormula, formulaIssue, withWireUnits } from '../kit/formula'
import { createLanguage } from '../kit/formula/decimal-type'
import { describeSecondsInRun } from '../kit/releases/time-formulas'
import { asWarning } from '../kit/warning'

/** Matches rounding around a whole formula, which only makes the result an integer and does not change its scale. */
const ROUNDED = /^\s*(?:round|floor|ceil)\s*\((.*?)(?:,\s*0\s*)?\)\s*$/s
const FACTOR_LAST = /^(?<rest>.*)\*(?<factor>.*)$/s
const FACTOR_FIRST = /^(?<factor>[^*]*)\*(?<rest>.*)$/s

/**
 * Detects scaling by a power of ten, as in `value * 1e8` or `round(pow(10, 8) * price)`. Returns the exponent, and the formula without the
 * factor.
 */
function shiftOf(expression: string): { places: number; without: { path: string; value: string } } | undefined {
  const product = expression.replace(ROUNDED, '$1')
  for (const split of [FACTOR_LAST, FACTOR_FIRST]) {
    const { factor = '', rest = '' } = split.exec(product)?.groups ?? {}
    const places = placesOf(factor, product)
    if (places !== undefined) return { places, without: { path: 'expression', value: rest.trim() } }
  }
  return undefined
}

/** Returns the exponent of a factor that is a power of ten. Returns undefined for other factors, or if the formula is not a product. */
function placesOf(factor: string, product: string): number | undefined {
  try {
    const value = compileFormula(factor, {}).evaluate({})
    const isPower = typeof value === 'string' && /^10+$/.test(value) && createLanguage().parse(product).ast.op === '*'
    return isPower ? value.length - 1 : undefined
  } catch {
    // A factor that refers to an input is not a constant.
    return undefined
  }
}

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

const settings = (expression: string) =>
  z.object({
    expression: z.string().min(1).max(2000).default(expression).meta({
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

export type FormulaConfig = z.output<ReturnType<typeof settings>>

/** From version 3 on, a time is not a number. */
const hasTimes = (version: number): boolean => version >= 3

/** Defines one version of the brick, with its default formula. */
export const formulaAt = (version: number, expression: string) =>
  defineBrick({
    id: 'formula',
    version,
    kind: 'transform',
    title: 'Formula',
    summary: 'Computes a number, a boolean or text from its inputs, with exact decimal arithmetic.',
    keywords: [
      'math',
      'calculate',
      'multiply',
      'divide',
      'add',
      'subtract',
      'sum',
      'average',
      'mean',
      'median',
      'combine',
      'several sources',
      'aggregate',
      'expression',
    ],
    icon: 'sigma',
    needs: [],
    config: settings(expression),
    inputs: ({ inputs }) => Object.fromEntries(Object.entries(inputs).map(([name, type]) => [name, portOf(name, type)])),
    outputs: ({ config, inputs }) => ({ result: resultType(tryCompile(version, config, inputs), config.unit) }),
    check({ config, inputs }) {
      const compiled = tryCompile(version, config, inputs)
      if (compiled instanceof Fault) return [formulaIssue(compiled, config.expression, 'expression')]
      const timeIssues = hasTimes(version) ? checkTimeUnits('expression', config.expression, withWireUnits(config.inputs, inputs)) : []
      return [...checkSameUnits(compiled, inputs), ...timeIssues]
    },
    codes: {
      units_mixed: {
        title: 'A formula mixes units',
        cause: 'Numbers in different units are added, compared or averaged without conversion, so the result is meaningless.',
        remedy: 'Add a Convert units or Convert brick before the formula, so that both have the same unit.',
      },
    },
    data: {
      decimalShift: ({ expression }) => shiftOf(expression),
      products(config) {
        const compiled = tryCompile(version, config)
        return compiled instanceof Fault ? undefined : compiled.products
      },
      // Only plain arithmetic counts, because a condition or another function may compare the inputs.
      followsEachInput: ({ expression }) => !/[?<>=]|\b(?!(?:round|floor|ceil|pow|sqrt|sum|mean)\b)\w+\s*\(/.test(expression),
    },
    summaryPhrase: ({ expression }) => `compute ${expression}`,
    editor: {
      searchPresets: [
        { terms: ['add', 'plus', 'sum'], expression: 'a + b' },
        { terms: ['subtract', 'minus', 'difference'], expression: 'a - b' },
        { terms: ['multiply', 'product'], expression: 'a * b' },
        { terms: ['divide', 'ratio'], expression: 'a / b' },
        { terms: ['mean', 'average'], expression: 'mean([a, b])' },
        { terms: ['median'], expression: 'median([a, b])' },
        { terms: ['min', 'minimum'], expression: 'min(a, b)' },
        { terms: ['max', 'maximum'], expression: 'max(a, b)' },
      ].map(({ terms, expression }) => ({ terms, settings: { expression, inputs: { a: 'decimal', b: 'decimal' } } })),
      subtitle: ({ expression }) => expression,
      rows: ({ inputs }) => Object.entries(inputs).map(([label, value]) => ({ label, value })),
    },
    execute({ config, inputs, inputTypes, explain }) {
      const result = compileAt(version, config, inputTypes).evaluate(inputs)
      const misreading = hasTimes(version) ? undefined : describeSecondsInRun(config, inputs, inputTypes)
      if (misreading !== undefined) explain(asWarning(misreading))
      return { result }
    },
  })

/** A plain decimal port also takes a price, as its amount. */
const portOf = (name: string, type: string): InputPort => ({ title: name, accepts: type === 'decimal' ? ['decimal', 'price'] : [type] })

/** An invalid formula is typed as a number until it is fixed. `check` reports the error. */
function resultType(compiled: CompiledFormula | Fault, unit: string): string {
  if (compiled instanceof Fault) return 'decimal'
  return compiled.result === 'decimal' && unit !== '' ? `decimal(${unit})` : compiled.result
}

function checkSameUnits(compiled: CompiledFormula, types: InputTypes): ConfigIssue[] {
  for (const names of compiled.sameUnitInputs) {
    const [first, ...others] = names.flatMap((name) => {
      const unit = unitOf(types[name])
      return unit === undefined ? [] : [{ name, unit }]
    })
    const other = others.find(({ unit }) => unit !== first?.unit)
    if (!first || !other) continue
    const message = `“${first.name}” is in ${first.unit} and “${other.name}” is in ${other.unit}. Convert one of them first, or the result is meaningless.`
    return [{ code: 'units_mixed', severity: 'warning', path: 'expression', message }]
  }
  return []
}

/** Returns a number’s unit, if it is known. */
function unitOf(given: WireType | undefined): string | undefined {
  const type = withoutOption(given)
  return type?.kind === 'decimal' ? type.unit : type?.kind === 'price' ? type.quote : undefined
}

const compileAt = (version: number, { expression, inputs }: FormulaConfig, wires: InputTypes | undefined): CompiledFormula =>
  hasTimes(version) ? compileFormula(expression, withWireUnits(inputs, wires), { hasTimes: true }) : compileFormula(expression, inputs)

function tryCompile(version: number, config: FormulaConfig, wires?: InputTypes): CompiledFormula | Fault {
  try {
    return compileAt(version, config, wires)
  } catch (error) {
    return Fault.from(error)
  }
}
