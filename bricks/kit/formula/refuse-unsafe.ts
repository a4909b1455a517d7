import type { ASTNode } from '@marcbachmann/cel-js'
import { readDecimal } from '..'
import { badFormula } from './errors'
import { digitsOf, nodesOf, TEXT_METHODS } from './literals'
import { TIME_FUNCTIONS } from './time-functions'

const FUNCTIONS: ReadonlySet<string> = new Set([
  'decimal',
  'string',
  'size',
  'abs',
  'min',
  'max',
  'mean',
  'median',
  'round',
  'floor',
  'ceil',
  'pow',
  ...TIME_FUNCTIONS,
])
/** The CEL macros that iterate over a list. */
export const MACROS: ReadonlySet<string> = new Set(['map', 'filter', 'all', 'exists', 'exists_one'])

/** Rejects constructs that could run for a long time or lose precision. @throws {Fault} `bad_formula`. */
export function refuseUnsafe(expression: string, root: ASTNode): void {
  for (const { node } of nodesOf(root)) {
    if (node.op === 'value' && typeof node.args === 'object' && node.args !== null)
      throw badFormula(
        expression,
        'Unsigned literals (1u) and byte literals (b"…") are not supported. Write plain numbers and text.',
        node.start,
      )
    if (node.op === 'value' && (typeof node.args === 'number' || typeof node.args === 'bigint') && !isNumber(digitsOf(expression, node)))
      throw badFormula(expression, 'This number cannot be parsed.', node.start)
    if (node.op === 'call' && !FUNCTIONS.has(node.args[0]))
      throw badFormula(expression, `There is no function ${node.args[0]}().`, node.start)
    if (node.op !== 'rcall') continue
    const [method, , args] = node.args
    if (MACROS.has(method)) {
      const inner = args.flatMap((arg) => [...nodesOf(arg)]).find(({ node: at }) => at.op === 'rcall' && MACROS.has(at.args[0]))
      if (inner)
        throw badFormula(expression, `${method}() cannot contain another list function, because the cost would multiply.`, inner.node.start)
    } else if (!TEXT_METHODS.has(method)) throw badFormula(expression, refusedMethod(method), node.start)
  }
}

function isNumber(text: string): boolean {
  try {
    readDecimal(text)
    return true
  } catch {
    return false
  }
}

const refusedMethod = (method: string): string =>
  method === 'matches'
    ? 'matches() is not allowed, because some patterns take unbounded time. Use contains(), startsWith() or endsWith().'
    : `There is no method ${method}().`
