import type { Diagnostic, SourcesFix } from '../../../workflow/graph/diagnostic'
import { withPriceGuess } from '../../../workflow/source/recipe/market-price'
import type { Target } from '../cases'
import type { Candidate, GuardContext } from './candidate'

/** Returns the compiler’s fixes for the averages that take a source’s value without comparing it with the others. */
export const comparisonFixesOf = ({ source }: Target, diagnostics: readonly Diagnostic[]): SourcesFix[] =>
  diagnostics.flatMap(({ fix }) => (fix?.kind === 'use-sources' && fix.moves.some(({ node }) => source.nodes.includes(node)) ? fix : []))

/** Replaces such an average with a Sources brick, which takes the average’s id in the graph under test. */
export const comparisonCandidates = (target: Target, { graph, diagnostics }: GuardContext): Candidate[] =>
  comparisonFixesOf(target, diagnostics).flatMap((fix) => {
    const run = graph.wires.find(({ to }) => to.port === 'run' && fix.moves.some(({ node }) => node === to.node))?.from
    if (!run) return []
    const sources = { id: fix.node, brick: 'sources', version: 3, config: withPriceGuess(fix.config), position: { x: 0, y: 0 } }
    const nodes = [...graph.nodes.filter(({ id }) => !fix.removes.includes(id)), sources]
    const kept = graph.wires
      .filter(({ to }) => !fix.removes.includes(to.node))
      .map((wire) => (wire.from.node === fix.node ? { ...wire, from: { node: fix.node, port: 'value' } } : wire))
    return { kind: 'second-source', fix, graph: { ...graph, nodes, wires: [...kept, { from: run, to: { node: fix.node, port: 'run' } }] } }
  })
