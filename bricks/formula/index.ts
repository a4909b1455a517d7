import { type ConfigIssue, defineBrick, Fault, type InputPort, type InputTypes, type WireType, withoutOption } from '../kit'
import { type CompiledFormula, checkTimeUnits, compileFormula, formulaIssue, withWireUnits } from '../kit/formula'
import { type FormulaConfig, formulaConfig } from './config'
import { shiftOf } from './decimal-shift'
import { migrate } from './migrate'

export default defineBrick({
  id: 'formula',
  version: 3,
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
  config: formulaConfig,
  inputs: ({ inputs }) => Object.fromEntries(Object.entries(inputs).map(([name, type]) => [name, portOf(name, type)])),
  outputs: ({ config, inputs }) => ({ result: resultType(tryCompile(config, inputs), config.unit) }),
  check({ config, inputs }) {
    const compiled = tryCompile(config, inputs)
    if (compiled instanceof Fault) return [formulaIssue(compiled, config.expression, 'expression')]
    const timeIssues = checkTimeUnits('expression', config.expression, withWireUnits(config.inputs, inputs))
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
      const compiled = tryCompile(config)
      return compiled instanceof Fault ? undefined : compiled.products
    },
    // Only plain arithmetic counts, because a condition or another function may compare the inputs.
    followsEachInput: ({ expression }) => !/[?<>=]|\b(?!(?:round|floor|ceil|pow|sqrt|sum|mean)\b)\w+\s*\(/.test(expression),
  },
  migrate,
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
  execute: ({ config, inputs, inputTypes }) => ({ result: compileWithWires(config, inputTypes).evaluate(inputs) }),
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

const compileWithWires = ({ expression, inputs }: FormulaConfig, wires: InputTypes | undefined): CompiledFormula =>
  compileFormula(expression, withWireUnits(inputs, wires))

function tryCompile(config: FormulaConfig, wires?: InputTypes): CompiledFormula | Fault {
  try {
    return compileWithWires(config, wires)
  } catch (error) {
    return Fault.from(error)
  }
}
