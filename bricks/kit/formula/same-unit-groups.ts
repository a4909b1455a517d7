import type { ASTNode } from '@marcbachmann/cel-js'
import { childrenOf, nodesOf } from './literals'

const SAME_UNIT_OPERATORS: ReadonlySet<string> = new Set(['+', '-', '<', '<=', '>', '>=', '==', '!='])
const AGGREGATES: ReadonlySet<string> = new Set(['min', 'max', 'mean', 'median'])
/** Functions whose result has the unit of their first argument. */
const UNIT_PRESERVING: ReadonlySet<string> = new Set(['abs', 'round', 'floor', 'ceil'])

/** Returns the groups of inputs that a formula directly adds, compares or aggregates. The inputs of a group must have the same unit. */
export function sameUnitGroups(root: ASTNode): string[][] {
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
