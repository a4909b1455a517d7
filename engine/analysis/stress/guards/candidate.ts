import { absolute, divide, multiply, readDecimal } from '../../../../bricks/kit'
import type { Compiled } from '../../../workflow/compile/plan'
import type { Expansion } from '../../../workflow/graph/custom/expand'
import type { Diagnostic, Fix } from '../../../workflow/graph/diagnostic'
import type { Graph, Wire } from '../../../workflow/graph/graph'
import { roundToTwoDigits } from '../../../workflow/source/propose-guards'
import type { Target } from '../cases'
import { downstreamOf } from '../confirmed-readers'
import type { EventResult, Guard } from '../result'
import type { Run, Runner, StressContext } from '../runner'
import type { Replies } from '../sources'

/** The bricks that guards add. A caller that loads bricks on demand loads these together with the workflow’s own. */
export const GUARD_BRICKS = ['bound', 'jump-limit', 'max-age', 'formula', 'condition', 'stop', 'sources'] as const

/** What a stress test knows about a workflow when it looks for guards. */
export interface GuardContext {
  /** The workflow with its custom bricks expanded. */
  graph: Graph
  expansion: Expansion
  compiled: Compiled
  diagnostics: readonly Diagnostic[]
  stressContext: StressContext
  replies: Replies
  runner: Runner
  clean: Run
  targets: readonly Target[]
  events: readonly EventResult[]
  limit: number
}

/** A guard that is yet to be tested, and the graph to test it with. */
export interface Candidate extends Guard {
  graph: Graph
  /** Placeholder bricks for a second source that the owner has yet to choose. They get the uncorrupted replies in every test case. */
  honestNodes?: readonly string[]
  /** Set if the clean run’s value is already too old, so that the guard is right to refuse it. */
  refusesCleanRun?: boolean
}

/** The wires that carry a source’s data, the nearest to the source first. */
export const wiresAfter = ({ source }: Target, { graph, compiled }: GuardContext): Wire[] =>
  [...downstreamOf(compiled, source.nodes)].flatMap((node) => graph.wires.filter(({ from }) => from.node === node))

/** An id that no brick of the graph has. */
export function unusedId({ nodes }: Graph, wanted: string): string {
  const base = wanted.slice(0, 56)
  let id = base
  for (let count = 2; nodes.some((node) => node.id === id); count++) id = `${base}-${count}`
  return id
}

/** Returns a candidate that inserts a brick into a wire. The brick’s input and output must both be named `value`. */
export function insertion(kind: Guard['kind'], fix: Extract<Fix, { kind: 'insert' }>, version: number, graph: Graph): Candidate {
  const id = unusedId(graph, fix.brick)
  const port = { node: id, port: 'value' }
  const isGuarded = ({ to }: Wire) => to.node === fix.on.to.node && to.port === fix.on.to.port
  const wires = graph.wires.flatMap((wire) =>
    isGuarded(wire)
      ? [
          { ...wire, to: port },
          { ...wire, from: port },
        ]
      : [wire],
  )
  const node = { id, brick: fix.brick, version, config: fix.config ?? {}, position: { x: 0, y: 0 } }
  const { extraWire } = fix
  if (extraWire) wires.push({ from: extraWire.from, to: { node: id, port: extraWire.port } })
  const nodes = graph.nodes.map((each) =>
    each.id === extraWire?.from.node ? { ...each, config: { ...each.config, ...extraWire.settings } } : each,
  )
  return { kind, fix, graph: { ...graph, nodes: [...nodes, node], wires } }
}

/** A candidate that replaces a brick’s version and settings. */
export function replacement(kind: Guard['kind'], fix: Extract<Fix, { kind: 'upgrade-node' }>, graph: Graph): Candidate {
  const nodes = graph.nodes.map((node) => (node.id === fix.node ? { ...node, version: fix.version, config: fix.config } : node))
  return { kind, fix, graph: { ...graph, nodes } }
}

/** Returns limits of `factor` below and above a number that is not zero. */
export function rangeAround(amount: string, factor: string): { min: string; max: string } {
  const size = absolute(readDecimal(amount))
  const [low, high] = [roundToTwoDigits(divide(size, readDecimal(factor)), 0n), roundToTwoDigits(multiply(size, readDecimal(factor)), 1n)]
  return amount.startsWith('-') ? { min: `-${high}`, max: `-${low}` } : { min: low, max: high }
}
