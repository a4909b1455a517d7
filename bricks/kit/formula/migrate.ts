/** In Formula, List and Switch up to version 2, a time was a number of milliseconds, and so was every number that met one. */
import type { ASTNode } from '@marcbachmann/cel-js'
import { Fault, type Verdict } from '..'
import { isRecentSeconds } from '../time/unix-seconds'
import { type CompiledFormula, compileFormula, type FormulaInputs } from './compile'
import { childrenOf, nodesOf } from './literals'
import { MACROS } from './refuse-unsafe'
import { textOf, wrapNodes } from './wrap-nodes'

const HOUR_MS = 3_600_000
const DAY_SECONDS = 86_400

/**
 * Returns a formula with the same results, if the stored one needs no unit or shows that its author counted in milliseconds. Any other stays
 * as it is, so that the brick asks for the unit.
 *
 * @example
 * migrateFormula('now - 60000', { now: 'time' }) // => { verdict: 'same', expression: 'unixMs(now) - 60000' }
 */
export function migrateFormula(expression: string, inputs: FormulaInputs): Verdict & { expression: string } {
  const timeInputs = Object.keys(inputs).filter((name) => inputs[name] === 'time' || inputs[name] === 'list<time>')
  const compiled = timeInputs.length > 0 ? tryCompile(expression, inputs) : undefined
  const conversions = compiled?.interpretations[0]?.conversions ?? []
  if (!compiled || (conversions.length === 0 && !compiled.result.includes('time'))) return { verdict: 'same', expression }

  const dividesMilliseconds = [...nodesOf(compiled.ast)].some(({ node }) => node.op === '/' && showsMilliseconds(node.args[1]))
  const doubt = dividesMilliseconds ? undefined : conversions.find(({ node, from }) => from === 'plain' && !showsMilliseconds(node))
  if (doubt) {
    const change = `“${textOf(expression, doubt.node)}” counted as milliseconds beside a time, and now needs a unit, because it may be seconds.`
    return { verdict: 'reinterpreted', change, expression }
  }
  const wrappings = usesOf(compiled.ast, timeInputs).map((node) => ({ node, before: 'unixMs(', after: ')' }))
  return { verdict: 'same', expression: wrapNodes(expression, wrappings) }
}

function tryCompile(expression: string, inputs: FormulaInputs): CompiledFormula | undefined {
  try {
    return compileFormula(expression, inputs)
  } catch (error) {
    // The brick reports an invalid formula.
    if (error instanceof Fault) return undefined
    throw error
  }
}

/** Whether an expression has a literal such as 1000 or 60000. Unix seconds, and whole days in seconds, can end in three zeros too. */
function showsMilliseconds(root: ASTNode): boolean {
  const numbers = [...nodesOf(root)].flatMap(({ node }) => (node.op === 'value' && Number(node.args) > 0 ? Number(node.args) : []))
  return numbers.some((number) => number % HOUR_MS === 0 || (number % 1000 === 0 && number % DAY_SECONDS !== 0 && !isRecentSeconds(number)))
}

/** Returns the places that name one of these inputs. A list function’s variable hides an input of its name. */
function usesOf(node: ASTNode, names: readonly string[]): ASTNode[] {
  if (node.op === 'id') return names.includes(node.args) ? [node] : []
  if (node.op !== 'rcall' || !MACROS.has(node.args[0])) return childrenOf(node).flatMap(({ child }) => usesOf(child, names))
  const [, list, [variable, ...bodies]] = node.args
  const visible = names.filter((name) => name !== variable?.args)
  return [...usesOf(list, names), ...bodies.flatMap((body) => usesOf(body, visible))]
}
