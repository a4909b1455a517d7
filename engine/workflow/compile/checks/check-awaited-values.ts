import { add, compareDecimals, readDecimal } from '../../../../bricks/kit'
import type { Comparison } from '../../../../bricks/kit/definition/comparison'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

const WORDS = { eq: 'equal to', ne: 'other than', gt: 'above', gte: 'of at least', lt: 'below', lte: 'of at most' } as const
const SMALLEST_STEP = '0.000000000000000001'

/** Warns if a range before a branch lets none of the values through for which that branch is taken. Code: `range_hides_event`. */
export function checkAwaitedValues(nodes: readonly ResolvedNode[]): Diagnostic[] {
  return nodes.flatMap((tester) => {
    const test = tester.config && tester.brick.flow?.testsValue?.(tester.config, Object.keys(tester.from))
    if (!test) return []
    const isWired = ({ signal }: Comparison) =>
      nodes.some(({ from }) => Object.values(from).some(({ node, port }) => node === tester.node.id && port === signal))
    const awaited = test.comparisons.some(isWired) ? test.comparisons.filter(isWired) : test.comparisons.slice(0, 1)
    return unchangedPathTo(tester, test.input, nodes).flatMap((guard): Diagnostic[] => {
      const hidden = awaited.find((comparison) => refusesAll(guard, comparison))
      if (!hidden) return []
      const event = `a value ${WORDS[hidden.operator]} ${hidden.amount}`
      const message = `${tester.brick.title} waits for ${event}, but the range of ${guard.brick.title} lets no such value through. Widen that range or remove it.`
      return [{ severity: 'warning', code: 'range_hides_event', node: guard.node.id, message }]
    })
  })
}

/** Returns the nodes whose `value` output reaches an input as the same number, the nearest first. */
function unchangedPathTo(last: ResolvedNode, input: string, nodes: readonly ResolvedNode[]): ResolvedNode[] {
  const path: ResolvedNode[] = []
  let output = last.from[input]
  while (output?.port === 'value') {
    const { node: id } = output
    const before = nodes.find(({ node }) => node.id === id)
    if (!before || path.includes(before)) break
    path.push(before)
    output = keepsNumber(before) ? before.from.value : undefined
  }
  return path
}

function keepsNumber({ brick: { kind, flow }, config }: ResolvedNode): boolean {
  if (kind === 'agree' || flow?.checksAge || flow?.hold || flow?.gate) return true
  return config !== undefined && flow?.passesValue?.(config) === true
}

function refusesAll({ brick, config }: ResolvedNode, { operator, amount }: Comparison): boolean {
  if (!config || operator === 'ne') return false
  const step = { eq: '0', gte: '0', lte: '0', gt: SMALLEST_STEP, lt: `-${SMALLEST_STEP}` }[operator]
  const nearest = add(readDecimal(amount), readDecimal(step))
  const mayBeHigher = operator === 'gt' || operator === 'gte'
  const mayBeLower = operator === 'lt' || operator === 'lte'
  return (brick.flow?.valueRanges?.(config) ?? []).some(({ min, max }) => {
    const isAboveMax = max !== '' && compareDecimals(nearest, readDecimal(max)) > 0
    const isBelowMin = min !== '' && compareDecimals(nearest, readDecimal(min)) < 0
    return (isAboveMax && !mayBeLower) || (isBelowMin && !mayBeHigher)
  })
}
