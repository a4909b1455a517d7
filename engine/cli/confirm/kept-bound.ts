import { compareDecimals, isDecimal, readDecimal } from '../../../bricks/kit'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import { syncParameters } from '../../workflow/graph/parameters/sync-parameters'
import type { Guards, ReaderInGraph } from '../../workflow/source'
import { downstreamOf } from '../../workflow/source/find-reader'

/** The bricks that pass a value on as it is. */
const PASSING = ['max-age', 'median', 'identical', 'when-present', 'once', 'bound']

/** Returns a reader’s Bound if it checks the value itself, and not a number that is computed from it. */
export function boundOfValue(graph: Graph, { node, list, bound }: ReaderInGraph): GraphNode | undefined {
  const reached = downstreamOf(graph, node.id, ({ id, brick }) => id === list?.node.id || PASSING.includes(brick))
  return reached.find(({ id }) => id === bound?.id)
}

/** Says that a Bound would fail on this value, if it would. `range` replaces the Bound’s own. */
export function findOutOfRange({ id, config }: GraphNode, range: Guards['range'], value: unknown): string | undefined {
  if ((config.outside ?? 'fault') !== 'fault') return undefined
  return describeOutOfRange(range ?? { min: String(config.min ?? '0'), max: String(config.max ?? '') }, value, `the Bound “${id}”`)
}

/** Says that a value is outside the range of `owner`, if it is. */
export function describeOutOfRange(
  { min, max }: NonNullable<Guards['range']>,
  value: unknown,
  owner: string,
  isProposed = false,
): string | undefined {
  if (typeof value !== 'string' || !isDecimal(value)) return undefined
  const compareTo = (limit: string) => (isDecimal(limit) ? compareDecimals(readDecimal(value), readDecimal(limit)) : 0)
  if (compareTo(min) >= 0 && compareTo(max) <= 0) return undefined
  const advice = isProposed
    ? 'which was proposed for it. Check that its unit has not changed. If the move is real, pass --range proposed for a new proposal, or --range MIN..MAX for a fixed range'
    : 'so every run would refuse it. If the value is right, give a new range with --range MIN..MAX'
  return `The value ${value} is outside the range ${min}..${max} of ${owner}, ${advice}.`
}

/** Gives a Bound a new range. */
export function withRange(graph: Graph, { id }: GraphNode, range: NonNullable<Guards['range']>): Graph {
  const nodes = graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...range } } : node))
  return syncParameters(graph, { ...graph, nodes })
}
