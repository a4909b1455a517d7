import type { ASTNode } from '@marcbachmann/cel-js'
import { Fault, type PortValues, type Value, type WireType } from '..'
import { childrenOf, nodesOf } from './literals'
import { MACROS } from './refuse-unsafe'

/** The work budget, about two seconds in the worst case. Work is counted in items and characters because time differs between machines. */
const MAX_WORK = 1e7
/** The number of characters that cost as much as one list item. */
const CHARACTERS_PER_ITEM = 10
/** The worst-case cost of one `pow()`, in ordinary steps. */
const POWER_COST = 500
/** The cost of sorting a list, in passes over the list. */
const SORT_PASSES = 12

/** Rejects inputs for which a formula would exceed the work budget. @throws {Fault} `formula_too_costly`. */
export type CheckCost = (inputs: PortValues) => void

/**
 * Builds a formula’s cost check. Each reference to a list or text costs its size, and the body of a list macro such as `map` costs once
 * more per item. Returns undefined if no input is a list or text, since the cost is then constant.
 */
export function costOf(root: ASTNode, types: ReadonlyMap<string, WireType>): CheckCost | undefined {
  const variableSized = new Set([...types].filter(([, { kind }]) => kind === 'list' || kind === 'text').map(([name]) => name))
  if (variableSized.size === 0) return undefined
  const references = namesIn([root], variableSized)
  const bodies = [...nodesOf(root)].flatMap(({ node }) => (node.op === 'rcall' && MACROS.has(node.args[0]) ? node.args[2].slice(1) : []))
  const repeated = namesIn(bodies, variableSized)
  const steps = bodies.reduce((count, body) => count + stepsOf(body), 0)
  return (inputs) => {
    const sizes = new Map([...variableSized].map((name) => [name, sizeOf(inputs[name])]))
    const sum = (names: readonly string[]) => names.reduce((total, name) => total + (sizes.get(name) ?? 0), 0)
    const once = sum(references)
    const work = once + once * (steps + sum(repeated))
    if (work <= MAX_WORK) return
    throw new Fault('formula_too_costly', 'The lists or texts are too long for this formula.', {
      remedy: 'Select or slice fewer items first. Inside a list function, do not search a second long list.',
    })
  }
}

/** Returns the cost of evaluating an expression once on scalar values. */
export const stepsOf = (root: ASTNode): number =>
  [...nodesOf(root)].reduce((count, { node }) => count + (node.op === 'call' && node.args[0] === 'pow' ? POWER_COST : 1), 0)

/**
 * Rejects evaluating a formula of `steps` steps for each of `items` items if that exceeds the budget.
 * @throws {Fault} `formula_too_costly`.
 */
export function refuseItems(steps: number, items: number): void {
  if (steps * items <= MAX_WORK) return
  throw new Fault('formula_too_costly', `${items} items are too many for this formula.`, {
    remedy: 'Select or slice fewer items first, or use fewer pow().',
  })
}

/** Lists every reference to one of `names` in `nodes`, with repeats. References that only index a list or take its size are free. */
function namesIn(nodes: readonly ASTNode[], names: ReadonlySet<string>): string[] {
  return nodes.flatMap((node): string[] => {
    if (node.op === 'id') return names.has(node.args) ? [node.args] : []
    if (node.op === 'call' && node.args[0] === 'median') {
      const sorted = namesIn(node.args[1], names)
      return Array.from({ length: SORT_PASSES }, () => sorted).flat()
    }
    if (isCheap(node))
      return namesIn(
        childrenOf(node)
          .map(({ child }) => child)
          .filter(({ op }) => op !== 'id'),
        names,
      )
    return namesIn(
      childrenOf(node).map(({ child }) => child),
      names,
    )
  })
}

const isCheap = (node: ASTNode): boolean =>
  node.op === '[]' || node.op === '[?]' || ((node.op === 'call' || node.op === 'rcall') && node.args[0] === 'size')

function sizeOf(value: Value | undefined): number {
  if (typeof value === 'string') return value.length / CHARACTERS_PER_ITEM
  return Array.isArray(value)
    ? value.reduce((total: number, item: Value) => total + 1 + (typeof item === 'string' ? item.length / CHARACTERS_PER_ITEM : 0), 0)
    : 0
}
