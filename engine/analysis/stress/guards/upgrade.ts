import { upgradeFix } from '../../../workflow/compile/newer-version'
import { type Catalogue, findBrick, newestBrick } from '../../../workflow/compile/resolve'
import type { Fix } from '../../../workflow/graph/diagnostic'
import type { GraphNode } from '../../../workflow/graph/graph'
import type { Target } from '../cases'
import { downstreamOf } from '../confirmed-readers'
import { type Candidate, type GuardContext, replacement } from './candidate'

/** The fix that moves a brick to its newest version, or undefined if it has that version. */
export function upgradeOf(node: GraphNode, catalogue: Catalogue): Extract<Fix, { kind: 'upgrade-node' }> | undefined {
  const [brick, newest] = [findBrick(catalogue, node.brick, node.version), newestBrick(catalogue, node.brick)]
  const fix = brick && newest && newest.version > brick.version ? upgradeFix(node, brick, newest) : undefined
  return fix?.kind === 'upgrade-node' ? fix : undefined
}

/** Upgrades of the outdated bricks that handle a source’s data. */
export function upgradeCandidates({ source }: Target, { graph, compiled, stressContext }: GuardContext): Candidate[] {
  const handlers = downstreamOf(compiled, source.nodes)
  return graph.nodes.flatMap((node) => {
    const fix = handlers.has(node.id) ? upgradeOf(node, stressContext.catalogue) : undefined
    return fix ? [replacement('upgrade', fix, graph)] : []
  })
}
