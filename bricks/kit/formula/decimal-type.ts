import { Environment } from '@marcbachmann/cel-js'
import {
  absolute,
  add,
  compareDecimals,
  divide,
  type Exact,
  Fault,
  multiply,
  readDecimal,
  rescale,
  subtract,
  trimDecimal,
  writeDecimal,
} from '..'
import { medianOf } from '../numbers/median'
import { lowerCase, upperCase } from '../standards/unicode/mappings'
import { power } from './power'

/** The exact number type of formulas. Trailing zeros are trimmed, so that equal numbers are also structurally equal. */
export class FormulaDecimal implements Exact {
  readonly coefficient: bigint
  readonly scale: number

  constructor(value: Exact) {
    const canonical = trimDecimal(value)
    this.coefficient = canonical.coefficient
    this.scale = canonical.scale
  }
}

const NUMBER = 'Decimal'
const toDecimal = (value: Exact) => new FormulaDecimal(value)
const toExact = (value: bigint | Exact): Exact => (typeof value === 'bigint' ? { coefficient: value, scale: 0 } : value)

type Operand = bigint | FormulaDecimal

const ARITHMETIC: Readonly<Record<string, (a: Exact, b: Exact) => Exact>> = {
  '+': add,
  '-': subtract,
  '*': multiply,
  '/': (a, b) => divide(a, b),
  '%': remainder,
}

const COMPARISONS: Readonly<Record<string, (order: -1 | 0 | 1) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
  '==': (order) => order === 0,
}

/** Returns the remainder of truncated division, which has the sign of `a`. */
function remainder(a: Exact, b: Exact): Exact {
  const quotient = divide(a, b, 0, 'down')
  return subtract(a, multiply(quotient, b))
}

function round(value: Exact, digits: Exact, mode: 'half-even' | 'floor' | 'ceil'): FormulaDecimal {
  const places = Number(rescale(digits, 0, 'down').coefficient)
  if (places < 0 || places > 36)
    throw new Fault('bad_formula', `round() takes 0 to 36 digits, not ${places}.`, { remedy: 'Use a number of digits such as 2.' })
  return toDecimal(rescale(value, places, mode))
}

/** Reduces a list of numbers to one with `reduce`. @throws {Fault} `formula_failed` for an empty list. */
function aggregate(name: string, numbers: readonly Exact[], reduce: (numbers: readonly Exact[]) => Exact | undefined): FormulaDecimal {
  const result = numbers.length === 0 ? undefined : reduce(numbers)
  if (result) return toDecimal(result)
  throw new Fault('formula_failed', `${name}() got an empty list.`, {
    remedy: 'Check why the list is empty, or guard the formula with a Condition.',
  })
}

const meanOf = (numbers: readonly Exact[]): Exact =>
  divide(
    numbers.reduce((sum, one) => add(sum, one)),
    { coefficient: BigInt(numbers.length), scale: 0 },
  )

/** Creates the formula language: CEL with a single exact number type, and only functions whose running time is bounded. */
export function createLanguage(): Environment {
  const language = new Environment({
    limits: { maxAstNodes: 500, maxDepth: 48, maxListElements: 64, maxMapEntries: 16, maxCallArguments: 8 },
  })
  language.registerType(NUMBER, { ctor: FormulaDecimal, fields: {} })
  // `size()` returns CEL’s own int, so every operator also accepts an int on either side.
  for (const [left, right] of [
    [NUMBER, NUMBER],
    [NUMBER, 'int'],
    ['int', NUMBER],
  ] as const) {
    for (const [operator, apply] of Object.entries(ARITHMETIC))
      language.registerOperator(`${left} ${operator} ${right}`, (a: Operand, b: Operand) => toDecimal(apply(toExact(a), toExact(b))))
    for (const [operator, holds] of Object.entries(COMPARISONS)) {
      // cel-js registers the mirrored form of `==` itself.
      if (operator === '==' && left === 'int') continue
      language.registerOperator(`${left} ${operator} ${right}`, (a: Operand, b: Operand) => holds(compareDecimals(toExact(a), toExact(b))))
    }
    language.registerFunction(`pow(${left}, ${right}): ${NUMBER}`, (base: Operand, exponent: Operand) =>
      toDecimal(power(toExact(base), toExact(exponent))),
    )
  }
  language.registerOperator(`-${NUMBER}`, (a: FormulaDecimal) => toDecimal({ coefficient: -a.coefficient, scale: a.scale }))
  const pick = (keep: (order: -1 | 0 | 1) => boolean) => (a: FormulaDecimal, b: FormulaDecimal) => (keep(compareDecimals(a, b)) ? a : b)
  return language
    .registerFunction('string.lowerAsciiPinned(): string', lowerCase)
    .registerFunction('string.upperAsciiPinned(): string', upperCase)
    .registerFunction(`decimal(string): ${NUMBER}`, (text: string) => toDecimal(readDecimal(text)))
    .registerFunction(`string(${NUMBER}): string`, (value: FormulaDecimal) => writeDecimal(value))
    .registerFunction(`abs(${NUMBER}): ${NUMBER}`, (value: FormulaDecimal) => toDecimal(absolute(value)))
    .registerFunction(
      `min(${NUMBER}, ${NUMBER}): ${NUMBER}`,
      pick((order) => order <= 0),
    )
    .registerFunction(
      `max(${NUMBER}, ${NUMBER}): ${NUMBER}`,
      pick((order) => order >= 0),
    )
    .registerFunction(`mean(list<${NUMBER}>): ${NUMBER}`, (numbers: FormulaDecimal[]) => aggregate('mean', numbers, meanOf))
    .registerFunction(`median(list<${NUMBER}>): ${NUMBER}`, (numbers: FormulaDecimal[]) =>
      aggregate('median', numbers, (all) => medianOf(all, 'mean-of-two')),
    )
    .registerFunction(`round(${NUMBER}, ${NUMBER}): ${NUMBER}`, (value: FormulaDecimal, digits: FormulaDecimal) =>
      round(value, digits, 'half-even'),
    )
    .registerFunction(`floor(${NUMBER}): ${NUMBER}`, (value: FormulaDecimal) => toDecimal(rescale(value, 0, 'floor')))
    .registerFunction(`ceil(${NUMBER}): ${NUMBER}`, (value: FormulaDecimal) => toDecimal(rescale(value, 0, 'ceil')))
}

/** The name of {@link FormulaDecimal} in CEL’s type system. */
export const NUMBER_TYPE = NUMBER
