import type { ASTNode, Context, Environment, ParseResult } from '@marcbachmann/cel-js'
import {
  amountOf,
  type Exact,
  Fault,
  formatType,
  type PortValues,
  parseType,
  readDecimal,
  type Value,
  type WireType,
  writeDecimal,
} from '..'
import type { Product } from '../definition/data'
import { type FormulaInputs, missingUnitFault } from './conversions'
import { costOf, refuseItems, stepsOf } from './cost'
import { createLanguage, FormulaDecimal, NUMBER_TYPE } from './decimal-type'
import { badFormula, describeError, readable } from './errors'
import { childrenOf, makeLiteralsExact, nodesOf } from './literals'
import { AGGREGATES, type Interpretation, interpretFormula, UNIT_PRESERVING } from './measure'
import { refusePowers } from './power-signs'
import { refuseUnsafe } from './refuse-unsafe'
import { refuseBadTimes, registerTimeFunctions, toWireTime } from './time-functions'

const SAME_UNIT_OPERATORS: ReadonlySet<string> = new Set(['+', '-', '<', '<=', '>', '>=', '==', '!='])

/** Returns the groups of inputs that a formula directly adds, compares or aggregates. The inputs of a group must have the same unit. */
function sameUnitGroups(root: ASTNode): string[][] {
  const groups = [...nodesOf(root)].flatMap(({ node }) =>
    SAME_UNIT_OPERATORS.has(node.op) || (node.op === 'call' && AGGREGATES.has(node.args[0]))
      ? [[...new Set(childrenOf(node).flatMap(({ child }) => namesOf(child)))]]
      : [],
  )
  return groups.filter(({ length }) => length > 1)
}

/** Returns the inputs whose unit an expression has. Returns none if an operation such as multiplication changes the unit. */
function namesOf(node: ASTNode): string[] {
  if (node.op === 'id') return [node.args]
  if (node.op === 'call' && UNIT_PRESERVING.has(node.args[0])) return node.args[1].slice(0, 1).flatMap(namesOf)
  const preservesUnit = ['+', '-', '-_', 'list'].includes(node.op) || (node.op === 'call' && AGGREGATES.has(node.args[0]))
  return preservesUnit ? childrenOf(node).flatMap(({ child }) => namesOf(child)) : []
}

/** Multiplying out sums takes exponential time, so longer expansions are given up. */
const MAX_PRODUCTS = 32

/** Expands an expression into the products that determine its unit. Returns undefined if an operation hides the unit. */
function productsOf(node: ASTNode): Product[] | undefined {
  if (node.op === 'id') return [{ factors: [[node.args, 1]], isScaled: false }]
  if (node.op === 'value') return [{ factors: [], isScaled: Number(node.args) !== 1 }]
  if (node.op === 'call' && UNIT_PRESERVING.has(node.args[0])) return node.args[1][0] && productsOf(node.args[1][0])
  const parts = childrenOf(node)
    .slice(node.op === '?:' ? 1 : 0)
    .map(({ child }) => productsOf(child))
  if (!parts.every((part) => part !== undefined)) return undefined
  const variable = parts.flat().filter(({ factors }) => factors.length > 0)
  if (variable.length === 0) return [{ factors: [], isScaled: true }]
  if (['+', 'list', '?:'].includes(node.op) || (node.op === 'call' && AGGREGATES.has(node.args[0]))) return variable
  if (node.op === '-') return variable.map((product) => ({ ...product, isScaled: true }))
  const [left = [], right = []] = parts
  if ((node.op !== '*' && node.op !== '/') || left.length * right.length > MAX_PRODUCTS) return undefined
  const sign = node.op === '*' ? 1 : -1
  return left.flatMap((a) =>
    right.map(
      (b): Product => ({
        factors: [...a.factors, ...b.factors.map(([port, exponent]) => [port, sign * exponent] as const)],
        isScaled: a.isScaled || b.isScaled,
      }),
    ),
  )
}

/** The wire types that a formula can return. */
export type FormulaResult = 'decimal' | 'bool' | 'text' | 'list<decimal>' | 'time' | 'list<time>'

/** A formula that has been parsed, type-checked and found safe to run. */
export interface CompiledFormula {
  result: FormulaResult
  /** Groups of inputs that must have the same unit, because the formula adds or compares them. */
  sameUnitInputs: readonly (readonly string[])[]
  products: readonly Product[] | undefined
  ast: ASTNode
  /** The ways to read the formula’s units, the best first. If that one needs a conversion, `evaluate` fails. */
  interpretations: readonly Interpretation[]
  /** Checks the cost of evaluating the formula once for each of `count` items. @throws {Fault} `formula_too_costly`. */
  refuseItems(count: number): void
  /** @throws {Fault} `input_missing`, `division_by_zero`, `overflow`, `formula_too_costly`, `formula_failed`, `time_unit`. */
  evaluate(inputs: PortValues): Value
}

const RESULTS: Readonly<Record<string, FormulaResult>> = {
  [NUMBER_TYPE]: 'decimal',
  int: 'decimal',
  bool: 'bool',
  string: 'text',
  [`list<${NUMBER_TYPE}>`]: 'list<decimal>',
}
const TIME_RESULTS: Partial<Record<FormulaResult, FormulaResult>> = { decimal: 'time', 'list<decimal>': 'list<time>' }

export type { FormulaInputs }

const cache = new Map<string, CompiledFormula>()
/** A first-level cache keyed by the identity of `inputTypes`, so that repeated runs of a step need not build a string key. */
const byInputs = new WeakMap<object, Map<string, CompiledFormula>>()

/**
 * Compiles a CEL formula over named, typed inputs, with caching.
 * @throws {Fault} `bad_formula`, with a caret under the error in its message.
 */
export function compileFormula(expression: string, inputTypes: FormulaInputs): CompiledFormula {
  let own = byInputs.get(inputTypes)
  if (!own) {
    own = new Map()
    byInputs.set(inputTypes, own)
  }
  let compiled = own.get(expression)
  if (compiled) return compiled
  const key = JSON.stringify([expression, Object.entries(inputTypes).sort()])
  compiled = cache.get(key) ?? compile(expression, inputTypes)
  if (cache.size >= 256) cache.clear()
  cache.set(key, compiled)
  own.set(expression, compiled)
  return compiled
}

function compile(expression: string, inputTypes: FormulaInputs): CompiledFormula {
  const language = createLanguage()
  registerTimeFunctions(language)
  const types = new Map(Object.entries(inputTypes).map(([name, text]) => [name, parseType(text)]))
  for (const [name, type] of types) language.registerVariable(name, celType(name, type))
  const { ast } = parse(language, expression, expression, (offset) => offset)
  refuseUnsafe(expression, ast)
  const { program, result } = buildProgram(language, expression, ast)
  refuseBadTimes(expression, ast)
  const interpretations = interpretFormula(ast, types)
  const [missingUnit] = interpretations[0]?.conversions ?? []
  const timeResult = interpretations[0]?.measure === 'time' ? TIME_RESULTS[result] : undefined
  const checkCost = costOf(ast, types)
  const steps = stepsOf(ast)
  return {
    result: timeResult ?? result,
    sameUnitInputs: sameUnitGroups(ast),
    products: productsOf(ast),
    ast,
    interpretations,
    refuseItems: (count) => refuseItems(steps, count),
    evaluate(inputs) {
      if (missingUnit) throw missingUnitFault(expression, inputTypes, missingUnit)
      checkCost?.(inputs)
      return fromCel(run(expression, program, toContext(types, inputs)), timeResult ? toWireTime : writeDecimal)
    },
  }
}

/** Parses `text`, which is `expression` or a rewriting of it. `offsetOf` maps the position of an error back to `expression`. */
function parse(language: Environment, expression: string, text: string, offsetOf: (offset: number) => number): ParseResult {
  try {
    return language.parse(text)
  } catch (error) {
    throw refusePowers(expression) ?? badFormula(expression, ...describeError(error, offsetOf), error)
  }
}

function buildProgram(language: Environment, expression: string, ast: ASTNode): { program: ParseResult; result: FormulaResult } {
  const { text, originalOffset } = makeLiteralsExact(expression, ast)
  const program = parse(language, expression, text, originalOffset)
  // cel-js maps the case of all letters with the host’s Unicode data, and its methods cannot be overridden, so the calls are redirected.
  for (const { node } of nodesOf(program.ast)) if (node.op === 'rcall' && node.args[0].endsWith('Ascii')) node.args[0] += 'Pinned'
  const checked = program.check()
  if (!checked.valid || checked.type === undefined)
    throw badFormula(expression, ...describeError(checked.error, originalOffset), checked.error)
  const result = Object.hasOwn(RESULTS, checked.type) ? RESULTS[checked.type] : undefined
  if (!result)
    throw badFormula(
      expression,
      `A formula must return a number, true or false, text or a list of numbers, not ${readable(checked.type)}.`,
      0,
    )
  return { program, result }
}

function run(expression: string, program: (context: Context) => unknown, context: Context): unknown {
  try {
    return program(context)
  } catch (error) {
    for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) if (cause instanceof Fault) throw cause
    throw new Fault('formula_failed', `“${expression}” failed: ${describeError(error, (offset) => offset)[0]}.`, {
      remedy: 'Check the formula against these inputs.',
      cause: error,
    })
  }
}

function celType(name: string, type: WireType): string {
  switch (type.kind) {
    case 'decimal':
    case 'price':
    case 'time':
      return NUMBER_TYPE
    case 'text':
      return 'string'
    case 'bool':
      return 'bool'
    case 'list':
      return `list<${celType(name, type.of)}>`
    default:
      throw new Fault('bad_formula', `Input “${name}” has a type that formulas do not support.`, {
        remedy: 'Use decimal, price, time, text, bool or a list of one of them.',
      })
  }
}

function toContext(types: ReadonlyMap<string, WireType>, inputs: PortValues): Context {
  const context: Context = {}
  for (const [name, type] of types) {
    const value = inputs[name]
    if (value === undefined) throw new Fault('input_missing', `No value arrived at “${name}”.`, { remedy: `Wire a value to ${name}.` })
    context[name] = toCel(name, type, value)
  }
  return context
}

function toCel(name: string, type: WireType, value: Value): unknown {
  if (type.kind === 'list' && Array.isArray(value)) return value.map((item: Value) => toCel(name, type.of, item))
  if (type.kind === 'text' && typeof value === 'string') return value
  if (type.kind === 'bool' && typeof value === 'boolean') return value
  if (type.kind === 'time' && typeof value === 'number') return new FormulaDecimal({ coefficient: BigInt(value), scale: 0 })
  const amount = type.kind === 'decimal' || type.kind === 'price' ? amountOf(value) : undefined
  if (amount !== undefined) return new FormulaDecimal(readDecimal(amount))
  throw new Fault('bad_input', `The value at “${name}” is not of type ${formatType(type)}.`, { remedy: `Check what is wired to ${name}.` })
}

function fromCel(value: unknown, writeNumber: (number: Exact) => Value): Value {
  if (value instanceof FormulaDecimal) return writeNumber(value)
  if (typeof value === 'bigint') return value.toString()
  if (Array.isArray(value)) return value.map((item) => fromCel(item, writeNumber))
  if (typeof value === 'string' || typeof value === 'boolean') return value
  throw new Fault('formula_failed', 'The formula gave nothing.', { remedy: 'Check the formula against these inputs.' })
}
